package dev.rumor.host;

import dev.rumor.client.Health;
import dev.rumor.client.Health.Keys;
import dev.rumor.client.MemberFault;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.liveness.Connectivity;
import java.util.List;
import java.util.Optional;

/// The state of a node and of its store at one moment.
///
/// @param records number of stored records
/// @param laggingMembers the active members that have not stored all records of this node
/// @param connectivity present only for the periodic checks, because it needs a pass over all reports
public record NodeState(
        Settings settings,
        Status status,
        long records,
        List<String> laggingMembers,
        Optional<Health> health,
        Optional<Connectivity> connectivity,
        List<MemberFault> faults) {

    public NodeState with(Connectivity links) {
        return new NodeState(settings, status, records, laggingMembers, health, Optional.of(links), faults);
    }

    public Optional<Keys> keys() {
        return health.map(Health::keys);
    }

    /// Whether the node accepts records.
    public boolean isReady() {
        return status.origin() != null;
    }

    /// Describes the absences if at least half of the active members are absent.
    public Optional<String> missingMajority() {
        List<Status.MemberStatus> active = status.members().stream()
                .filter(each -> each.member().isActive())
                .toList();
        long absent = active.stream()
                .filter(each -> each.reachability() == Status.Reachability.ABSENT)
                .count();
        return absent > 0 && 2 * absent >= active.size()
                ? Optional.of(absent + " of " + active.size()
                        + " active members are absent, so no majority stores new records")
                : Optional.empty();
    }

    /// The size of the log, relative to `--retain-hard`.
    public long logPercent() {
        return 100 * status.bytes() / Math.max(1, settings.retention().maxBytes());
    }

    /// A log of up to `--retain-bytes` is normal. This is true if half of the further space is used.
    public boolean isLogNearlyFull() {
        Settings.Retention limits = settings.retention();
        return status.bytes() > limits.bytes() + (limits.maxBytes() - limits.bytes()) / 2;
    }

    /// The records of this node; empty if it has none.
    Optional<Status.LogStatus> ownLog() {
        return status.logs().stream()
                .filter(log -> log.origin().equals(status.origin()))
                .findAny();
    }
}
