package dev.rumor.state.rollout;

import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutHost.Expected;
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
        this.counted =
                local.gates(rollout.id, rollout.keys, sinceNanos, expected(rollout, target, note.gates())).stream()
                        .filter(gate -> gate.isCommand()
                                || isConcerned() && note.gates().contains(gate.name()))
                        .toList();
    }

    private static Expected expected(Rollout rollout, Target target, List<String> gates) {
        List<String> keys = IntStream.range(0, rollout.keys.size())
                .filter(k -> target.groups().bits().get(UserGroups.bit(k, true)))
                .mapToObj(rollout.keys::get)
                .toList();
        return new Expected(keys, gates);
    }

    /// Call this before any judgement.
    void updateOtherServices(long nanos) {
        others.update(beganNanos, sinceNanos, nanos);
    }

    /// Chooses the gates before the member shows the values.
    static RolloutNote firstNote(Rollout rollout, Target target, RolloutHost local) {
        List<String> holding = new ArrayList<>();
        List<String> failing = new ArrayList<>();
        for (Gate gate : current(rollout, target, local)) {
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
    private static List<Gate> current(Rollout rollout, Target target, RolloutHost local) {
        List<String> services = rollout.definition.services();
        return local.gates(rollout.id, rollout.keys, Long.MIN_VALUE, expected(rollout, target, List.of())).stream()
                .filter(gate ->
                        gate.isCommand() || services.isEmpty() || rollout.definition.namesService(gate.service()))
                .toList();
    }

    /// Whether the values can be the cause of a failing check.
    private boolean isConcerned() {
        return target.role().isRequired() || !received.isEmpty();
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
        List<String> names = counted.stream()
                .filter(gate -> !gate.isCommand() && gate.verdict() == Verdict.FAILING)
                .filter(gate -> received.isEmpty()
                        || nanos - gate.ageNanos() - receivedNanos
                                < gate.period().toNanos())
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
        List<String> passing = current(rollout, target, local).stream()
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
        if (note.failing().isEmpty() || !isConcerned() || note.step() == Step.HEALTHY && received.isEmpty()) {
            return Optional.empty();
        }
        long late = nanos - sinceNanos - rollout.definition.soak().toNanos();
        return failureOf(
                current(rollout, target, local).stream()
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

    private RolloutNote failed(List<String> names, String detail) {
        return RolloutNote.failed(
                names.stream().findFirst().orElse("the retry") + " failed" + (detail.isEmpty() ? "" : ": " + detail),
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
        if (tested.isEmpty() && mustRetest()) {
            return failed(
                    target.failedGates(), "these values have failed before, and no program has tested them again");
        }
        String remark = counted.isEmpty()
                ? "no gate has tested the values"
                : target.role() == Role.USER ? "no program has read the values" : "";
        return new RolloutNote(Step.HEALTHY, tested.isEmpty() ? remark : "", note.gates(), List.of(), tested, false);
    }
}
