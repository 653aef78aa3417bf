package dev.rumor.client.consumers;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The clock for leases. The monotonic clock stands still while the host is suspended, and the wall clock can be set
/// back. So this one is the monotonic clock plus the forward jumps of the wall clock.
@NullMarked
public final class ProcessClock {

    public static final ProcessClock SYSTEM =
            new ProcessClock(() -> Math.floorDiv(System.nanoTime(), 1_000_000), System::currentTimeMillis);

    /// A smaller change can come from reading one clock after the other.
    private static final long MIN_JUMP_MILLIS = 50;

    /// @param offset of the wall clock from the monotonic one
    /// @param jumped the sum of the forward jumps
    private record State(long offset, long jumped) {}

    private final LongSupplier monotonic;
    private final LongSupplier wall;
    private final AtomicReference<State> state;
    private volatile long lastMillis;

    ProcessClock(LongSupplier monotonic, LongSupplier wall) {
        this.monotonic = monotonic;
        this.wall = wall;
        this.state = new AtomicReference<>(new State(wall.getAsLong() - monotonic.getAsLong(), 0));
    }

    /// The time of the last check of a lease. It saves a cache a third reading of a clock for each hit.
    public long lastNanos() {
        return lastMillis * 1_000_000;
    }

    long millis() {
        while (true) {
            State known = state.get();
            long now = monotonic.getAsLong();
            long jump = wall.getAsLong() - now - known.offset;
            if (Math.abs(jump) < MIN_JUMP_MILLIS) {
                long millis = now + known.jumped;
                if (millis != lastMillis) {
                    lastMillis = millis; // a write at each read would slow down all other threads
                }
                return millis;
            }
            state.compareAndSet(known, new State(known.offset + jump, known.jumped + Math.max(jump, 0)));
        }
    }
}
