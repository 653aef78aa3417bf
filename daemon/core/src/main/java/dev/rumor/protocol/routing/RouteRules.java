package dev.rumor.protocol.routing;

import dev.rumor.protocol.cluster.Member;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The routes that the cluster version allows. [Paths#rules] chooses between [#CURRENT] and [LegacyRouteRules].
@NullMarked
interface RouteRules {

    RouteRules CURRENT = new RouteRules() {
        @Override
        public boolean hasZones() {
            return true;
        }

        @Override
        public boolean hasDetours() {
            return true;
        }

        @Override
        public boolean sendsDifferences() {
            return true;
        }

        @Override
        public boolean isSecondRoot(long orphanNanos, List<Member> older) {
            return false;
        }
    };

    /// Whether routes and parents depend on the zones of the members.
    boolean hasZones();

    /// Whether records and statements can travel around missing links, see [Upstreams], [Relay] and [Uplinks].
    boolean hasDetours();

    /// [Routing#sendsDifferences] for a tree.
    boolean sendsDifferences();

    /// See [Routing#isSecondRoot].
    ///
    /// @param orphanNanos for how long this node has had no link to an older member
    /// @param older the members that have joined before this node
    boolean isSecondRoot(long orphanNanos, List<Member> older);
}
