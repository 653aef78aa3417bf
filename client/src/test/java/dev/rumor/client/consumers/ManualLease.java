package dev.rumor.client.consumers;

import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/// A lease whose clock only a test advances.
public final class ManualLease {

    private static final long MILLIS = 6_000;

    private final AtomicLong clock = new AtomicLong();
    public final StreamLease lease = new StreamLease(clock::get);

    public void grant() {
        lease.answered(OptionalLong.of(clock.incrementAndGet() + MILLIS));
    }

    public void expire() {
        clock.addAndGet(MILLIS);
    }
}
