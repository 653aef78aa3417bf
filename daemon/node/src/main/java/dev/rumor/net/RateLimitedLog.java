package dev.rumor.net;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Logs at most one message of each kind per minute, and at most 100 kinds, so that other hosts cannot fill the
/// log: a refused peer reconnects every second, and a port scanner a thousand times per second. The next
/// message of a kind states how many were suppressed.
///
/// Only one thread at a time may use it.
public final class RateLimitedLog {

    static final int MAX_KINDS = 100;

    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final Object OTHER_KINDS = new Object();

    private final Consumer<String> log;
    private final LongSupplier clock;
    private long minuteStart;

    /// Number of suppressed messages for each kind that was logged in this minute.
    private Map<Object, Long> suppressed = new HashMap<>();

    /// The same for the previous minute.
    private Map<Object, Long> suppressedBefore = new HashMap<>();

    /// @param clock monotonic nanoseconds
    public RateLimitedLog(Consumer<String> log, LongSupplier clock) {
        this.log = log;
        this.clock = clock;
        this.minuteStart = clock.getAsLong();
    }

    /// Logs a message. Each text is a separate kind.
    public void log(String message) {
        log(message, message);
    }

    public void log(Object kind, String message) {
        startNextMinute();
        if (suppressed.containsKey(kind)) {
            suppressed.merge(kind, 1L, Long::sum);
        } else if (suppressed.size() < MAX_KINDS) {
            logFirst(kind, message);
        } else if (!suppressed.containsKey(OTHER_KINDS)) {
            logFirst(
                    OTHER_KINDS,
                    "more than " + MAX_KINDS + " different messages in a minute: the others are suppressed");
        }
    }

    private void logFirst(Object kind, String message) {
        long before = suppressedBefore.getOrDefault(kind, 0L);
        log.accept(before == 0 ? message : message + " (" + before + " similar messages were suppressed)");
        suppressed.put(kind, 0L);
    }

    private void startNextMinute() {
        if (clock.getAsLong() - minuteStart >= MINUTE_NANOS) {
            minuteStart = clock.getAsLong();
            suppressedBefore = suppressed;
            suppressed = new HashMap<>();
        }
    }
}
