package dev.rumor.client.caches;

import dev.rumor.client.CacheOptions;
import dev.rumor.client.consumers.ProcessClock;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.wire.Library;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Creates and closes the caches of one client or embedded node.
@NullMarked
public final class ClientCaches {

    static final System.Logger LOG = System.getLogger("dev.rumor.client");

    private static final long CLOSE_MILLIS = 1_000;

    private final @Nullable CacheNode node;
    private final Map<String, ProcessCache<?>> caches = new HashMap<>();
    private final List<PurgeQueue> queues = new ArrayList<>();

    /// By whether their caches serve stale values.
    private final Map<Boolean, CacheStream> streams = new HashMap<>();

    /// Null before the first cache. It leaves the queues open, because the application can purge in its own hook.
    private @Nullable Thread exitHook;

    private boolean isStopped;
    private boolean isClosed;

    /// @param node null without a cluster
    public ClientCaches(@Nullable CacheNode node) {
        this.node = node;
    }

    @SuppressWarnings("unchecked") // the application chooses one type of values for each name
    public synchronized <V extends @Nullable Object> ProcessCache<V> get(String name, CacheOptions options) {
        Objects.requireNonNull(options, "options must not be null");
        ProcessCache<?> cache = caches.computeIfAbsent(name, absent -> create(name, options));
        if (!cache.options.equals(options)) {
            throw new IllegalArgumentException("the cache " + name + " exists with other options: " + cache.options);
        }
        return (ProcessCache<V>) cache;
    }

    private ProcessCache<?> create(String name, CacheOptions options) {
        String topic = CachePurges.topic(name);
        Library.checkCaffeine();
        boolean checksLease = node != null && !options.servesStale();
        ProcessCache<?> cache = new ProcessCache<>(
                options, purger(name, options), checksLease ? ProcessClock.SYSTEM::lastNanos : System::nanoTime);
        if (isStopped) {
            cache.close();
        } else if (node == null) {
            cache.beginWithoutLease();
        } else {
            addExitHook();
            stream(node, options).add(topic, cache);
        }
        return cache;
    }

    private CacheStream stream(CacheNode source, CacheOptions options) {
        return streams.computeIfAbsent(options.servesStale(), isStale -> new CacheStream(source, isStale));
    }

    static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private Consumer<List<String>> purger(String name, CacheOptions options) {
        if (node == null) {
            return keys -> {};
        }
        PurgeQueue queue = new PurgeQueue(name, node, ClientCaches::millis, stream(node, options)::unreachableSince);
        queues.add(queue);
        if (isClosed) {
            queue.close();
        }
        return keys -> queue.purge(keys, options.within());
    }

    private void addExitHook() {
        if (exitHook == null) {
            // The hook of the logging library can have run already.
            exitHook = new Thread(() -> stop(text -> System.err.println("rumor: " + text)), "rumor-exit");
            try {
                Runtime.getRuntime().addShutdownHook(exitHook);
            } catch (IllegalStateException isExiting) {
                // The lease expires by itself.
            }
        }
    }

    /// Gives up the leases, and tries to store the queued purges. All later reads bypass the caches.
    private void stop(Consumer<String> log) {
        List<CompletableFuture<?>> steps = new ArrayList<>();
        synchronized (this) {
            isStopped = true;
            caches.values().forEach(ProcessCache::close);
            streams.values()
                    .forEach(each -> steps.add(each.close()
                            .handle((done, failure) -> true)
                            .completeOnTimeout(false, CLOSE_MILLIS, TimeUnit.MILLISECONDS)));
            queues.forEach(each ->
                    steps.add(CompletableFuture.runAsync(() -> each.flush(CLOSE_MILLIS, log), DaemonThreads.POOL)));
        }
        steps.forEach(CompletableFuture::join);
    }

    /// Takes at most a second.
    public void close() {
        stop(text -> LOG.log(Level.WARNING, text));
        synchronized (this) {
            isClosed = true;
            queues.forEach(PurgeQueue::close);
            try {
                Optional.ofNullable(exitHook).ifPresent(Runtime.getRuntime()::removeShutdownHook);
            } catch (IllegalStateException isExiting) {
                // The hook has started.
            }
        }
    }
}
