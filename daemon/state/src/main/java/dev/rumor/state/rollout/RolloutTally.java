package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutDefinition.Item;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutNote.Step;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Outlook;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts the reports of a rollout at one moment.
@NullMarked
final class RolloutTally {

    /// A member is silent if its report is this late.
    static final long GRACE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final int MAX_NAMES = 5;

    private final Rollout rollout;
    private final RolloutDefinition definition;
    private final Set<Origin> present;
    private final @Nullable RolloutEnd end;

    /// Negative after the soak time of the current stage.
    private final long soakLeftNanos;

    /// In the order of the targets.
    private final List<HostProgress> hosts = new ArrayList<>();

    private final SortedMap<String, List<String>> failedGates = new TreeMap<>();
    private final BitSet tested;
    private final BitSet received = new BitSet();

    /// @param own the note of this member, which can be newer than its report
    /// @param hasDeparted see [Members#hasDeparted]
    RolloutTally(Rollout rollout, Status status, long nanos, @Nullable RolloutNote own, Predicate<Origin> hasDeparted) {
        this.rollout = rollout;
        this.definition = rollout.definition;
        this.present = Rollout.presentMembers(status);
        this.end = rollout.end().orElse(null);
        this.soakLeftNanos = definition.soak().toNanos() - (nanos - rollout.stageNanos());
        this.tested = end == null ? rollout.testedInEarlierStages() : end.tested();
        boolean hasFailed = own != null && (own.step() == Step.GATE_FAILED || own.hasLeft() && rollout.isRunning());
        for (Target target : rollout.targets()) {
            Origin origin = target.origin();
            RolloutNote report = hasFailed && origin.equals(status.origin()) ? own : rollout.report(origin);
            Role role = target.role();
            if (end != null) {
                role = end.role(hosts.size(), role);
            } else if (hasDeparted.test(origin)) {
                role = Role.LEFT;
            } else if (report != null && report.step() == Step.EXCUSED) {
                role = Role.MAINTENANCE;
            }
            count(target, role, report);
        }
    }

    private void count(Target target, Role role, @Nullable RolloutNote report) {
        String name = target.origin().name();
        HostPhase phase = end == null ? phase(target, role, report) : end.phase(hosts.size());
        String reason = end == null ? remark(role) : end.failures().getOrDefault(name, remark(role));
        if (report != null
                && (report.step() == Step.GATE_FAILED || report.step() == Step.WITHDRAWN && role.isRequired())) {
            phase = HostPhase.FAILED;
            reason = report.reason();
            failedGates.put(name, report.failing());
            received.set(hosts.size(), report.hasReceived());
        } else if (report != null && phase == HostPhase.HEALTHY) {
            reason = report.reason();
            if (end == null) {
                tested.or(report.tested());
            }
        }
        hosts.add(new HostProgress(target.origin(), target.stage(), target.hasGates(), phase, reason, role));
    }

    /// An absent member cannot report a later failure, so its earlier report does not count.
    private HostPhase phase(Target target, Role role, @Nullable RolloutNote report) {
        if (target.stage() > rollout.stage() || !role.takesPart()) {
            return HostPhase.WAITING;
        } else if (!present.contains(target.origin())) {
            return HostPhase.SILENT;
        } else if (report != null && rollout.isReporter(target.origin())) {
            return report.hasLeft()
                    ? HostPhase.SILENT
                    : report.failing().isEmpty() ? HostPhase.HEALTHY : HostPhase.SOAKING;
        }
        return isLate() ? HostPhase.SILENT : HostPhase.SOAKING;
    }

    private static String remark(Role role) {
        return switch (role) {
            case MEMBER, USER, UNKNOWN -> "";
            case ABSENT -> "not awaited, because it was absent at the start";
            case MAINTENANCE -> "not awaited, because it was in maintenance";
            case LEFT -> "not awaited, because it has left the cluster";
        };
    }

    private boolean isLate() {
        long secondSoak = definition.guardsOtherServices() ? definition.soak().toNanos() : 0;
        return soakLeftNanos + secondSoak <= -GRACE_NANOS;
    }

    private List<HostProgress> hosts(HostPhase phase) {
        return hosts.stream().filter(each -> each.phase() == phase).toList();
    }

    private List<HostProgress> required(HostPhase phase) {
        return hosts(phase).stream().filter(each -> each.role().isRequired()).toList();
    }

    private UserGroups groups(Predicate<HostProgress> condition) {
        return UserGroups.union(IntStream.range(0, hosts.size())
                .filter(k -> condition.test(hosts.get(k)))
                .mapToObj(k -> definition.targets().get(k).groups()));
    }

    private static boolean isSelected(HostProgress host) {
        return host.phase() != HostPhase.WAITING;
    }

    // --- decisions

    /// Names the first failed member and its reason; empty if no member has failed.
    String failure() {
        return hosts(HostPhase.FAILED).stream()
                .map(each -> each.origin().name() + ": " + each.reason())
                .findFirst()
                .orElse("");
    }

    /// The position of a member of a later stage that has to replace a canary which no longer takes part.
    OptionalInt substitute() {
        UserGroups lacking = groups(each -> each.stage() <= rollout.stage()).without(groups(RolloutTally::isSelected));
        boolean hasNoCanary = hosts.stream().noneMatch(RolloutTally::isSelected);
        int[] waiting = IntStream.range(0, hosts.size())
                .filter(k -> hosts.get(k).role().isRequired() && !isSelected(hosts.get(k)))
                .toArray();
        return IntStream.concat(
                        IntStream.of(waiting)
                                .filter(k ->
                                        definition.targets().get(k).groups().intersects(lacking)),
                        IntStream.of(waiting).filter(k -> hasNoCanary))
                .findFirst();
    }

    boolean isStageHealthy() {
        return failure().isEmpty()
                && hosts(HostPhase.SOAKING).isEmpty()
                && !isTooSilent()
                && substitute().isEmpty()
                && awaitedKeys().isEmpty();
    }

    /// No tolerance covers the only canary of a group, while more members of that group wait.
    private boolean isTooSilent() {
        int silent = required(HostPhase.SILENT).size();
        if (silent == 0 || silent > rollout.tolerated()) {
            return silent > 0;
        }
        return required(HostPhase.HEALTHY).isEmpty()
                        && required(HostPhase.SOAKING).isEmpty()
                || groups(RolloutTally::isSelected)
                        .without(groups(each -> isSelected(each) && each.phase() != HostPhase.SILENT))
                        .intersects(
                                groups(each -> !isSelected(each) && each.role().isRequired()));
    }

    /// The keys that a deployment has to test before it completes.
    List<String> untestedKeys() {
        return keysToTest(k -> coverage(k) == Coverage.UNTESTED);
    }

    /// The keys that a deployment has to test before it leaves this stage.
    private List<String> awaitedKeys() {
        return keysToTest(untestedGroups()::canTest);
    }

    private UserGroups untestedGroups() {
        return groups(each -> isSelected(each) && each.phase() != HostPhase.SILENT)
                .without(new UserGroups(tested));
    }

    private List<String> keysToTest(IntPredicate condition) {
        return IntStream.range(0, definition.needsTests() ? rollout.keys.size() : 0)
                .filter(condition)
                .mapToObj(rollout.keys::get)
                .toList();
    }

    private Coverage coverage(int key) {
        Coverage planned = definition.coverage().get(key);
        return planned != Coverage.UNCHANGED && new UserGroups(tested).canTest(key) ? Coverage.TESTED : planned;
    }

    boolean awaitsApproval() {
        return rollout.lacksApproval() && isStageHealthy();
    }

    // --- writes

    /// The entry keeps the tested groups, because a member that leaves takes its report with it.
    Draft nextStage() {
        return Draft.put(RolloutKeys.stage(rollout.id, rollout.stage() + 1), tested.toByteArray());
    }

    Draft end(RolloutEnd.Cause cause, String reason) {
        return Draft.put(
                RolloutKeys.end(rollout.id, cause),
                RolloutEnd.of(reason, hosts, tested, received, failedGates).encode());
    }

    /// The changes of the record that makes the values stable.
    List<Draft> finalWrite(String reason) {
        List<Draft> drafts = new ArrayList<>(List.of(end(RolloutEnd.Cause.COMPLETED, reason)));
        for (Item item : definition.changedItems()) {
            Attributes attributes = item.attributes().withRank(rollout.finalRank(item));
            drafts.add(new Draft(item.key(), item.value(), Lifetime.PERMANENT, null, attributes));
        }
        return drafts;
    }

    // --- the status

    RolloutProgress progress() {
        RolloutEnd.Cause cause = rollout.cause();
        if (cause != null) {
            return progress(cause.phase, end == null ? "" : end.reason());
        } else if (!rollout.isRunning()) {
            return progress(Phase.SUPERSEDED, rollout.whySuperseded());
        }
        String pause = whyPaused();
        return progress(pause.isEmpty() ? Phase.RUNNING : Phase.PAUSED, pause);
    }

    private boolean isAdvancerAbsent() {
        String advancer = rollout.advancer();
        return present.stream().noneMatch(each -> each.name().equals(advancer));
    }

    private String whyPaused() {
        if (isAdvancerAbsent()) {
            return "the advancing member " + rollout.advancer()
                    + " is absent; resume or abort the rollout on another member";
        } else if (isLate() && !rollout.hasAllBases()) { // damaged disks can have lost them for good
            return "this member lacks the values that the rollout replaces; if they do not arrive, abort the rollout";
        } else if (awaitsApproval()) {
            return "stage " + (rollout.stage() + 1) + " waits for 'rumor rollout approve " + rollout.id + "'";
        }
        return failure().isEmpty() && isTooSilent() ? "no report from " + names(required(HostPhase.SILENT)) : "";
    }

    /// See [Outlook#waitingFor].
    String waitingFor() {
        List<HostProgress> soaking = hosts(HostPhase.SOAKING);
        if (isAdvancerAbsent()) {
            return "the advancing member " + rollout.advancer();
        } else if (isTooSilent()) {
            return "a report from " + names(required(HostPhase.SILENT));
        } else if (!soaking.isEmpty()) {
            return "the soak time and the gates of " + names(soaking);
        } else if (!awaitedKeys().isEmpty()) {
            UserGroups untested = untestedGroups();
            List<HostProgress> readers = IntStream.range(0, hosts.size())
                    .filter(k -> isSelected(hosts.get(k))
                            && definition.targets().get(k).groups().intersects(untested))
                    .mapToObj(hosts::get)
                    .toList();
            return "a read of " + abridge(awaitedKeys()) + " on " + names(readers)
                    + ", and then a passing gate (restart a program that reads only at its start)";
        }
        return awaitsApproval() ? "an approval" : "the next step of " + rollout.advancer();
    }

    private Duration remaining() {
        long laterStages = hosts.stream()
                .filter(each -> each.role().takesPart() && !isSelected(each))
                .map(HostProgress::stage)
                .distinct()
                .count();
        return definition
                .soak()
                .multipliedBy(laterStages)
                .plusNanos(hosts(HostPhase.SOAKING).isEmpty() ? 0 : Math.max(0, soakLeftNanos));
    }

    private static String names(List<HostProgress> hosts) {
        return abridge(hosts.stream().map(each -> each.origin().name()).toList());
    }

    static String abridge(List<String> names) {
        return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }

    private RolloutProgress progress(Phase phase, String reason) {
        KeyEntry endEntry = rollout.endEntry();
        return new RolloutProgress(
                rollout.id,
                phase,
                reason,
                rollout.requestedValues(),
                definition.stages(),
                rollout.stage(),
                hosts.stream()
                        .sorted(Comparator.comparingInt(HostProgress::stage))
                        .toList(),
                definition.soak(),
                rollout.tolerated(),
                rollout.advancer(),
                endEntry == null ? 0 : endEntry.wallMillis(),
                definition.withSkipped(
                        IntStream.range(0, rollout.keys.size())
                                .mapToObj(this::coverage)
                                .toList(),
                        same -> Coverage.UNCHANGED),
                definition.services(),
                definition.deployment(),
                phase.hasEnded() ? Outlook.ENDED : new Outlook(waitingFor(), awaitsApproval(), remaining()));
    }
}
