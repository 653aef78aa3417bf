package dev.rumor.protocol.leases;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
    /// cluster version, which must not help a node that has only removed its peers.
    boolean hasLeases() {
        return hasVoters()
                || members.size() == 1 && removals.stream().noneMatch(each -> each.reason() == Removal.Reason.ABSENT);
    }

    boolean hasVoters() {
        return !version.isBefore(ClusterVersion.V0_8);
    }

    /// The last record of each log that the members no longer compare. Those who have joined since can lack it.
    Map<Origin, Long> closedLogs() {
        Map<Origin, Long> ends = new LinkedHashMap<>();
        removals.stream()
                .filter(each -> each.storedUpTo() > 0)
                .forEach(each -> ends.put(each.origin(), each.storedUpTo()));
        return ends;
    }
}
