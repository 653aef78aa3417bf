package dev.rumor.tcp.peers;

import dev.rumor.host.DropReason;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Limits the peers that have dialled this node as their seed, which all members of a cluster can do at once. The other
/// places remain for peers that name this member in their handshake: its neighbours in the tree and in the failure
/// detector. A neighbour that has come as a visitor names the member when it has to dial again.
@NullMarked
public final class SeedVisitors {

    public static final int LIMIT = PeerConnections.MAX_PEERS / 2;

    /// A visitor keeps its place for this time, in which it gets the member list and finds its own neighbours.
    static final Duration VISIT = Duration.ofSeconds(10);

    private final int limit;
    private final LongSupplier clock;
    private final Map<PeerConnection, Long> arrivals = new LinkedHashMap<>();

    /// @param clock monotonic nanoseconds
    SeedVisitors(int limit, LongSupplier clock) {
        this.limit = limit;
        this.clock = clock;
    }

    /// Returns false if there is no place. A visitor need not end its visit, so at the limit a new visitor
    /// replaces the quietest of those that have had their time.
    boolean admit(PeerConnection visitor) {
        if (arrivals.size() >= limit && !arrivals.containsKey(visitor)) {
            Optional<PeerConnection> replaced = quietestAfterVisit();
            if (replaced.isEmpty()) {
                return false;
            }
            remove(replaced.get());
            String why = limit + " peers use this node as their seed, and another one has connected";
            replaced.get().limits().close(DropReason.TOO_MANY_PEERS, why);
        }
        arrivals.putIfAbsent(visitor, clock.getAsLong());
        return true;
    }

    private Optional<PeerConnection> quietestAfterVisit() {
        long now = clock.getAsLong();
        return arrivals.entrySet().stream()
                .filter(each -> now - each.getValue() >= VISIT.toNanos())
                .map(Map.Entry::getKey)
                .max(Comparator.comparingLong(each -> each.limits().idleNanos()));
    }

    void remove(PeerConnection connection) {
        arrivals.remove(connection);
    }
}
