package dev.rumor.state.rollout;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A rollout as one member sees it.
///
/// @param reason why the rollout is paused or has ended; can be empty
/// @param hasMissedRead see [Explanation]
/// @param values an entry for each requested key, with the author, the message and the time of the start
/// @param stage the index of the last stage that has begun
/// @param hosts the selected members, in the order of their stages
/// @param advancer the name of the member that begins the next stage
/// @param endedMillis milliseconds since 1970, or 0
/// @param coverage in the order of the values
/// @param deployment with the effective deadline, and with approvals that refer to these stages
@NullMarked
public record RolloutProgress(
        String id,
        Phase phase,
        Reason reason,
        boolean hasMissedRead,
        List<KeyEntry> values,
        List<String> stages,
        int stage,
        List<HostProgress> hosts,
        Duration soak,
        int tolerated,
        String advancer,
        long endedMillis,
        List<Coverage> coverage,
        List<String> services,
        RolloutRequest.@Nullable Deployment deployment,
        Outlook outlook) {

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

    /// Why a rollout lists a member. The order is part of the format.
    public enum Role {
        /// A stage names it by tag, or no user is known.
        MEMBER,
        USER,
        /// Nobody knows whether it uses the keys. Only the failure of a program that has received them counts.
        UNKNOWN,
        /// It was absent at the start.
        ABSENT,
        /// It was in maintenance at the start.
        MAINTENANCE,
        /// It has left the cluster since the start.
        LEFT,
        /// Its job for the keys does not run.
        STOPPED;

        /// Whether its silence pauses the rollout, and its return to the stable values fails it.
        public boolean isRequired() {
            return this == MEMBER || this == USER;
        }

        /// Whether it shows the values in its stage.
        public boolean takesPart() {
            return isRequired() || this == UNKNOWN;
        }
    }

    /// The evidence for the new value of one key. The order is part of the format.
    public enum Coverage {
        /// No user is known, but some members could not say whether they use the key.
        UNKNOWN,
        UNUSED,
        /// The key has users, and none has tested the value.
        UNTESTED,
        /// A program has received the value, and a gate has passed afterwards.
        TESTED,
        UNCHANGED
    }

    /// The next steps of an open rollout.
    ///
    /// @param waitingFor completes the words "waiting for"; it can name keys
    /// @param remaining the soak time that the current and the later stages still need
    public record Outlook(String waitingFor, boolean awaitsApproval, Duration remaining) {
        public static final Outlook ENDED = new Outlook("", false, Duration.ZERO);
    }

    /// @param stage the index of the first stage that selects the member
    /// @param hasGates as known at the start
    /// @param reason why the member has failed or is not awaited, or that it became healthy without a test
    public record HostProgress(Origin origin, int stage, boolean hasGates, HostPhase phase, Reason reason, Role role) {}
}
