package dev.rumor.client.caches;

import static java.util.Objects.requireNonNull;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RumorException;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.internal.DaemonThreads;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Receives the purges and holds the lease for some caches, on a thread of its own. No failure is final.
///
/// Caches that enforce the lease have a new process for each connection. They first end the former one, because purges
/// and a stopping daemon wait for its lease. Caches that serve stale values keep one process, which purges must count.
@NullMarked
final class CacheStream {

    /// Caches that are created within this time begin together.
    private static final long JOIN_MILLIS = 50;

    private static final long PAUSE_MILLIS = 500;
    private static final long DENIED_PAUSE_MILLIS = 2_000;

    private final CacheNode node;
    private final String name;
    private final Lease kind;

    /// By topic.
    private final Map<String, ProcessCache<?>> caches = new ConcurrentHashMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);

    /// Completes when the thread has ended; null before its start.
    private @Nullable CompletableFuture<Void> running;

    /// Null unless the thread reads it.
    private CacheNode.@Nullable Link link;

    private int topicsOfLink;

    /// Null if the node counts no process of this stream. Only the thread uses it.
    private @Nullable ClientProcess process;

    private volatile String logged = "";
    private volatile long unreachableSince = Long.MAX_VALUE;

    CacheStream(CacheNode node, boolean servesStale) {
        this.node = node;
        this.name = servesStale ? "caches.stale" : "caches";
        this.kind = servesStale ? Lease.SHOWN : Lease.ENFORCED;
    }

    /// Since this time of [ClientCaches#millis], no attempt has reached the node.
    long unreachableSince() {
        return unreachableSince;
    }

    void add(String topic, ProcessCache<?> cache) {
        caches.put(topic, cache);
        CompletableFuture.delayedExecutor(JOIN_MILLIS, TimeUnit.MILLISECONDS, DaemonThreads.POOL)
                .execute(this::update);
    }

    /// Starts the thread, or ends a link that is no longer wanted.
    private synchronized CompletableFuture<Void> update() {
        if (running == null) {
            running = CompletableFuture.runAsync(this::run, task -> DaemonThreads.start("rumor-caches", task));
        } else if (link != null && !isWanted()) {
            DaemonThreads.POOL.execute(link::close);
        }
        return running;
    }

    private synchronized boolean isWanted() {
        return !isClosed() && topicsOfLink == caches.size();
    }

    private void run() {
        boolean isEnforced = kind == Lease.ENFORCED;
        while (!isClosed()) {
            long pause = isEnforced && process != null ? 0 : attempt(this::read);
            pause = Math.max(pause, isEnforced ? attempt(this::endProcess) : 0);
            try {
                closed.await(pause, TimeUnit.MILLISECONDS);
            } catch (InterruptedException ignored) {
                // Only `close` ends this thread.
            }
        }
        attempt(this::endProcess);
    }

    /// Returns the pause before the next attempt.
    private long attempt(Runnable step) {
        try {
            step.run();
            return 0;
        } catch (RuntimeException failure) {
            String reason = String.valueOf(failure.getMessage());
            // A program that only purges needs no right to read.
            if (!reason.equals(logged)
                    && !isClosed()
                    && caches.values().stream().anyMatch(ProcessCache::wasRead)) {
                logged = reason;
                ClientCaches.LOG.log(
                        Level.WARNING, "the consumer " + name + " has no lease: " + reason + "; trying again");
            }
            ErrorCode code = failure instanceof RumorException known ? known.code() : null;
            unreachableSince =
                    code == ErrorCode.UNREACHABLE ? Math.min(unreachableSince, ClientCaches.millis()) : Long.MAX_VALUE;
            return code == ErrorCode.DENIED ? DENIED_PAUSE_MILLIS : PAUSE_MILLIS;
        }
    }

    private void read() {
        List<String> topics = List.copyOf(caches.keySet());
        TopicPatterns patterns =
                new TopicPatterns(topics.size() > TopicPatterns.MAX_PATTERNS ? List.of("cache.*") : topics);
        process = process == null ? ClientProcess.create("", true).with(kind) : process;
        CacheNode.Link opened = node.open(ConsumerOptions.of(name, patterns).temporary(), process);
        unreachableSince = Long.MAX_VALUE;
        try {
            if (adopt(opened, topics.size())) {
                StreamLease lease = opened.lease();
                lease.whenBeginning(() -> {
                    topics.forEach(each -> requireNonNull(caches.get(each)).leaseBegins(lease::isValid));
                    logged = "";
                });
                opened.forEach(this::apply);
            }
        } catch (RumorException lost) {
            if (isWanted()) {
                throw lost;
            }
        } finally {
            adopt(null, 0);
            opened.close();
        }
    }

    private synchronized boolean adopt(CacheNode.@Nullable Link opened, int topics) {
        link = opened;
        topicsOfLink = topics;
        return isWanted();
    }

    private void apply(ReadEvent event) {
        if (event instanceof ReadEvent.Received received) {
            Optional.ofNullable(caches.get(received.record().topic()))
                    .ifPresent(cache -> cache.forget(received.record().text().orElse("")));
        } else {
            caches.values().forEach(each -> each.forget(""));
        }
    }

    private void endProcess() {
        if (process != null) {
            node.end(process);
            process = null;
        }
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    /// Call this when the caches are closed. The result completes when the lease is given up, or if that has failed.
    CompletableFuture<Void> close() {
        closed.countDown();
        return update();
    }
}
