package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;

/// The state of a node at one moment.
///
/// @param origin null until the node accepts records
/// @param isCaughtUp whether the node has stored all records that another member had when they met, or is alone
/// @param members all members, including this one, sorted by name
/// @param logs the logs of all origins, sorted
/// @param bytes the cost of all stored runs
/// @param waiting number of records that clients have sent and that are not durable yet
/// @param heldBackBy the names of the members that keep the cluster version below that of the newest member
public record Status(
        Origin origin,
        boolean isCaughtUp,
        List<MemberStatus> members,
        List<LogStatus> logs,
        long bytes,
        int waiting,
        ClusterVersion clusterVersion,
        List<String> heldBackBy) {

    public enum Reachability {
        SELF,
        CONNECTED,
        /// This node has no connection to the member, and the member is not absent.
        INDIRECT,
        /// No member can reach it at the moment.
        ABSENT
    }

    /// @param absentNanos how long this process has known that the member is absent, or 0
    /// @param silentNanos how long an absent member has been unreachable, or 0
    /// @param isReached whether a path is known to lead to the member
    public record MemberStatus(
            Member member,
            Reachability reachability,
            long absentNanos,
            long silentNanos,
            boolean isReached,
            HealthNotice health) {

        public MemberStatus(Member member, Reachability reachability) {
            this(member, reachability, 0, 0, false, HealthNotice.NONE);
        }
    }

    /// @param begin the log begins after this position
    /// @param stored the node has stored all records up to this position
    /// @param committed all active members have stored the records up to this number
    public record LogStatus(Origin origin, Position begin, Position stored, long committed) {}
}
