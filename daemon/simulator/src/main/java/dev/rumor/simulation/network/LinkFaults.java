package dev.rumor.simulation.network;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The faults of single links and of the network interfaces of single hosts. They add to the current [Partition].
@NullMarked
final class LinkFaults {

    /// The share of lost messages in each direction that has a fault, by [SimulatedNetwork#pair].
    private final Map<Long, Double> losses = new HashMap<>();

    private final BitSet dialOnly = new BitSet();

    void setLoss(Endpoint from, Endpoint to, double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("loss must be 0 to 1, not " + share);
        }
        if (share == 0) {
            losses.remove(SimulatedNetwork.pair(from, to));
        } else {
            losses.put(SimulatedNetwork.pair(from, to), share);
        }
    }

    double loss(Endpoint from, Endpoint to) {
        return losses.isEmpty() ? 0 : losses.getOrDefault(SimulatedNetwork.pair(from, to), 0.0);
    }

    boolean isBroken(Endpoint from, Endpoint to) {
        return loss(from, to) == 1;
    }

    /// Whether a link loses some messages, but not all.
    boolean hasPartialLoss() {
        return !losses.isEmpty() && losses.values().stream().anyMatch(share -> share < 1);
    }

    void endPartialLoss() {
        losses.values().removeIf(share -> share < 1);
    }

    void allowOnlyDialling(Endpoint host) {
        dialOnly.set(host.number());
    }

    boolean acceptsConnections(Endpoint host) {
        return !dialOnly.get(host.number());
    }

    void clear() {
        losses.clear();
        dialOnly.clear();
    }
}
