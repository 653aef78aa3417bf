package dev.rumor.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A rollout as one node sees it.
///
/// @param reason why the rollout is paused or has ended; may be empty
/// @param isAuthorVerified whether the author is the name of a token or certificate
/// @param advancingMember the member that begins the next stage
/// @param changes of the keys that the client may get
/// @param hiddenKeys the number of the other keys. Unless it is zero, the message and the details of failures are
///     hidden too, because they can quote a value
/// @param stage the index of the current or last stage in `stages`, from 0
/// @param hosts all selected members, sorted by stage and name
/// @param hasGates whether a selected member had a passing check at the start, or was the starting member and
///     had a `watch --exec`. Such a command on another member is a gate too, but is not known in advance
@NullMarked
public record RolloutStatus(
        String id,
        State state,
        String reason,
        String author,
        boolean isAuthorVerified,
        String message,
        String advancingMember,
        Instant started,
        Optional<Instant> ended,
        List<KeyChange> changes,
        int hiddenKeys,
        List<RolloutStage> stages,
        int stage,
        Duration soak,
        int tolerated,
        List<Host> hosts,
        boolean hasGates) {

    public enum State {
        RUNNING,
        /// A selected member is silent, or the advancing member is away. Healthy members keep the staged values.
        PAUSED,
        /// The new values have become stable.
        COMPLETED,
        /// A member has reported a failure.
        FAILED,
        /// A client has ended the rollout.
        ABORTED,
        /// Another write or rollout of one of the keys has ended the rollout.
        SUPERSEDED;

        public boolean hasEnded() {
            return this != RUNNING && this != PAUSED;
        }

        /// The name in JSON and in the client protocol.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public enum HostState {
        /// The stage of the member has not begun.
        WAITING,
        /// The stage has begun, and the member has not reported a result.
        SOAKING,
        HEALTHY,
        /// The member has returned to the stable values.
        FAILED,
        /// The report of the member is overdue.
        SILENT;

        /// The name in JSON and in the client protocol.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param stage the index of the first stage that selects this member
    /// @param reason why the member has failed, or that it became healthy without a gate; otherwise empty
    public record Host(String name, int stage, HostState state, String reason) {}

    public RolloutStatus {
        changes = List.copyOf(changes);
        stages = List.copyOf(stages);
        hosts = List.copyOf(hosts);
    }

    /// The members that a stage adds to the earlier ones.
    public List<Host> hostsOf(int stageIndex) {
        return hosts.stream().filter(host -> host.stage() == stageIndex).toList();
    }
}
