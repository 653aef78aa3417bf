package dev.rumor.client.internal;

import dev.rumor.client.RumorException;
import dev.rumor.proto.client.v2.ClientRequest;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The end of a call with a time limit, whatever the node does.
///
/// @param startNanos in the time of [System#nanoTime]
@NullMarked
public record CallDeadline(Duration within, long startNanos) {

    /// The node reports the result of a wait after its time limit, and the call ends within a second.
    private static final Duration GRACE = Duration.ofMillis(900);

    /// The grace covers a shorter delay, so the messages of the node can state the limit that the user has chosen.
    private static final long MIN_DELAY_MILLIS = 100;

    public static CallDeadline after(Duration within) {
        return new CallDeadline(within, System.nanoTime());
    }

    public long remainingNanos() {
        return within.plus(GRACE).toNanos() - (System.nanoTime() - startNanos);
    }

    /// Returns a copy of the future that fails at the deadline. Its functions can run on a timer, and must not block.
    public <T> CompletableFuture<T> limit(CompletableFuture<T> result, Supplier<RumorException> late) {
        if (result.isDone()) {
            return result;
        }
        return result.copy().orTimeout(remainingNanos(), TimeUnit.NANOSECONDS).exceptionally(failure -> {
            throw failure instanceof TimeoutException ? late.get() : (CompletionException) failure;
        });
    }

    /// Takes the time that has passed off the wait in a request, so that the report of the daemon arrives in time.
    public ClientRequest shorten(ClientRequest request) {
        long passed = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        if (passed < MIN_DELAY_MILLIS) {
            return request;
        }
        IntUnaryOperator rest = millis -> (int) Math.max(1, millis - passed);
        ClientRequest.Builder result = request.toBuilder();
        if (request.getBroadcast().hasWait()) {
            var wait = result.getBroadcastBuilder().getWaitBuilder();
            wait.setWithinMs(rest.applyAsInt(wait.getWithinMs()));
        } else if (request.hasBroadcast()) {
            var broadcast = result.getBroadcastBuilder();
            broadcast.setHandledWithinMs(rest.applyAsInt(broadcast.getHandledWithinMs()));
        } else if (request.hasWrite()) {
            var wait = result.getWriteBuilder().getWaitBuilder();
            wait.setWithinMs(rest.applyAsInt(wait.getWithinMs()));
        } else if (request.hasHandling()) {
            var handling = result.getHandlingBuilder();
            handling.setWithinMs(rest.applyAsInt(handling.getWithinMs()));
        } else if (request.hasAwaitJobs()) {
            var jobs = result.getAwaitJobsBuilder();
            jobs.setWithinMs(rest.applyAsInt(jobs.getWithinMs()));
        }
        return result.build();
    }
}
