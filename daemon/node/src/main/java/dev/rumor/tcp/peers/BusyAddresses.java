package dev.rumor.tcp.peers;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/// Spares the nodes that take connections, but complete no handshake. Such a node is overloaded or full, or has other
/// credentials. Unlike an attempt at a closed port, each attempt costs it CPU time.
///
/// The pause is random, and grows with the time for which the failures have lasted. The load therefore falls until the
/// node can bear it, however many others dial, and a short overload causes only short pauses.
@NullMarked
final class BusyAddresses {

    static final Duration MAX_PAUSE = Duration.ofSeconds(30);

    /// A pause is at most this part of the time since the first failure.
    private static final int PAUSE_DIVISOR = 4;

    /// If no failure follows a pause within this time, the node has stopped dialling the address.
    private static final long FORGET_NANOS = Duration.ofSeconds(20).toNanos();

    private record Failures(long since, long pauseEnd) {}

    private final Map<InetSocketAddress, Failures> failures = new HashMap<>();
    private final RandomGenerator random;

    BusyAddresses(RandomGenerator random) {
        this.random = random;
    }

    void handshakeFailed(InetSocketAddress address, long now) {
        failures.values().removeIf(each -> now - each.pauseEnd > FORGET_NANOS);
        long since = failures.getOrDefault(address, new Failures(now, now)).since;
        long longest = Math.min((now - since) / PAUSE_DIVISOR, MAX_PAUSE.toNanos());
        failures.put(address, new Failures(since, now + random.nextLong(longest + 1)));
    }

    boolean isPaused(InetSocketAddress address, long now) {
        Failures known = failures.get(address);
        return known != null && now - known.pauseEnd < 0;
    }

    void remove(InetSocketAddress address) {
        failures.remove(address);
    }

    void clear() {
        failures.clear();
    }
}
