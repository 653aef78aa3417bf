package dev.rumor.protocol.liveness;

import dev.rumor.protocol.log.Origin;
import java.util.List;

/// The faults of the network that one node knows, for an operator.
///
/// @param brokenLinks sorted. A large cluster tries, and so knows, only a few pairs for each member
/// @param suspected the members that are unreachable, but not absent yet
/// @param flapping the members that were absent several times recently
public record Connectivity(List<BrokenLink> brokenLinks, List<Origin> suspected, List<Origin> flapping) {

    /// Two reachable members that cannot connect to each other. The first one is the lower one.
    public record BrokenLink(Origin one, Origin other) {}
}
