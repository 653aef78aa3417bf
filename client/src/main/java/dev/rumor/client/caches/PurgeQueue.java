package dev.rumor.client.caches;

import static dev.rumor.client.internal.ClientAccess.ACCESS;
import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Sends the purges of one cache in batches, and repeats them until the node has stored them. All times are in
/// milliseconds.
@NullMarked
final class PurgeQueue {

    /// A further request begins after this time, so that a slow one does not use up the deadlines of later callers.
    private static final long OVERLAP = 250;

    private static final long MIN_PAUSE = 100;
    private static final long MAX_PAUSE = 1_000;

    /// After failures for this long, callers no longer wait, because they could use up the threads of the application.
    private static final long PATIENCE = 5_000;

    /// The answer of the node must arrive before the deadline of the caller.
    private static final long MARGIN = 500;

    private static final Set<ErrorCode> REFUSALS = Set.of(ErrorCode.DENIED, ErrorCode.INVALID, ErrorCode.NEEDS_UPGRADE);

    private record Caller(CompletableFuture<Handling> result, long deadline) {}

    private record Batch(List<String> keys, List<Caller> callers, long sent) {}

    private final String name;
    private final CacheNode node;
    private final LongSupplier clock;

    /// The stream of the caches notices an outage before the first purge does.
    private final LongSupplier unreachableSince;

    private final Set<String> keys = new LinkedHashSet<>();
    private long characters;
    private final List<Caller> callers = new ArrayList<>();

    /// Whether a thread waits to send the queued keys.
    private boolean hasSender;

    private int openRequests;
    private long newestSent;
    private long pause;
    private long pauseEnd;

    /// Null if the last request had an answer.
    private @Nullable RumorException failure;

    private long failingSince;
    private boolean isClosed;

    PurgeQueue(String name, CacheNode node, LongSupplier clock, LongSupplier unreachableSince) {
        this.name = name;
        this.node = node;
        this.clock = clock;
        this.unreachableSince = unreachableSince;
        this.pauseEnd = clock.getAsLong();
    }

    /// Returns when the node has confirmed the purge.
    void purge(List<String> purged, Duration within) {
        Caller caller = new Caller(new CompletableFuture<>(), clock.getAsLong() + within.toMillis());
        enqueue(purged, List.of(caller));
        try {
            caller.result.get(within.toMillis(), MILLISECONDS).orThrow();
        } catch (ExecutionException e) {
            throw (RumorException) requireNonNull(e.getCause());
        } catch (TimeoutException e) {
            throw ACCESS.timedOut(
                    "the purge of the cache " + name + " was not confirmed within " + Quantity.format(within));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the purge of the cache " + name);
        }
    }

    private synchronized void enqueue(List<String> more, List<Caller> waiting) {
        if (isClosed) {
            fail(waiting, RumorException.failed("cannot purge the cache " + name + ": the client was closed"));
            return;
        }
        if (!keys.contains("")) {
            characters +=
                    more.stream().filter(keys::add).mapToLong(String::length).sum();
        }
        if (keys.contains("") || !CachePurges.fits(keys.size(), characters)) {
            keys.clear();
            keys.add("");
        }
        callers.addAll(waiting);
        if (failure != null && (REFUSALS.contains(failure.code()) || clock.getAsLong() - failingSince > PATIENCE)) {
            fail(callers, failure);
            callers.clear();
        }
        if (!hasSender) {
            hasSender = true;
            DaemonThreads.POOL.execute(this::sendNext);
        }
    }

    private static void fail(List<Caller> waiting, RumorException reason) {
        waiting.forEach(each -> each.result.completeExceptionally(reason));
    }

    private void sendNext() {
        Batch batch = awaitTurn();
        if (batch == null) {
            return;
        }
        long longest = batch.callers.stream()
                .mapToLong(each -> each.deadline - batch.sent)
                .reduce(CachePurges.DEFAULT_WITHIN.toMillis(), Math::max);
        try {
            answered(batch, node.purge(name, batch.keys, Duration.ofMillis(longest - MARGIN)));
        } catch (RuntimeException e) {
            failed(batch, e instanceof RumorException known ? known : RumorException.failed("the purge failed: " + e));
        }
    }

    /// Null after [#close].
    private synchronized @Nullable Batch awaitTurn() {
        while (!isClosed) {
            long now = clock.getAsLong();
            long turn = openRequests == 0 ? pauseEnd : Math.max(pauseEnd, newestSent + OVERLAP);
            if (now >= turn) {
                Batch batch = new Batch(List.copyOf(keys), List.copyOf(callers), now);
                keys.clear();
                characters = 0;
                callers.clear();
                hasSender = false;
                openRequests++;
                newestSent = now;
                return batch;
            }
            awaitChange(turn - now);
        }
        return null;
    }

    private synchronized void answered(Batch batch, Handling result) {
        openRequests--;
        failure = null;
        pause = 0;
        batch.callers.forEach(each -> each.result.complete(result));
        notifyAll();
    }

    private synchronized void failed(Batch batch, RumorException reason) {
        openRequests--;
        failingSince = failure == null ? Math.min(batch.sent, unreachableSince.getAsLong()) : failingSince;
        failure = reason;
        pause = Math.min(Math.max(MIN_PAUSE, 2 * pause), MAX_PAUSE);
        pauseEnd = clock.getAsLong() + pause;
        enqueue(batch.keys, batch.callers);
        notifyAll();
    }

    /// Waits until the node has answered for all keys, and logs a possible loss if the time ends first.
    synchronized void flush(long millis, Consumer<String> log) {
        pause = 0;
        pauseEnd = clock.getAsLong();
        long deadline = pauseEnd + millis;
        notifyAll();
        while (!isClosed && (!keys.isEmpty() || openRequests > 0)) {
            long remaining = deadline - clock.getAsLong();
            if (remaining <= 0) {
                log.accept("purges of the cache " + name + " may be lost, so other processes can serve old values until"
                        + " their time to live ends: " + (failure == null ? "no answer yet" : failure.getMessage()));
                return;
            }
            awaitChange(remaining);
        }
    }

    /// Only the threads of the library call this, and no interrupt may make them drop a purge.
    private void awaitChange(long millis) {
        try {
            wait(millis);
        } catch (InterruptedException ignored) {
            // The caller checks its condition again.
        }
    }

    synchronized void close() {
        isClosed = true;
        enqueue(List.of(), callers);
        notifyAll();
    }
}
