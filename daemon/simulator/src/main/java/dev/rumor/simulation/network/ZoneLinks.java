package dev.rumor.simulation.network;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Shares the bandwidth between two zones among their connections. Large messages pass one after the other. A single
/// packet uses its part of the bandwidth but does not wait, because one transfer cannot stop other TCP connections.
@NullMarked
final class ZoneLinks {

    private static final int PACKET_BYTES = 1_500;

    private final long bytesPerSecond;

    /// When each link has transferred all messages so far.
    private final Map<Zones.Route, Long> idleAt = new HashMap<>();

    /// @param bytesPerSecond 0 means unlimited
    ZoneLinks(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    boolean isLimited() {
        return bytesPerSecond > 0;
    }

    /// Returns when the last byte of a message has entered the link.
    long transfer(Zones.Route route, int bytes, long now) {
        long nanos = (long) (bytes * 1e9 / bytesPerSecond);
        long end = Math.max(now, idleAt.getOrDefault(route, now)) + nanos;
        idleAt.put(route, end);
        return bytes <= PACKET_BYTES ? now + nanos : end;
    }
}
