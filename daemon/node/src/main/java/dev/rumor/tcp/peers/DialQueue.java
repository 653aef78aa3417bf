package dev.rumor.tcp.peers;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/// Lets a node dial only a few addresses at a time. Handshakes that share the CPU all end late, and under load they
/// all reach their timeout. Waiting costs nothing, and the peer often connects in the meantime.
///
/// Runs on the node's event loop.
@NullMarked
final class DialQueue {

    /// With fewer places, a small cluster needs longer to connect all pairs, and the detours in the meantime cost more.
    static final int PLACES = 8;

    // A dial loses its place after these times, but continues. Dead and frozen hosts thus hardly delay other dials.
    // A delay in this process must not count: each further dial would increase it.
    static final Duration CONNECT_TIME = Duration.ofMillis(100);
    static final Duration HANDSHAKE_TIME = Duration.ofSeconds(2);

    /// After this time, a handshake no longer holds back the single dial of an overloaded process either.
    static final Duration SLOW_HANDSHAKE_TIME = Duration.ofSeconds(5);

    private final PeerDialer.Network network;
    private final SequencedMap<InetSocketAddress, BooleanSupplier> waiting = new LinkedHashMap<>();

    /// The value identifies the timer that frees the place.
    private final Map<InetSocketAddress, Object> places = new HashMap<>();

    private final Map<InetSocketAddress, Object> recentHandshakes = new HashMap<>();
    private final Set<InetSocketAddress> handshakes = new HashSet<>();

    DialQueue(PeerDialer.Network network) {
        this.network = network;
    }

    /// @param dial begins to connect, or returns false if the connection is no longer needed
    void add(InetSocketAddress address, BooleanSupplier dial) {
        waiting.put(address, dial);
        startWaiting();
    }

    /// The TCP connection exists, and the handshake begins.
    void established(InetSocketAddress address) {
        handshakes.add(address);
        occupy(recentHandshakes, address, SLOW_HANDSHAKE_TIME);
        occupy(places, address, HANDSHAKE_TIME);
    }

    /// The handshake is complete, or the attempt has failed.
    void finished(InetSocketAddress address) {
        handshakes.remove(address);
        recentHandshakes.remove(address);
        places.remove(address);
        startWaiting();
    }

    boolean hasHandshakes() {
        return !handshakes.isEmpty();
    }

    private void startWaiting() {
        while (!waiting.isEmpty() && hasFreePlace()) {
            Map.Entry<InetSocketAddress, BooleanSupplier> next = waiting.pollFirstEntry();
            if (next.getValue().getAsBoolean()) {
                occupy(places, next.getKey(), CONNECT_TIME);
            }
        }
    }

    /// One dial is always allowed, so that the handshakes of others cannot stop this node's own.
    private boolean hasFreePlace() {
        return network.isOverloaded() ? places.isEmpty() && recentHandshakes.isEmpty() : places.size() < PLACES;
    }

    private void occupy(Map<InetSocketAddress, Object> timers, InetSocketAddress address, Duration time) {
        Object timer = new Object();
        timers.put(address, timer);
        network.scheduleBehindDials(time, () -> {
            if (timers.remove(address, timer)) {
                startWaiting();
            }
        });
    }
}
