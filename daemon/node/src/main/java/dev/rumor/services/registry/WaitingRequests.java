package dev.rumor.services.registry;

import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.client.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Limits the memory of the requests that wait for the disk. Any thread can use it.
public final class WaitingRequests {

    private final String subject;
    private final AtomicLong bytes = new AtomicLong();

    /// @param subject names the requests in the error
    public WaitingRequests(String subject) {
        this.subject = subject;
    }

    /// Starts the request on the calling thread, unless its memory exceeds the limit.
    public <T> CompletableFuture<T> admit(long memory, Supplier<CompletableFuture<T>> request) {
        if (bytes.addAndGet(memory) > ServiceMemory.MAX_WAITING) {
            bytes.addAndGet(-memory);
            return CompletableFuture.failedFuture(new NodeException(
                    ErrorCode.OVERLOADED,
                    "too many " + subject + " are waiting: the limit is " + ServiceMemory.MAX_WAITING
                            + " bytes; try again"));
        }
        // A caller that cancels the stage itself would prevent the release.
        return request.get().whenComplete((_, _) -> bytes.addAndGet(-memory)).copy();
    }
}
