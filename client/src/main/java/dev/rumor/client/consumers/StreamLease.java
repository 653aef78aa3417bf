package dev.rumor.client.consumers;

import dev.rumor.client.internal.DaemonThreads;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// The lease of one stream of records or keys. While it is valid, no wait can have succeeded without this process.
/// Any thread can use it.
@NullMarked
public final class StreamLease {

    private static final int RENEWAL_SECONDS = 2;

    private final LongSupplier clock;
    private final CountDownLatch answered = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long untilMillis = Long.MIN_VALUE;
    private Runnable onBeginning = () -> {};

    public StreamLease() {
        this(ProcessClock.SYSTEM::millis);
    }

    StreamLease(LongSupplier clock) {
        this.clock = clock;
    }

    /// Asks for the lease now, and again until [#end]. It has its own thread, so the application cannot delay it.
    ///
    /// @param request sends the present time to the node, and may block
    public void keepRenewing(LongConsumer request) {
        DaemonThreads.start("rumor-lease", () -> {
            for (int pause = 0; !await(ended, pause); pause = RENEWAL_SECONDS) {
                request.accept(clock.getAsLong());
            }
        });
    }

    /// @param until empty after a refusal, which leaves an earlier lease valid
    public synchronized void answered(OptionalLong until) {
        long now = clock.getAsLong();
        if (ended.getCount() > 0 && until.orElse(now) > Math.max(now, untilMillis)) {
            if (now >= untilMillis) {
                onBeginning.run();
            }
            untilMillis = until.getAsLong();
        }
        answered.countDown();
    }

    /// The listener runs before the lease becomes valid, at first and after each lapse, and at once if it is valid now.
    public synchronized void whenBeginning(Runnable listener) {
        onBeginning = listener;
        if (isValid()) {
            listener.run();
        }
    }

    public boolean isValid() {
        return ended.getCount() > 0 && clock.getAsLong() < untilMillis;
    }

    /// Waits for at most a second, because a program also starts without a lease.
    void awaitAnswer() {
        await(answered, 1);
    }

    /// The stream has ended. Later answers have no effect.
    public synchronized void end() {
        ended.countDown();
        answered.countDown();
    }

    /// Returns true after an interrupt too.
    private static boolean await(CountDownLatch latch, int seconds) {
        try {
            return latch.await(seconds, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }
}
