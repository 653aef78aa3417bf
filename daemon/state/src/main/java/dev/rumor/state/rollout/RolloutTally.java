package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.NameList;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.JobRestarts.Progress;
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
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

    /// The names of the soaking members.
    private final SortedMap<Progress, List<String>> restarts = new TreeMap<>();

    private final BitSet tested;
    private final BitSet received = new BitSet();
    private final JobTally jobs;

    /// @param own the note of this member, which can be newer than its report
    /// @param hasDeparted see [Members#hasDeparted]
    RolloutTally(Rollout rollout, Status status, long nanos, @Nullable RolloutNote own, Predicate<Origin> hasDeparted) {
        this.rollout = rollout;
        this.definition = rollout.definition;
        this.present = Rollout.presentMembers(status);
        this.end = rollout.end().orElse(null);
        this.soakLeftNanos = definition.soak().toNanos() - (nanos - rollout.stageNanos());
        this.tested = end == null ? rollout.testedInEarlierStages() : end.tested();
        this.jobs = new JobTally(rollout, hosts);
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
                role = report.hasStoppedJob() ? Role.STOPPED : Role.MAINTENANCE;
            }
            count(target, role, report);
        }
    }

    private void count(Target target, Role role, @Nullable RolloutNote report) {
        String name = target.origin().name();
        HostPhase phase = end == null ? phase(target, role, report) : end.phase(hosts.size());
        Reason reason = end == null ? remark(role) : end.failures().getOrDefault(name, remark(role));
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
        } else if (report != null && phase == HostPhase.SOAKING && end == null) {
            reason = Reason.of(report.restart().text);
            restarts.computeIfAbsent(report.restart(), any -> new ArrayList<>()).add(name);
        }
        jobs.add(phase == HostPhase.HEALTHY || phase == HostPhase.SOAKING ? report : null);
        hosts.add(new HostProgress(target.origin(), target.stage(), target.hasGates(), phase, reason, role));
    }

    /// An absent member cannot report a later failure, so its earlier report does not count.
    private HostPhase phase(Target target, Role role, @Nullable RolloutNote report) {
        if (!rollout.hasBegun(hosts.size()) || !role.takesPart()) {
            return HostPhase.WAITING;
        } else if (!present.contains(target.origin())) {
            return HostPhase.SILENT;
        } else if (report != null && report.step() != Step.SOAKING && rollout.isReporter(target.origin())) {
            return report.hasLeft()
                    ? HostPhase.SILENT
                    : report.failing().isEmpty() ? HostPhase.HEALTHY : HostPhase.SOAKING;
        }
        // The soak time of a member whose job takes turns begins later.
        boolean takesTurns = report != null && report.restart() != Progress.NONE && rollout.isReporter(target.origin());
        return isLate() && !takesTurns ? HostPhase.SILENT : HostPhase.SOAKING;
    }

    private static Reason remark(Role role) {
        return Reason.of(
                switch (role) {
                    case MEMBER, USER, UNKNOWN -> "";
                    case ABSENT -> "not awaited, because it was absent at the start";
                    case MAINTENANCE -> "not awaited, because it was in maintenance";
                    case LEFT -> "not awaited, because it has left the cluster";
                    case STOPPED -> "not awaited, because one of its jobs has stopped";
                });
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
    Reason failure() {
        return hosts(HostPhase.FAILED).stream()
                .map(each -> each.reason().ofMember(each.origin().name()))
                .findFirst()
                .orElse(Reason.NONE);
    }

    /// The position of a member of a later stage that has to replace a canary which no longer takes part.
    OptionalInt substitute() {
        if (rollout.isInWaves()) {
            return OptionalInt.empty();
        }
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
                && !rollout.isInWaves()
                && hosts(HostPhase.SOAKING).isEmpty()
                && !isTooSilent()
                && substitute().isEmpty()
                && awaitedKeys().isEmpty();
    }

    /// Whether the current stage can select more of its members.
    boolean isWaveComplete() {
        return rollout.isInWaves()
                && failure().isEmpty()
                && !isTooSilent()
                && jobs.searching(tested).isEmpty();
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

    String whyUntested() {
        List<String> keys = untestedKeys();
        boolean isUnneeded = keys.stream().map(rollout.keys::indexOf).anyMatch(jobs.unneededSomewhere()::canTest);
        return "no remaining member can test " + abridge(keys)
                + (isUnneeded ? ": no running job needs the value; 'rumor usage KEY' shows the other users" : "");
    }

    /// The keys that a deployment has to test before it leaves this stage.
    private List<String> awaitedKeys() {
        return keysToTest(untestedGroups()::canTest);
    }

    private UserGroups untestedGroups() {
        return jobs.expected(each -> isSelected(each) && each.phase() != HostPhase.SILENT)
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
        if (planned != Coverage.UNCHANGED && new UserGroups(tested).canTest(key)) {
            return Coverage.TESTED;
        }
        return end != null ? end.coverage(key, planned) : planned == Coverage.UNTESTED ? jobs.coverage(key) : planned;
    }

    boolean awaitsApproval() {
        return rollout.lacksApproval() && isStageHealthy();
    }

    // --- writes

    /// Selects the next wave of a stage, or all its members. The entry keeps the tested groups, because a member
    /// that leaves takes its report with it.
    Draft selection(int stage) {
        BitSet waiting = new BitSet();
        IntStream.range(0, hosts.size())
                .filter(k ->
                        hosts.get(k).stage() == stage && hosts.get(k).role().takesPart() && !rollout.hasBegun(k))
                .forEach(waiting::set);
        BitSet wave = Waves.next(rollout, stage, waiting, jobs.sought(tested));
        return wave.isEmpty() || wave.equals(waiting)
                ? Draft.put(RolloutKeys.stage(rollout.id, stage), tested.toByteArray())
                : rollout.wave(stage, wave, tested);
    }

    Draft end(RolloutEnd.Cause cause, String summary) {
        return end(cause, Explanation.of(summary));
    }

    Draft expiry() {
        Reason reason = Reason.of("the deadline has passed while waiting for " + waitingFor());
        return end(RolloutEnd.Cause.EXPIRED, new Explanation(reason, Optional.empty(), awaited() == Awaited.READ));
    }

    Draft end(RolloutEnd.Cause cause, Explanation explanation) {
        RolloutEnd entry = RolloutEnd.of(explanation, withStoppedJobs(), tested, received, failedGates);
        return Draft.put(
                RolloutKeys.end(rollout.id, cause),
                (jobs.unneededSomewhere().isEmpty() ? entry : entry.withCoverage(coverage())).encode());
    }

    private List<Coverage> coverage() {
        return IntStream.range(0, rollout.keys.size()).mapToObj(this::coverage).toList();
    }

    /// A member with a running and a stopped job tests the values like any other, but does not count as healthy.
    private List<HostProgress> withStoppedJobs() {
        return IntStream.range(0, hosts.size())
                .mapToObj(k -> jobs.hasStopped(k) && hosts.get(k).phase() == HostPhase.HEALTHY
                        ? asStopped(hosts.get(k), HostPhase.HEALTHY)
                        : hosts.get(k))
                .toList();
    }

    private static HostProgress asStopped(HostProgress host, HostPhase phase) {
        return new HostProgress(
                host.origin(), host.stage(), host.hasGates(), phase, remark(Role.STOPPED), Role.STOPPED);
    }

    /// The changes of the record that makes the values stable.
    List<Draft> finalWrite(Explanation explanation) {
        List<Draft> drafts = new ArrayList<>(List.of(end(RolloutEnd.Cause.COMPLETED, explanation)));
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
            return progress(cause.phase, end == null ? Explanation.NONE : end.explanation());
        } else if (!rollout.isRunning()) {
            return progress(Phase.SUPERSEDED, Explanation.of(rollout.whySuperseded()));
        }
        String pause = whyPaused();
        return progress(pause.isEmpty() ? Phase.RUNNING : Phase.PAUSED, Explanation.of(pause));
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

    private enum Awaited {
        ADVANCER,
        REPORT,
        RESTART,
        TEST,
        SOAK,
        READ,
        NEXT_STEP
    }

    private Awaited awaited() {
        if (isAdvancerAbsent()) {
            return Awaited.ADVANCER;
        } else if (isTooSilent()) {
            return Awaited.REPORT;
        } else if (restarts.containsKey(Progress.RESTARTING) || restarts.containsKey(Progress.WAITING)) {
            return Awaited.RESTART;
        } else if (rollout.isInWaves() && !jobs.searching(tested).isEmpty()) {
            return Awaited.TEST;
        } else if (!hosts(HostPhase.SOAKING).isEmpty()) {
            return Awaited.SOAK;
        }
        return awaitedKeys().isEmpty() ? Awaited.NEXT_STEP : Awaited.READ;
    }

    /// See [Outlook#waitingFor].
    String waitingFor() {
        return switch (awaited()) {
            case ADVANCER -> "the advancing member " + rollout.advancer();
            case REPORT -> "a report from " + names(required(HostPhase.SILENT));
            case RESTART -> describeRestarts();
            case TEST -> describeTest();
            case SOAK -> "the soak time and the gates of " + names(hosts(HostPhase.SOAKING));
            case READ -> describeRead();
            case NEXT_STEP -> awaitsApproval() ? "an approval" : "the next step of " + rollout.advancer();
        };
    }

    private String describeTest() {
        List<String> keys = IntStream.range(0, rollout.keys.size())
                .filter(jobs.sought(tested)::canTest)
                .mapToObj(rollout.keys::get)
                .toList();
        return "a test of " + abridge(keys) + " on " + names(jobs.searching(tested))
                + ", because no earlier host has needed the value";
    }

    private String describeRead() {
        UserGroups untested = untestedGroups();
        List<HostProgress> readers = IntStream.range(0, hosts.size())
                .filter(k -> isSelected(hosts.get(k))
                        && definition.targets().get(k).groups().intersects(untested))
                .mapToObj(hosts::get)
                .toList();
        return "a read of " + abridge(awaitedKeys()) + " on " + names(readers)
                + ", and then a passing gate (restart a program that reads only at its start)";
    }

    private String describeRestarts() {
        Stream<String> running = Optional.ofNullable(restarts.get(Progress.RESTARTING)).stream()
                .map(all -> "the restart of " + abridge(all));
        Stream<String> waiting =
                Optional.ofNullable(restarts.get(Progress.WAITING)).stream().map(all -> "the turn of " + abridge(all));
        return Stream.concat(running, waiting).collect(Collectors.joining(", and "));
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
        return NameList.first(MAX_NAMES, names);
    }

    private RolloutProgress progress(Phase phase, Explanation explanation) {
        KeyEntry endEntry = rollout.endEntry();
        return new RolloutProgress(
                rollout.id,
                phase,
                explanation.reason(),
                explanation.hasMissedRead(),
                rollout.requestedValues(),
                definition.stages(),
                rollout.stage(),
                withStoppedJobs().stream()
                        .map(each -> each.role() == Role.STOPPED ? asStopped(each, HostPhase.WAITING) : each)
                        .sorted(Comparator.comparingInt(HostProgress::stage))
                        .toList(),
                definition.soak(),
                rollout.tolerated(),
                rollout.advancer(),
                endEntry == null ? 0 : endEntry.wallMillis(),
                definition.withSkipped(coverage(), same -> Coverage.UNCHANGED),
                definition.services(),
                definition.deployment(),
                phase.hasEnded() ? Outlook.ENDED : new Outlook(waitingFor(), awaitsApproval(), remaining()));
    }
}
