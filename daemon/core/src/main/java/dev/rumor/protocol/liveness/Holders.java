package dev.rumor.protocol.liveness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Remembers which peers know of a report, so that it passes each link at most once. A peer has one bit in each
/// [Vertex], like the flags of IS-IS. A missing bit costs only a further copy.
final class Holders {

    private final Clock clock;
    private final Timing timing;
    private final Vertices vertices;
    private final Map<Peer, Long> bits = new LinkedHashMap<>();

    /// 0 when all bits are assigned.
    private long nextBit = 1;

    private long nextReset = Long.MIN_VALUE;

    Holders(Clock clock, Timing timing, Vertices vertices) {
        this.clock = clock;
        this.timing = timing;
        this.vertices = vertices;
    }

    void add(Peer peer, List<Vertex> some) {
        takeNew(peer, some);
    }

    /// Returns those of the vertices whose reports are new to the peer. The caller has to send or offer them.
    List<Vertex> takeNew(Peer peer, List<Vertex> some) {
        long bit = some.isEmpty() ? 0 : bitOf(peer);
        List<Vertex> taken = new ArrayList<>();
        for (Vertex vertex : some) {
            if (vertex.addHolder(bit)) {
                taken.add(vertex);
            }
        }
        return taken;
    }

    void forget(Peer peer) {
        bits.remove(peer);
    }

    private long bitOf(Peer peer) {
        Long known = bits.get(peer);
        if (known != null) {
            return known;
        }
        if (nextBit == 0 && clock.now() >= nextReset) {
            nextReset = clock.now() + timing.timeout();
            vertices.matching(_ -> true).forEach(Vertex::clearHolders);
            bits.clear();
            nextBit = 1;
        }
        long bit = nextBit;
        nextBit <<= 1;
        if (bit != 0) {
            bits.put(peer, bit);
        }
        return bit;
    }
}
