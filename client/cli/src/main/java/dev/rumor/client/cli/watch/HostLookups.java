package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import java.net.InetAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Asks the resolver of this host for many names, within a time limit.
@NullMarked
public final class HostLookups {

    private static final int THREADS = 32;

    /// Lets the resolver give up its first server, which takes five seconds, and ask the second one.
    private static final int LIMIT_SECONDS = 8;

    private HostLookups() {}

    public static Set<String> unresolved(Set<String> names) {
        Set<String> unresolved = ConcurrentHashMap.newKeySet();
        unresolved.addAll(names);
        // A lookup cannot be interrupted.
        ExecutorService threads = Executors.newFixedThreadPool(THREADS, DaemonThreads.named("rumor-lookup"));
        try {
            names.forEach(name -> threads.submit(() -> {
                InetAddress.getByName(name);
                return unresolved.remove(name);
            }));
            threads.shutdown();
            threads.awaitTermination(LIMIT_SECONDS, TimeUnit.SECONDS);
            return Set.copyOf(unresolved);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the resolver");
        } finally {
            threads.shutdownNow();
        }
    }
}
