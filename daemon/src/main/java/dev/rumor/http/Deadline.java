package dev.rumor.http;

import io.netty.channel.Channel;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The time limit of a connection. Each request moves it, so moving it to a later time only writes a field. The
/// timer notices this when it expires, and starts again.
///
/// Used on the HTTP event loop only.
@NullMarked
final class Deadline {

    private final Channel channel;
    private final Runnable onExpiry;
    private boolean isSet;
    private long dueNanos;
    private @Nullable Future<?> timer;
    private long timerNanos;

    Deadline(Channel channel, Runnable onExpiry) {
        this.channel = channel;
        this.onExpiry = onExpiry;
    }

    void set(Duration duration) {
        isSet = true;
        dueNanos = System.nanoTime() + duration.toNanos();
        if (timer == null || dueNanos - timerNanos < 0) {
            startTimer();
        }
    }

    void clear() {
        isSet = false;
    }

    /// Call this when the connection has closed, so that the timer does not keep it in memory.
    void stopTimer() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private void startTimer() {
        stopTimer();
        if (channel.isActive()) {
            timerNanos = dueNanos;
            timer = channel.eventLoop().schedule(this::check, dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    private void check() {
        timer = null;
        if (isSet && dueNanos - System.nanoTime() <= 0) {
            onExpiry.run();
        } else if (isSet) {
            startTimer();
        }
    }
}
