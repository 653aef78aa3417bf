package dev.rumor.state.rollout;

import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The checks on this member outside the services that a deployment names. They can belong to the real users.
///
/// A wrong value keeps a check down, while an unreliable check passes now and then. So each check only has to pass
/// once after the soak time. These checks never test a key. After a restart, none of them counts as failing before.
@NullMarked
final class OtherServices {

    /// A check gets a second soak time to pass, and at least this number of runs.
    private static final int MIN_RUNS = 3;

    /// Limits these runs for a failing check. Unlike an abort at the deadline, a failure also stops the retry.
    private static final long MAX_FAILING_NANOS = Duration.ofMinutes(10).toNanos();

    private final Rollout rollout;
    private final RolloutHost local;
    private final long soakNanos;
    private final Set<String> failingBefore = new TreeSet<>();

    /// A failing check stays here after its removal, which the failure can have caused.
    private final Map<String, Gate> awaited = new TreeMap<>();

    private final Set<String> passed = new TreeSet<>();

    /// Whether these values have broken one of the checks before. Its program can be too broken to read them again.
    private boolean isRetry;

    private List<String> failedEarlier = List.of();

    /// Since when the programs have the values.
    private long sinceNanos = Long.MIN_VALUE;

    OtherServices(Rollout rollout, RolloutHost local) {
        this.rollout = rollout;
        this.local = local;
        this.soakNanos = rollout.definition.soak().toNanos();
    }

    /// Call this before the member shows the values. A check that an earlier attempt has broken still counts.
    void begin(Target target) {
        failedEarlier = target.failedGates();
        for (Gate gate : gates()) {
            if (gate.verdict() != Verdict.PASSING
                    && gate.verdict() != Verdict.UNCHECKED
                    && !target.failedGates().contains(gate.name())) {
                failingBefore.add(gate.name());
            }
            isRetry |= target.isRetry() && counts(gate) && target.failedGates().contains(gate.name());
        }
    }

    private List<Gate> gates() {
        return rollout.definition.guardsOtherServices()
                ? local.gates(rollout.id, rollout.keys, Long.MIN_VALUE)
                : List.of();
    }

    /// @param beganNanos the start of the soak time, or [Long#MIN_VALUE]
    void update(long beganNanos, long newSinceNanos, long nanos) {
        if (!rollout.definition.guardsOtherServices()
                || newSinceNanos == Long.MIN_VALUE
                || !isRetry && !hasOtherReader()) {
            return;
        }
        if (newSinceNanos > sinceNanos) {
            sinceNanos = newSinceNanos;
            passed.clear();
        }
        awaited.values().removeIf(gate -> gate.verdict() == Verdict.PASSING);
        List<Gate> gates = gates();
        boolean hasOtherEvidence = gates.stream().anyMatch(this::givesEvidence);
        for (Gate gate : gates) {
            if (nanos >= beganNanos + soakNanos && hasPassedWithValues(gate, nanos)) {
                passed.add(gate.name());
            }
            if (counts(gate) && !passed.contains(gate.name()) && !(hasOtherEvidence && isDispensable(gate))) {
                awaited.put(gate.name(), gate);
            } else {
                awaited.remove(gate.name());
            }
        }
    }

    /// If all readers have the names of the named services, no other service has received a value.
    private boolean hasOtherReader() {
        return rollout.keys.stream().anyMatch(key -> local.hasOtherReader(key, rollout.definition.services()));
    }

    private boolean counts(Gate gate) {
        return !gate.isCommand()
                && !gate.isInMaintenance()
                && !rollout.definition.namesService(gate.service())
                && !failingBefore.contains(gate.name());
    }

    private boolean givesEvidence(Gate gate) {
        return gate.isCommand()
                || rollout.definition.namesService(gate.service())
                || counts(gate) && (!RolloutGates.isSlow(gate, soakNanos) || passed.contains(gate.name()));
    }

    /// As without named services, another gate replaces the next run of a slow check, but does not excuse a failure.
    private boolean isDispensable(Gate gate) {
        return RolloutGates.isSlow(gate, soakNanos)
                && gate.verdict() != Verdict.FAILING
                && !failedEarlier.contains(gate.name());
    }

    private boolean hasPassedWithValues(Gate gate, long nanos) {
        return gate.verdict() == Verdict.PASSING
                && (gate.ageNanos() <= nanos - sinceNanos - soakNanos / 2 || isOverdue(gate, nanos));
    }

    private boolean isOverdue(Gate gate, long nanos) {
        long runs = MIN_RUNS * gate.period().toNanos();
        long allowed = gate.verdict() == Verdict.FAILING ? Math.min(runs, MAX_FAILING_NANOS) : runs;
        return nanos - sinceNanos - soakNanos >= Math.max(soakNanos, allowed);
    }

    boolean haveAllPassed() {
        return awaited.isEmpty();
    }

    /// False for an empty list.
    boolean havePassed(List<String> names) {
        return !names.isEmpty() && passed.containsAll(names);
    }

    List<Gate> overdue(long nanos) {
        return awaited.values().stream().filter(gate -> isOverdue(gate, nanos)).toList();
    }
}
