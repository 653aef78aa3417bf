package dev.rumor.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The status of a rollout, with the evidence for its values and its next steps. A daemon of release 0.3 reports
/// only the status.
///
/// @param coverage by key, for the keys that the client may get
/// @param untestedKeys the number of keys that are [Coverage#UNTESTED], including hidden ones
/// @param roles by the name of the host
/// @param services those that the plan has named
/// @param deployment empty for a plain rollout
/// @param waitingFor completes the words "waiting for"; empty after the end
/// @param awaitsApproval whether the rollout is paused until a client approves the current stage
/// @param remaining the soak time that the current and the later stages still need
@NullMarked
public record RolloutReport(
        RolloutStatus status,
        Map<String, Coverage> coverage,
        int untestedKeys,
        Map<String, Role> roles,
        List<String> services,
        Optional<Deployment> deployment,
        String waitingFor,
        boolean awaitsApproval,
        Duration remaining) {

    /// The evidence for the new value of one key.
    public enum Coverage {
        /// A program has received the value, and a gate has passed afterwards.
        TESTED,
        /// The key has users, and none has tested the value.
        UNTESTED,
        UNUSED,
        /// No user is known, but some members could not say whether they use the key.
        UNKNOWN,
        UNCHANGED;

        /// The name in JSON and in the client protocol.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Why a rollout lists a host.
    public enum Role {
        USER,
        /// A stage names the host by tag, or no user is known.
        MEMBER,
        /// The host could not say whether it uses the keys. It goes last, and the rollout does not need its report.
        UNKNOWN,
        /// The host was absent at the start, and gets no staged values.
        ABSENT,
        /// The host was in maintenance at the start, and gets no staged values.
        MAINTENANCE,
        /// The host has left the cluster since the start.
        LEFT;

        /// The name in JSON and in the client protocol.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// @param deadline when the daemon aborts the deployment
    /// @param approvals the numbers of the stages after which the deployment waits for an approval, from 1
    public record Deployment(boolean allowsUntested, Instant deadline, List<Integer> approvals) {
        public Deployment {
            approvals = List.copyOf(approvals);
        }
    }

    public RolloutReport {
        coverage = Map.copyOf(coverage);
        roles = Map.copyOf(roles);
        services = List.copyOf(services);
    }

    /// A report without knowledge of the users.
    public static RolloutReport of(RolloutStatus status) {
        return new RolloutReport(status, Map.of(), 0, Map.of(), List.of(), Optional.empty(), "", false, Duration.ZERO);
    }

    public String id() {
        return status.id();
    }

    /// Whether the rollout has completed. A deployment must also have tested each key that has users, unless its
    /// plan allows untested keys.
    public boolean hasSucceeded() {
        return status.state() == RolloutStatus.State.COMPLETED
                && (untestedKeys == 0
                        || deployment.map(Deployment::allowsUntested).orElse(true));
    }

    /// The keys with this coverage, sorted.
    public List<String> keys(Coverage wanted) {
        return coverage.keySet().stream()
                .filter(key -> coverage.get(key) == wanted)
                .sorted()
                .toList();
    }

    public Role roleOf(RolloutStatus.Host host) {
        return roles.getOrDefault(host.name(), Role.MEMBER);
    }

    /// Whether the reports differ in more than the remaining time.
    public boolean hasChangedSince(RolloutReport earlier) {
        return !earlier.equals(new RolloutReport(
                status,
                coverage,
                untestedKeys,
                roles,
                services,
                deployment,
                waitingFor,
                awaitsApproval,
                earlier.remaining));
    }
}
