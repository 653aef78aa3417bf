package dev.rumor.requests;

import static dev.rumor.client.text.HiddenValues.END_OF_GATE;

import dev.rumor.client.Author;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.RolloutStatus.HostState;
import dev.rumor.client.RolloutStatus.State;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.rollout.ClientAction;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutRequest;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// Applies the rights of a client, and the purges of the history, to a rollout.
record RolloutView(RolloutProgress rollout, Rights rights, KeyHistory history) {

    private static final String HIDDEN =
            "the details need the right to get all keys of the rollout, and a purge hides them";

    boolean isVisible() {
        return rollout.values().stream().anyMatch(each -> mayGet(each) || maySet(each));
    }

    boolean mayControl() {
        return rollout.values().stream()
                .allMatch(each -> maySet(each) || rights.allows(Rights.Action.DEPLOY, each.key()));
    }

    /// Whether the client may also skip the safeguards of the rollout.
    boolean maySetAll() {
        return rollout.values().stream().allMatch(this::maySet);
    }

    private boolean mayGet(KeyEntry entry) {
        return rights.allows(Rights.Action.GET, entry.key());
    }

    private boolean maySet(KeyEntry entry) {
        return rights.allows(Rights.Action.SET, entry.key());
    }

    /// @param steps the entries of the rollout, the oldest first
    RolloutDetails details(List<KeyEntry> steps) {
        return new RolloutDetails(
                report(), steps.stream().flatMap(each -> action(each).stream()).toList());
    }

    private static Optional<RolloutAction> action(KeyEntry step) {
        return ClientAction.of(step.key(), step.value(), step.attributes())
                .map(action -> new RolloutAction(
                        RolloutAction.Kind.valueOf(action.kind().name()),
                        action.author().map(author -> new Author(author.name(), author.isVerified())),
                        Instant.ofEpochMilli(step.wallMillis())));
    }

    RolloutReport report() {
        RolloutStatus status = status();
        Map<String, RolloutReport.Role> roles = new HashMap<>();
        rollout.hosts()
                .forEach(each -> roles.put(
                        each.origin().name(),
                        RolloutReport.Role.valueOf(each.role().name())));
        RolloutProgress.Outlook outlook = rollout.outlook();
        boolean hidesKeys = status.hiddenKeys() > 0
                && !outlook.awaitsApproval()
                && !status.state().hasEnded();
        return new RolloutReport(
                status,
                coverage(),
                Collections.frequency(rollout.coverage(), RolloutProgress.Coverage.UNTESTED),
                roles,
                rollout.services(),
                Optional.ofNullable(rollout.deployment()).map(each -> deployment(each, status.started())),
                hidesKeys ? "the hosts of the current stage" : outlook.waitingFor(),
                outlook.awaitsApproval(),
                outlook.remaining());
    }

    private Map<String, RolloutReport.Coverage> coverage() {
        Map<String, RolloutReport.Coverage> byKey = new HashMap<>();
        for (int k = 0; k < rollout.values().size(); k++) {
            KeyEntry value = rollout.values().get(k);
            if (mayGet(value)) {
                byKey.put(
                        value.key(),
                        RolloutReport.Coverage.valueOf(rollout.coverage().get(k).name()));
            }
        }
        return byKey;
    }

    private static RolloutReport.Deployment deployment(RolloutRequest.Deployment terms, Instant started) {
        List<Integer> numbers =
                terms.approvals().stream().map(index -> index + 1).toList();
        return new RolloutReport.Deployment(terms.allowsUntested(), started.plus(terms.deadline()), numbers);
    }

    RolloutStatus status() {
        List<KeyChange> changes = rollout.values().stream()
                .filter(this::mayGet)
                .filter(each -> !rollout.phase().hasEnded() || !history.purges().covers(each))
                .map(each -> each.isVisible() ? KeyChange.set(each.key(), each.value()) : KeyChange.delete(each.key()))
                .toList();
        int hidden = rollout.values().size() - changes.size();
        KeyEntry first = rollout.values().getFirst();
        Attributes.Author author = first.attributes().author().orElse(new Attributes.Author("", false));
        State state = State.valueOf(rollout.phase().name());
        return new RolloutStatus(
                rollout.id(),
                state,
                hide(rollout.reason(), hidden > 0 && state != State.PAUSED),
                author.name(),
                author.isVerified(),
                hidden > 0 ? "" : first.attributes().message(),
                rollout.advancer(),
                Instant.ofEpochMilli(first.wallMillis()),
                Optional.of(rollout.endedMillis()).filter(millis -> millis != 0).map(Instant::ofEpochMilli),
                changes,
                hidden,
                IntStream.range(0, rollout.stages().size())
                        .mapToObj(this::stage)
                        .toList(),
                rollout.stage(),
                rollout.soak(),
                rollout.tolerated(),
                rollout.hosts().stream().map(each -> host(each, hidden > 0)).toList(),
                rollout.hosts().stream().anyMatch(HostProgress::hasGates));
    }

    /// The plan lists the members of each stage, so the rollout also runs if this release cannot parse the text.
    private RolloutStage stage(int index) {
        try {
            return RolloutStage.parse(rollout.stages().get(index));
        } catch (IllegalArgumentException unknown) {
            long members = rollout.hosts().stream()
                    .filter(each -> each.stage() <= index)
                    .count();
            return RolloutStage.count((int) Math.max(1, members));
        }
    }

    private RolloutStatus.Host host(HostProgress host, boolean hidesReason) {
        HostState state = HostState.valueOf(host.phase().name());
        String reason = hide(host.reason(), hidesReason && state == HostState.FAILED);
        return new RolloutStatus.Host(host.origin().name(), host.stage(), state, reason);
    }

    private String hide(String reason, boolean isHidden) {
        return isHidden && !reason.isEmpty() ? HIDDEN : withoutOutput(reason);
    }

    /// The output of a gate can quote any key that its program reads, also one outside this rollout.
    String withoutOutput(String reason) {
        int end = reason.indexOf(END_OF_GATE);
        return end < 0 || rights.allows(Rights.Action.GET, "")
                ? reason
                : reason.substring(0, end) + END_OF_GATE + "the details need the right 'get *'";
    }
}
