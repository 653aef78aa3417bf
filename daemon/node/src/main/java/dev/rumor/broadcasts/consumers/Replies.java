package dev.rumor.broadcasts.consumers;

import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/// The recent replies of one consumer. They are only in memory.
final class Replies {

    /// The consumers of a node share this memory.
    static final int BYTES_PER_NODE = 16 << 20;

    /// Each consumer keeps this number, whatever its share is.
    static final int MIN_KEPT = 256;

    private static final Duration TIME = Duration.ofMinutes(10);
    private static final int OVERHEAD_BYTES = 96;

    private record Reply(Origin origin, long first, long last, String text, long millis) {
        int bytes() {
            return OVERHEAD_BYTES + text.length();
        }
    }

    private final LongSupplier clock;
    private final Deque<Reply> replies = new ArrayDeque<>();
    private long bytes;
    private long maxBytes = BYTES_PER_NODE;

    /// A sender of many lines asks for one after the other, so the later replies stay while it asks.
    private long askedMillis;

    Replies(LongSupplier clock) {
        this.clock = clock;
    }

    void add(Origin origin, long first, long last, String text) {
        replies.add(new Reply(origin, first, last, text, clock.getAsLong()));
        bytes += replies.getLast().bytes();
        trim();
    }

    /// Returns an empty string if the record has no reply.
    String find(Origin origin, long number) {
        for (Reply each : replies) {
            if (each.first <= number && number <= each.last && each.origin.equals(origin)) {
                askedMillis = clock.getAsLong();
                return each.text;
            }
        }
        return "";
    }

    /// Call this each second.
    void tick(long share) {
        maxBytes = share;
        trim();
    }

    private void trim() {
        long oldest = clock.getAsLong() - TIME.toMillis();
        while (!replies.isEmpty()
                && (replies.size() > MIN_KEPT && bytes > maxBytes
                        || Math.max(replies.getFirst().millis, askedMillis) <= oldest)) {
            bytes -= replies.remove().bytes();
        }
    }

    void clear() {
        replies.clear();
        bytes = 0;
    }
}
