package dev.rumor.services;

import dev.rumor.api.NodeException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.text.Quantity;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.CheckProbe.Result;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/// Runs an HTTP or TCP check once: resolves its host, applies the [TargetPolicy], and tries the addresses in turn.
final class CheckAttempts {

    /// See [InetAddress#getAllByName].
    interface Names {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /// Targets that hang must not take all file descriptors of the process.
    private static final int MAX_CONNECTIONS = 512;

    private static final int MAX_LOOKUPS = 8;

    private final TargetPolicy policy;
    private final CheckProbe probe;
    private final Names names;

    /// An attempt gets its thread only with its turn, because a waiting thread needs as much heap as the whole check.
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();

    private int running;

    /// A lookup cannot be interrupted, and would block the carrier of a virtual thread.
    private final ThreadPoolExecutor resolver = new ThreadPoolExecutor(
            MAX_LOOKUPS,
            MAX_LOOKUPS,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("rumor-check-lookup").daemon().factory());

    CheckAttempts(TargetPolicy policy, CheckProbe probe, Names names) {
        this.policy = policy;
        this.probe = probe;
        this.names = names;
        resolver.allowCoreThreadTimeOut(true);
    }

    /// Returns a task that aborts the attempt. The receiver runs on any thread, and perhaps not after an abort.
    synchronized Runnable start(CheckDefinition check, Consumer<Result> receiver) {
        FutureTask<Boolean> attempt = new FutureTask<>(() -> receiver.accept(run(check)), true);
        waiting.add(attempt);
        startNext();
        return () -> abort(attempt);
    }

    private synchronized void abort(FutureTask<?> attempt) {
        waiting.remove(attempt);
        attempt.cancel(true);
    }

    private void startNext() {
        if (running < MAX_CONNECTIONS && !waiting.isEmpty()) {
            running++;
            Runnable attempt = waiting.removeFirst();
            Thread.ofVirtual().name("rumor-check").start(() -> {
                attempt.run();
                ended();
            });
        }
    }

    private synchronized void ended() {
        running--;
        startNext();
    }

    private Result run(CheckDefinition check) {
        try {
            return connect(check, System.nanoTime() + check.timeout().toNanos());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Result.critical("the check was stopped");
        } catch (ExecutionException | TimeoutException e) {
            return Result.critical("cannot resolve the host name");
        } catch (RuntimeException e) {
            return Result.critical(String.valueOf(NodeException.of(e).getMessage()));
        }
    }

    private Result connect(CheckDefinition check, long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        InetSocketAddress target = check.endpoint().orElseThrow();
        for (InetSocketAddress address : policy.allowed(resolve(target.getHostString(), deadline), target.getPort())) {
            try {
                return probe.run(check, address, deadline - System.nanoTime());
            } catch (TimeoutException e) {
                return Result.critical("no answer within " + Quantity.format(check.timeout()));
            } catch (ExecutionException refused) {
                continue;
            }
        }
        return Result.critical("cannot connect to port " + target.getPort());
    }

    private List<InetAddress> resolve(String host, long deadline)
            throws ExecutionException, InterruptedException, TimeoutException {
        Optional<List<InetAddress>> known = TargetPolicy.withoutResolver(host);
        if (known.isPresent()) {
            return known.get();
        }
        FutureTask<InetAddress[]> lookup = new FutureTask<>(() -> names.lookUp(host));
        resolver.execute(lookup);
        try {
            return List.of(lookup.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
        } finally {
            resolver.remove(lookup);
        }
    }
}
