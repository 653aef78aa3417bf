package dev.rumor.protocol.routing;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.members.Membership;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The routes below the cluster version 0.4, and of hosts without connections. No failure detector provides a graph, so
/// a node uses only direct links.
@NullMarked
record LegacyRouteRules(Membership membership) implements RouteRules {

    /// How long a node searches for an older parent before it gives up its rank.
    private static final long SEARCH_NANOS = Duration.ofSeconds(30).toNanos();

    @Override
    public boolean hasZones() {
        return false;
    }

    @Override
    public boolean hasDetours() {
        return false;
    }

    @Override
    public boolean sendsDifferences() {
        return false;
    }

    @Override
    public boolean isSecondRoot(long orphanNanos, List<Member> older) {
        return orphanNanos >= SEARCH_NANOS && older.stream().anyMatch(member -> !membership.isAbsent(member));
    }
}
