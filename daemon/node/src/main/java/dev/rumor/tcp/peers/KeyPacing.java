package dev.rumor.tcp.peers;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.RecordCodec;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Lets a fast stream of small changes of keys share messages. Each message wakes every peer, which costs more than
/// the change itself. Broadcasts are not paced, because applications may answer each of them.
///
/// Runs on the node's event loop.
@NullMarked
public final class KeyPacing {

    static final long INTERVAL_NANOS = Duration.ofMillis(3).toNanos();

    /// After a quiet time, this number of messages needs no pause.
    static final int BURST = 32;

    /// A larger message is worth its cost, and pauses would limit the throughput.
    private static final int SMALL_BYTES = 16 << 10;

    private final String name;
    private long nextMessage = Long.MIN_VALUE;

    /// @param name of this node; forwarded records have already waited at their origin
    public KeyPacing(String name) {
        this.name = name;
    }

    /// Counts a message, and returns the nanoseconds until the next one of this log may follow.
    public long sent(Effect.SendRuns send, List<Run> runs, long now) {
        if (send.delivery().isReceiptUrgent()
                || !send.origin().name().equals(name)
                || runs.getLast().end().number() < send.upTo().number()
                || !areSmallChanges(runs)) {
            return 0;
        }
        nextMessage = Math.clamp(nextMessage, now - BURST * INTERVAL_NANOS, now) + INTERVAL_NANOS;
        return Math.max(0, nextMessage - now);
    }

    private static boolean areSmallChanges(List<Run> runs) {
        long bytes = 0;
        for (Run run : runs) {
            bytes += run.cost();
            if (bytes > SMALL_BYTES || RecordCodec.countBroadcasts(run) > 0) {
                return false;
            }
        }
        return true;
    }
}
