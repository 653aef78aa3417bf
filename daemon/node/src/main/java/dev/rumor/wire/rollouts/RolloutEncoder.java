package dev.rumor.wire.rollouts;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStage;
import dev.rumor.client.internal.ChangeMessages;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.security.Rights;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutSpec;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.rollout.ClientAction;
import dev.rumor.state.rollout.Reason;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.rollout.RolloutRequest;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Creates the report of a rollout for one client, without the parts that the client may not see.
///
/// @param shown the values that the client may get and that no purge has removed
@NullMarked
public record RolloutEncoder(RolloutProgress rollout, List<KeyEntry> shown, Rights rights) {

    private static final String HIDDEN =
            "the details need the right to get all keys of the rollout, and a purge hides them";

    /// @param steps the entries of the rollout, the oldest first
    public RolloutReport report(List<KeyEntry> steps) {
        KeyEntry first = rollout.values().getFirst();
        RolloutInfo.Builder info = RolloutInfo.newBuilder()
                .setId(rollout.id())
                .setState(Labels.label(rollout.phase()))
                .setMissedRead(rollout.hasMissedRead())
                .setAdvancingMember(rollout.advancer())
                .setStartedMs(first.wallMillis())
                .setPlan(plan(hiddenKeys() > 0 ? "" : first.attributes().message()))
                .setHiddenKeys(hiddenKeys())
                .setStage(rollout.stage())
                .setHasGates(rollout.hosts().stream().anyMatch(HostProgress::hasGates))
                .addAllServices(rollout.services());
        put(
                visiblePart(rollout.reason(), rollout.phase() != Phase.PAUSED),
                info::setReason,
                info::setReasonWithoutOutput);
        first.attributes().author().ifPresent(by -> info.setAuthor(by.name()).setAuthorVerified(by.isVerified()));
        if (rollout.endedMillis() != 0) {
            info.setEndedMs(rollout.endedMillis());
        }
        Optional.ofNullable(rollout.deployment()).ifPresent(terms -> info.setDeployment(deployment(terms, first)));
        rollout.hosts().forEach(host -> info.addHosts(host(host)));
        steps.forEach(step -> action(step).ifPresent(info::addActions));
        addCoverage(info);
        addOutlook(info);
        return Wrapping.wrap(RolloutReport.class, info.build());
    }

    private int hiddenKeys() {
        return rollout.values().size() - shown.size();
    }

    private RolloutSpec plan(String message) {
        return RolloutSpec.newBuilder()
                .addAllChanges(shown.stream()
                        .map(each -> each.isVisible()
                                ? KeyChange.set(each.key(), each.value())
                                : KeyChange.delete(each.key()))
                        .map(ChangeMessages::toProtobuf)
                        .toList())
                .addAllStages(IntStream.range(0, rollout.stages().size())
                        .mapToObj(index -> stage(index).toString())
                        .toList())
                .setSoakMs(TimeUnit.MILLISECONDS.convert(rollout.soak()))
                .setTolerated(rollout.tolerated())
                .setMessage(message)
                .build();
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

    private static RolloutInfo.Deployment deployment(RolloutRequest.Deployment terms, KeyEntry first) {
        return RolloutInfo.Deployment.newBuilder()
                .setAllowUntested(terms.allowsUntested())
                .setDeadlineMs(first.wallMillis() + terms.deadline().toMillis())
                .addAllApproveAfter(
                        terms.approvals().stream().map(index -> index + 1).toList())
                .build();
    }

    private RolloutInfo.Host host(HostProgress host) {
        boolean hasStoppedJob = host.role() == Role.STOPPED;
        RolloutInfo.Host.Builder message = RolloutInfo.Host.newBuilder()
                .setName(host.origin().name())
                .setStage(host.stage())
                .setState(Labels.label(host.phase()))
                .setRole(Labels.label(hasStoppedJob ? Role.ABSENT : host.role()))
                .setHasStoppedJob(hasStoppedJob);
        put(
                visiblePart(host.reason(), host.phase() == HostPhase.FAILED),
                message::setReason,
                message::setReasonWithoutOutput);
        return message.build();
    }

    private static Optional<RolloutInfo.Action> action(KeyEntry step) {
        return ClientAction.of(step.key(), step.value(), step.attributes()).map(action -> {
            RolloutInfo.Action.Builder message = RolloutInfo.Action.newBuilder()
                    .setAction(Labels.label(action.kind()))
                    .setTimeMs(step.wallMillis());
            action.author().ifPresent(author -> message.setAuthor(author.name()).setVerified(author.isVerified()));
            return message.build();
        });
    }

    private void addCoverage(RolloutInfo.Builder info) {
        for (int k = 0; k < rollout.values().size(); k++) {
            String key = rollout.values().get(k).key();
            if (rights.allows(Rights.Action.GET, key)) {
                info.putCoverage(key, Labels.label(rollout.coverage().get(k)));
            }
        }
        info.setUntestedKeys(Collections.frequency(rollout.coverage(), Coverage.UNTESTED));
    }

    private void addOutlook(RolloutInfo.Builder info) {
        RolloutProgress.Outlook outlook = rollout.outlook();
        boolean hidesKeys = hiddenKeys() > 0
                && !outlook.awaitsApproval()
                && !rollout.phase().hasEnded();
        info.setWaitingFor(hidesKeys ? "the hosts of the current stage" : outlook.waitingFor())
                .setAwaitsApproval(outlook.awaitsApproval())
                .setRemainingMs(outlook.remaining().toMillis());
    }

    /// The output of a gate can quote any key that its program reads, also one outside this rollout.
    private Reason visiblePart(Reason reason, boolean canNameKeys) {
        if (canNameKeys && hiddenKeys() > 0 && !reason.isEmpty()) {
            return Reason.of(HIDDEN);
        }
        return reason.output().isEmpty() || rights.allows(Rights.Action.GET, "")
                ? reason
                : new Reason(reason.summary(), "the details need the right 'get *'");
    }

    private static void put(Reason reason, Consumer<String> text, Consumer<String> withoutOutput) {
        text.accept(reason.text());
        if (!reason.output().isEmpty()) {
            withoutOutput.accept(reason.summary());
        }
    }
}
