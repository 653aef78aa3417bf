package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The paths between the members, as far as the routes need them. In a daemon, the [FailureDetector] finds them.
@NullMarked
public interface Reachability {

    Origin self();

    /// Whether a path leads to this member at the moment.
    boolean isReachable(Origin member);

    /// The number of reachable nodes, including this one.
    int reachable();

    /// The number of links between this member and each one that can pass on its messages. All nodes compute the same.
    Map<Origin, Integer> distancesFrom(Origin member, Predicate<Origin> isAvoided);

    /// Whether a link to this member delivers no data, although it may be open.
    boolean isSilent(Origin member);

    /// Whether most members around this node are too slow.
    boolean isOverloaded();

    /// Changes when [#isReachable] does.
    int version();
}
