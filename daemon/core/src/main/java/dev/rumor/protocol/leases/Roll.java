package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.Collection;
import java.util.List;

/// The members as a node sees them. The node returns the same object until something changes.
///
/// @param unreachable they need not be absent yet
public record Roll(
        Origin self,
        List<Member> members,
        List<Member> unreachable,
        Collection<Removal> removals,
        ClusterVersion version) {

    /// A sender of release 0.7 would ignore a lease, and its members do not vote. A node without peers keeps that
    /// cluster version.
    boolean hasLeases() {
        return hasVoters() || members.size() == 1;
    }

    boolean hasVoters() {
        return !version.isBefore(ClusterVersion.V0_8);
    }
}
