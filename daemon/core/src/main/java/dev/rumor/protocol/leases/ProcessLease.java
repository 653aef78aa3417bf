package dev.rumor.protocol.leases;

/// The lease of one process, as its daemon counts it. It ends only by expiry or by the word of the process, because a
/// process can miss the end of its connection.
public final class ProcessLease {

    /// The clock of the process can be a little slower.
    private static final long NANOS = (Leases.LEASE_MILLIS + 100) * 1_000_000;

    private long heldUntil;
    private long currentUntil;

    /// @param mayBeHeld whether an earlier daemon can have granted a lease
    public ProcessLease(long now, boolean mayBeHeld) {
        currentUntil = now + NANOS;
        heldUntil = mayBeHeld ? currentUntil : now;
    }

    /// The process has confirmed all that the node had at this time, at which its request arrived.
    public void renew(long askedNanos, boolean isGranted) {
        currentUntil = Math.max(currentUntil, askedNanos + NANOS);
        heldUntil = isGranted ? Math.max(heldUntil, askedNanos + NANOS) : heldUntil;
    }

    /// The process has said that it no longer trusts its data.
    public void release(long now) {
        heldUntil = currentUntil = now;
    }

    public boolean isHeld(long now) {
        return now < heldUntil;
    }

    /// Whether the process would have no lease even if the node could always grant one. This ends a cache.
    public boolean hasLapsed(long now) {
        return now >= currentUntil;
    }
}
