package dev.rumor.state.rollout;

import dev.rumor.protocol.cluster.Member;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What the rollouts ask their node. No call has an effect. The defaults describe a node without gates.
@NullMarked
public interface RolloutHost {

    /// A health check of this member, or a command that applies the keys.
    ///
    /// @param name unique on this member, also after a restart, such as `check web`
    /// @param isCommand a command always counts. A check counts only if it was passing before the stage began
    /// @param detail why the gate fails
    record Gate(String name, boolean isCommand, Verdict verdict, String detail) {}

    enum Verdict {
        PASSING,
        /// The gate has no result for the staged values yet. The member is neither healthy nor failed.
        PENDING,
        /// Like [#PENDING], for a check that was healthy before a reboot. It becomes a gate like a passing one.
        UNCHECKED,
        FAILING
    }

    /// @param sinceNanos since when the member shows the staged values; a passing result from before that time is
    ///     pending. [Long#MIN_VALUE] before the stage begins and after a restart
    default List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {
        return List.of();
    }

    /// Whether this member is known to have a gate for these keys. Only the start of a rollout asks.
    default boolean hasGates(Member member, List<String> keys) {
        return false;
    }

    /// @param tag the text after `tag:` in a stage
    default boolean hasTag(Member member, String tag) {
        return false;
    }
}
