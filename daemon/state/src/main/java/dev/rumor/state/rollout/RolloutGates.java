package dev.rumor.state.rollout;

import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutNote.Step;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Judges the staged values of one rollout by the gates of this member, at one moment.
@NullMarked
final class RolloutGates {

    /// Bounds the names in a report.
    private static final int MAX_FAILED = 8;

    private final Rollout rollout;
    private final Target target;
    private final RolloutHost local;
    private final RolloutNote note;
    private final OtherServices others;
    private final long beganNanos;
    private final BitSet received = new BitSet();

    private long receivedNanos = Long.MIN_VALUE;

    /// An earlier result says nothing about the value that a program has received last.
    private final long sinceNanos;

    private final List<Gate> counted;

    /// The groups whose keys had no part in the files of any job of this member.
    private final UserGroups unneeded;

    /// @param beganNanos the start of the soak time, or [Long#MIN_VALUE]
    RolloutGates(
            Rollout rollout,
            Target target,
            RolloutHost local,
            RolloutNote note,
            OtherServices others,
            long beganNanos) {
        this.rollout = rollout;
        this.target = target;
        this.local = local;
        this.note = note;
        this.others = others;
        this.beganNanos = beganNanos;
        for (int k = 0; k < rollout.keys.size(); k++) {
            OptionalLong nanos = local.receivedNanos(rollout.keys.get(k));
            received.set(k, nanos.isPresent());
            receivedNanos = Math.max(receivedNanos, nanos.orElse(Long.MIN_VALUE));
        }
        this.sinceNanos = Math.max(beganNanos, receivedNanos);
        List<Gate> all = local.gates(rollout.id, rollout.keys, sinceNanos);
        this.unneeded = findUnneeded(all.stream().filter(Gate::isCommand).toList());
        this.counted = all.stream()
                .filter(gate ->
                        gate.isCommand() || isConcerned() && note.gates().contains(gate.name()))
                .toList();
    }

    /// A job without a result can still need each key.
    private UserGroups findUnneeded(List<Gate> commands) {
        UserGroups known = new UserGroups(note.unneeded());
        if (commands.stream().anyMatch(gate -> gate.verdict() != Verdict.PASSING)) {
            return known;
        }
        return UserGroups.union(Stream.of(known, groupsOf(commands, Gate::unneeded)))
                .without(groupsOf(commands, Gate::keys))
                .without(new UserGroups(note.tested()));
    }

    private UserGroups groupsOf(List<Gate> commands, Function<Gate, List<String>> keys) {
        Set<String> all = new TreeSet<>();
        commands.forEach(gate -> all.addAll(keys.apply(gate)));
        return UserGroups.ofCommands(
                IntStream.range(0, rollout.keys.size()).filter(k -> all.contains(rollout.keys.get(k))));
    }

    /// Whether the values have changed nothing on this member, so that a soak time would prove nothing.
    boolean isUnaffected() {
        return rollout.definition.usesResults()
                && target.role() == Role.USER
                && received.isEmpty()
                && !unneeded.isEmpty()
                && target.groups().without(unneeded).isEmpty();
    }

    /// Adds the results of the jobs to a note.
    RolloutNote withJobs(RolloutNote plain) {
        return rollout.definition.usesResults()
                ? plain.withJobs(unneeded.bits(), hasStoppedJob(rollout, local))
                : plain;
    }

    static boolean hasStoppedJob(Rollout rollout, RolloutHost local) {
        return rollout.definition.usesResults() && local.hasStoppedJob(rollout.keys);
    }

    /// Whether a stopped job is the only reason why this member takes part.
    static boolean hasOnlyStoppedJobs(Rollout rollout, Target target, RolloutHost local) {
        return target.role() == Role.USER
                && !target.isRetry()
                && hasStoppedJob(rollout, local)
                && target.groups()
                        .without(UserGroups.ofCommands(IntStream.range(0, rollout.keys.size())))
                        .isEmpty()
                && current(rollout, local).stream().noneMatch(Gate::isCommand);
    }

    /// The progress of the jobs that take turns, as long as a job has no result for the staged values.
    static JobRestarts.Progress progressOfRestarts(Rollout rollout, RolloutHost local) {
        JobRestarts.Progress progress = local.restarts().progress(rollout.keys);
        return progress.isOpen()
                        && current(rollout, local).stream()
                                .anyMatch(gate -> gate.isCommand() && gate.verdict() == Verdict.PENDING)
                ? progress
                : JobRestarts.Progress.NONE;
    }

    /// Call this before any judgement.
    void updateOtherServices(long nanos) {
        others.update(beganNanos, sinceNanos, nanos);
    }

    /// Chooses the gates before the member shows the values.
    static RolloutNote firstNote(Rollout rollout, Target target, RolloutHost local) {
        List<String> holding = new ArrayList<>();
        List<String> failing = new ArrayList<>();
        for (Gate gate : current(rollout, local)) {
            if (gate.isCommand() || gate.verdict() == Verdict.PASSING || gate.verdict() == Verdict.UNCHECKED) {
                holding.add(gate.name());
            } else if (!rollout.definition.services().isEmpty()
                    || target.failedGates().contains(gate.name())) {
                failing.add(gate.name());
            }
        }
        return RolloutNote.of(Step.SOAKING, "").withGates(holding, failing);
    }

    /// The commands and the checks of the named services, with their latest results.
    private static List<Gate> current(Rollout rollout, RolloutHost local) {
        List<String> services = rollout.definition.services();
        return local.gates(rollout.id, rollout.keys, Long.MIN_VALUE).stream()
                .filter(gate ->
                        gate.isCommand() || services.isEmpty() || rollout.definition.namesService(gate.service()))
                .toList();
    }

    /// Whether the values can be the cause of a failing check.
    private boolean isConcerned() {
        return !isUnaffected() && (target.role().isRequired() || !received.isEmpty());
    }

    Optional<RolloutNote> failure() {
        return failureOf(
                counted.stream()
                        .filter(gate -> gate.verdict() == Verdict.FAILING)
                        .toList(),
                "");
    }

    /// A deployment that waits for a read asks for a restart of the program, which interrupts its checks until shortly
    /// after that read. Returns the note in which these checks have to recover.
    Optional<RolloutNote> interruption(long nanos) {
        if (!isAwaited() || note.step() != Step.HEALTHY || !note.tested().isEmpty()) {
            return Optional.empty();
        }
        return withRecoveryOf(gate -> received.isEmpty()
                || nanos - gate.ageNanos() - receivedNanos < gate.period().toNanos());
    }

    /// Like [#interruption], for the checks that have failed in a run which began before the end of a reload.
    Optional<RolloutNote> interruptionByJob() {
        long reloadAge = local.restarts().reloadAgeNanos();
        return reloadAge == Long.MAX_VALUE ? Optional.empty() : withRecoveryOf(gate -> gate.ageNanos() >= reloadAge);
    }

    private Optional<RolloutNote> withRecoveryOf(Predicate<Gate> isInterrupted) {
        List<String> names = counted.stream()
                .filter(gate -> !gate.isCommand() && gate.verdict() == Verdict.FAILING)
                .filter(isInterrupted)
                .map(Gate::name)
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(note.withGates(without(note.gates(), names), with(note.failing(), names)));
    }

    private boolean isAwaited() {
        return rollout.definition.needsTests() && !target.groups().isEmpty();
    }

    private static List<String> with(List<String> names, List<String> added) {
        return Stream.concat(names.stream(), added.stream()).toList();
    }

    private static List<String> without(List<String> names, List<String> removed) {
        return names.stream().filter(name -> !removed.contains(name)).toList();
    }

    /// The note with the checks that have begun to pass, and must hold from now on. A deployment also accepts such a
    /// check if the member has no other gate, so that it can test the fix of a program that is down.
    Optional<RolloutNote> recovery() {
        boolean needsGate = rollout.definition.needsTests()
                && note.gates().isEmpty()
                && note.failing().isEmpty()
                && !received.isEmpty();
        if (note.failing().isEmpty() && !needsGate) {
            return Optional.empty();
        }
        List<String> passing = current(rollout, local).stream()
                .filter(gate -> gate.verdict() == Verdict.PASSING)
                .map(Gate::name)
                .filter(name -> needsGate || note.failing().contains(name))
                .toList();
        return passing.isEmpty()
                ? Optional.empty()
                : Optional.of(note.withGates(with(note.gates(), passing), without(note.failing(), passing)));
    }

    /// The failure of the checks that have not recovered within the soak time and one more run.
    Optional<RolloutNote> missedRecovery(long nanos) {
        List<Gate> broken = others.overdue(nanos);
        if (!broken.isEmpty()) {
            return failureOf(broken, "--service does not name it, but it stays down with the new values");
        }
        if (note.failing().isEmpty()
                || !isConcerned()
                || note.step() == Step.HEALTHY && received.isEmpty() && isAwaited()) {
            return Optional.empty();
        }
        long late = nanos - sinceNanos - rollout.definition.soak().toNanos();
        return failureOf(
                current(rollout, local).stream()
                        .filter(gate -> note.failing().contains(gate.name()) && gate.verdict() != Verdict.PASSING)
                        .filter(gate -> late >= recoveryNanos(gate))
                        .toList(),
                "it has not recovered with the new values");
    }

    /// How long after the soak time a failing result counts. A run must have begun since then, but a TTL check of a
    /// program that is down never runs again.
    private long recoveryNanos(Gate gate) {
        long period = gate.period().toNanos();
        return isSlow(gate) ? 0 : Math.clamp(gate.ageNanos(), period, period + RolloutTally.GRACE_NANOS / 2);
    }

    private Optional<RolloutNote> failureOf(List<Gate> failed, String remark) {
        return failed.stream()
                .findFirst()
                .map(first -> failed(
                        failed.stream().map(Gate::name).toList(),
                        Stream.of(remark, first.detail())
                                .filter(text -> !text.isEmpty())
                                .collect(Collectors.joining("; "))));
    }

    /// Members and commands of release 0.7 find the output by the words before it.
    private RolloutNote failed(List<String> names, String detail) {
        return RolloutNote.failed(
                names.isEmpty()
                        ? Reason.of("the retry failed: " + detail)
                        : new Reason(names.getFirst() + " failed", detail),
                names.stream().limit(MAX_FAILED).toList(),
                !received.isEmpty() || counted.stream().anyMatch(Gate::isCommand));
    }

    /// A gate that has disappeared does not pass.
    boolean arePassing() {
        List<String> names = counted.stream().map(Gate::name).toList();
        return (!isConcerned() || note.failing().isEmpty() && names.containsAll(note.gates()))
                && others.haveAllPassed()
                && counted.stream().allMatch(gate -> gate.verdict() == Verdict.PASSING || isDispensable(gate));
    }

    private boolean isDispensable(Gate gate) {
        return isSlow(gate)
                && !target.failedGates().contains(gate.name())
                && (!tested().isEmpty() || hasPassingCheck());
    }

    private boolean isSlow(Gate gate) {
        return isSlow(gate, rollout.definition.soak().toNanos());
    }

    static boolean isSlow(Gate gate, long soak) {
        return gate.period().toNanos() > soak + Math.max(soak, RolloutTally.GRACE_NANOS);
    }

    private boolean hasPassingCheck() {
        return counted.stream().anyMatch(gate -> !gate.isCommand() && gate.verdict() == Verdict.PASSING);
    }

    private BitSet tested() {
        Set<String> applied = new TreeSet<>();
        counted.stream().filter(gate -> gate.verdict() == Verdict.PASSING).forEach(gate -> applied.addAll(gate.keys()));
        BitSet tested = (BitSet) note.tested().clone();
        boolean hasCheck = hasPassingCheck();
        for (int k = 0; k < rollout.keys.size(); k++) {
            boolean isApplied = applied.contains(rollout.keys.get(k));
            if (isApplied || hasCheck && received.get(k)) {
                tested.set(UserGroups.bit(k, isApplied));
            }
            // The plan can have chosen this member for a reader, because its job did not need the key before.
            if (isApplied && hasCheck && target.groups().bits().get(UserGroups.bit(k, false))) {
                tested.set(UserGroups.bit(k, false));
            }
        }
        if (!rollout.definition.usesResults()) { // such a plan waits for a test by each planned member
            tested.or(unneeded.within(target.groups()).bits());
        }
        return tested;
    }

    /// Only a new test clears values that have failed. A deployment waits for that test, unless the program has
    /// taken its check with it.
    private boolean mustRetest() {
        if (!target.isRetry() || others.havePassed(target.failedGates())) {
            return false;
        }
        return target.role() == Role.USER && !isAwaited()
                || !target.failedGates().isEmpty() && Collections.disjoint(target.failedGates(), note.gates());
    }

    /// The note after the soak time, if the gates [are passing][#arePassing].
    RolloutNote result() {
        BitSet tested = tested();
        if (tested.isEmpty() && unneeded.isEmpty() && mustRetest()) {
            return failed(
                    target.failedGates(), "these values have failed before, and no program has tested them again");
        }
        return withJobs(new RolloutNote(
                Step.HEALTHY,
                Reason.of(tested.isEmpty() ? whyUntested() : ""),
                note.gates(),
                List.of(),
                tested,
                false));
    }

    private String whyUntested() {
        if (counted.isEmpty()) {
            return "no gate has tested the values";
        } else if (isUnaffected()) {
            return "no job needs the values";
        }
        return target.role() == Role.USER ? "no program has read the values" : "";
    }
}
