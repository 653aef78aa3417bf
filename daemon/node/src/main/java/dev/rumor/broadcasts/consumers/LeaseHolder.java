package dev.rumor.broadcasts.consumers;

import java.util.concurrent.CompletableFuture;

/// The newest stream of a process that asks for leases. Use it on the event loop.
public interface LeaseHolder {

    /// Whether a majority has confirmed its entry, and a restart of the node would not forget the process.
    boolean mayHoldLease();

    /// Completes, on any thread, when the process has confirmed all that the node has now. It is cancelled by the next
    /// call, and by the end of the stream.
    CompletableFuture<Void> catchUp();

    /// See [ProcessState#renew].
    boolean renew(long askedNanos, boolean isGranted);
}
