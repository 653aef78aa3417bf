package dev.rumor.state.rollout;

import dev.rumor.protocol.cluster.Member;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// What the rollouts ask their node. No call has an effect. The defaults describe a node without gates.
@NullMarked
public interface RolloutHost {

    /// A health check of this member, or a command that applies the keys.
    ///
    /// @param name unique on this member, also after a restart, such as `check web`
    /// @param isCommand a command always counts. [RolloutGates] decides which checks count
    /// @param detail why the gate fails
    /// @param keys the keys of the rollout that a command applies
    /// @param unneeded the keys of the rollout that a passing job has received, but that had no part in its files
    /// @param service the service of a check; empty for a check of the member itself
    /// @param period the interval or the TTL of a check
    /// @param ageNanos how long ago the run with this result began
    /// @param isInMaintenance whether the check belongs to an instance in maintenance; its service is then empty
    record Gate(
            String name,
            boolean isCommand,
            Verdict verdict,
            String detail,
            List<String> keys,
            List<String> unneeded,
            String service,
            Duration period,
            long ageNanos,
            boolean isInMaintenance) {
        public static Gate command(String name, Verdict verdict, String detail, List<String> keys) {
            return new Gate(name, true, verdict, detail, keys, List.of(), "", Duration.ZERO, 0, false);
        }

        public static Gate check(String name, Verdict verdict, String detail, String service, Duration period) {
            return new Gate(name, false, verdict, detail, List.of(), List.of(), service, period, 0, false);
        }

        public Gate withAge(long nanos) {
            return new Gate(name, isCommand, verdict, detail, keys, unneeded, service, period, nanos, isInMaintenance);
        }

        public Gate withMaintenance(boolean isOn) {
            return new Gate(name, isCommand, verdict, detail, keys, unneeded, service, period, ageNanos, isOn);
        }

        public Gate withUnneeded(List<String> others) {
            return new Gate(name, isCommand, verdict, detail, keys, others, service, period, ageNanos, isInMaintenance);
        }
    }

    /// What the catalogue says about some services of one member.
    ///
    /// @param passing the number of passing checks
    /// @param isInMaintenance whether the member, or each of these instances, is in maintenance
    record Checks(boolean hasInstance, int passing, int failing, boolean isInMaintenance) {
        public static final Checks NONE = new Checks(false, 0, 0, false);
    }

    enum Verdict {
        PASSING,
        /// The gate has no result for the staged values yet. The member is neither healthy nor failed.
        PENDING,
        /// Like [#PENDING], for a check that was healthy before a reboot. It becomes a gate like a passing one.
        UNCHECKED,
        FAILING
    }

    /// @param sinceNanos since when the programs have the staged values; a passing result from before that time is
    ///     pending. [Long#MIN_VALUE] for the latest results
    default List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {
        return List.of();
    }

    /// Whether the sources of a job of this member contain one of the keys, and the job does not run.
    default boolean hasStoppedJob(List<String> keys) {
        return false;
    }

    default JobRestarts restarts() {
        return JobRestarts.NONE;
    }

    /// This can take time for each instance in the cluster.
    ///
    /// @param services empty for all services, and the checks of the member itself
    default Checks checks(Member member, List<String> services) {
        return Checks.NONE;
    }

    /// When a program on this member has first received the staged value of this key.
    default OptionalLong receivedNanos(String key) {
        return OptionalLong.empty();
    }

    /// Whether a client with none of these names has received the staged value of this key on this member.
    default boolean hasOtherReader(String key, List<String> names) {
        return receivedNanos(key).isPresent();
    }

    /// @param tag the text after `tag:` in a stage
    default boolean hasTag(Member member, String tag) {
        return false;
    }
}
