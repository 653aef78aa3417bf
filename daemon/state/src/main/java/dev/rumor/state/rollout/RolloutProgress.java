package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A rollout as one member sees it.
///
/// @param reason why the rollout is paused or has ended; can be empty
/// @param values the staged entries, with the author, the message and the time of the start
/// @param stage the index of the last stage that has begun
/// @param hosts the selected members, in the order of their stages
/// @param advancer the name of the member that begins the next stage
/// @param endedMillis milliseconds since 1970, or 0
@NullMarked
public record RolloutProgress(
        String id,
        Phase phase,
        String reason,
        List<KeyEntry> values,
        List<String> stages,
        int stage,
        List<HostProgress> hosts,
        Duration soak,
        int tolerated,
        String advancer,
        long endedMillis) {

    public enum Phase {
        RUNNING,
        PAUSED,
        COMPLETED,
        ABORTED,
        FAILED,
        /// A plain write or a later rollout has changed one of the keys.
        SUPERSEDED;

        public boolean hasEnded() {
            return this != RUNNING && this != PAUSED;
        }
    }

    /// The order is part of the format.
    public enum HostPhase {
        WAITING,
        /// The stage of the member has begun, and its report is not due yet.
        SOAKING,
        HEALTHY,
        FAILED,
        SILENT
    }

    /// @param stage the index of the first stage that selects the member
    /// @param hasGates as known at the start
    /// @param reason why the member has failed, or that it became healthy without a gate
    public record HostProgress(Origin origin, int stage, boolean hasGates, HostPhase phase, String reason) {}
}
