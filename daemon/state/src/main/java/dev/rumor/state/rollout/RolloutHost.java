package dev.rumor.state.rollout;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.state.map.StagedValues;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// What the rollouts need from their node. The defaults describe a node without gates and without a disk.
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

    /// @param bytes those of the last [#save] that has reached the disk, or none
    /// @param isComplete whether no later save was lost or has failed. It is false after each crash
    record Saved(byte[] bytes, boolean isComplete) {}

    /// The content of the disk at the start of this process.
    default Saved saved() {
        return new Saved(new byte[0], false);
    }

    /// Saves in the order of the calls, and does not wait for the disk.
    ///
    /// @param done receives whether the bytes are durable, on the thread of the replica, during the call or later.
    ///     It can change [Replica#alarm]
    default void save(byte[] bytes, Consumer<Boolean> done) {
        done.accept(true);
    }

    /// If a change of the map is the cause, this call directly follows [Replica.Host#changed].
    default void stagedChanged(StagedValues before, StagedValues after) {}
}
