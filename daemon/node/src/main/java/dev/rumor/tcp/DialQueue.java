package dev.rumor.tcp;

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

    static final int PLACES = 4;

    // A dial loses its place after these times, but continues. Dead and frozen hosts thus hardly delay other dials.
    static final Duration CONNECT_TIME = Duration.ofMillis(100);
    static final Duration HANDSHAKE_TIME = Duration.ofSeconds(2);

    /// A timer that is later shows that the node has more work than it can do. Each new link adds to this work.
    static final Duration LATE = Duration.ofMillis(250);

    private final PeerDialer.Network network;
    private final SequencedMap<InetSocketAddress, BooleanSupplier> waiting = new LinkedHashMap<>();

    /// The value identifies the timer that frees the place.
    private final Map<InetSocketAddress, Object> places = new HashMap<>();

    private final Set<InetSocketAddress> handshakes = new HashSet<>();
    private boolean wasLastTimerLate;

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
        occupy(address, HANDSHAKE_TIME);
    }

    /// The handshake is complete, or the attempt has failed.
    void finished(InetSocketAddress address) {
        handshakes.remove(address);
        places.remove(address);
        startWaiting();
    }

    private void startWaiting() {
        while (!waiting.isEmpty() && hasFreePlace()) {
            Map.Entry<InetSocketAddress, BooleanSupplier> next = waiting.pollFirstEntry();
            if (next.getValue().getAsBoolean()) {
                occupy(next.getKey(), CONNECT_TIME);
            }
        }
    }

    /// One dial is always allowed, so that the handshakes of others cannot stop this node's own.
    private boolean hasFreePlace() {
        boolean isOverloaded = wasLastTimerLate || network.isOverloaded();
        return isOverloaded ? places.isEmpty() && handshakes.isEmpty() : places.size() < PLACES;
    }

    private void occupy(InetSocketAddress address, Duration time) {
        Object timer = new Object();
        places.put(address, timer);
        long due = network.nanos() + time.toNanos();
        network.schedule(time, () -> {
            wasLastTimerLate = network.nanos() - due > LATE.toNanos();
            places.remove(address, timer);
            startWaiting();
        });
    }
}
