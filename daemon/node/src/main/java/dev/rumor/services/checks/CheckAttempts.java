package dev.rumor.services.checks;

import dev.rumor.api.NodeException;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.text.Quantity;
import dev.rumor.net.CheckExchange;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.net.GrpcCheckExchange;
import dev.rumor.net.HttpCheckExchange;
import dev.rumor.net.TcpCheckExchange;
import dev.rumor.services.registry.TargetPolicy;
import dev.rumor.wire.entries.GrpcHealthCodec;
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

/// Runs a check once. For its target and for each redirect, it resolves the host and applies the [TargetPolicy].
public final class CheckAttempts {

    /// See [InetAddress#getAllByName].
    public interface Names {
        InetAddress[] lookUp(String host) throws UnknownHostException;
    }

    /// Targets that hang must not take all file descriptors of the process.
    private static final int MAX_CONNECTIONS = 512;

    private static final int MAX_LOOKUPS = 8;

    /// Of one attempt with its redirects, as in Consul.
    private static final int MAX_REQUESTS = 10;

    private final TargetPolicy policy;
    private final CheckProbe probe;
    private final Names names;
    private final ScriptChecks scripts = new ScriptChecks();

    /// An attempt gets its thread only with its turn, because a waiting thread needs as much heap as the whole check.
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();

    private int running;

    /// A lookup cannot be interrupted, and would block the carrier of a virtual thread.
    private final ThreadPoolExecutor resolver = platformThreads("rumor-check-lookup", MAX_LOOKUPS);

    public CheckAttempts(TargetPolicy policy, CheckProbe probe, Names names) {
        this.policy = policy;
        this.probe = probe;
        this.names = names;
    }

    static ThreadPoolExecutor platformThreads(String name, int max) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                max,
                max,
                1,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name(name).daemon().factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /// Returns a task that aborts the attempt. The receiver runs on any thread, and perhaps not after an abort.
    public synchronized Runnable start(CheckDefinition check, Consumer<Result> receiver) {
        if (check.kind() == CheckDefinition.Kind.SCRIPT) {
            return startScript(check, receiver);
        }
        FutureTask<Boolean> attempt = new FutureTask<>(() -> receiver.accept(run(check)), true);
        waiting.add(attempt);
        startNext();
        return () -> abort(attempt);
    }

    /// The stored checks can include a script from a start with other settings.
    private Runnable startScript(CheckDefinition check, Consumer<Result> receiver) {
        if (policy.allowsScripts()) {
            return scripts.start(check, receiver);
        }
        receiver.accept(Result.critical(TargetPolicy.SCRIPTS_DISABLED));
        return () -> {};
    }

    /// Blocks until the running scripts are killed.
    public void stopScripts() {
        scripts.close();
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
        long deadline = System.nanoTime() + check.timeout().toNanos();
        try {
            return switch (check.kind()) {
                case HTTP -> followRedirects(check, deadline);
                case GRPC ->
                    connect(
                            check,
                            new GrpcCheckExchange(check, GrpcHealthCodec::request, GrpcHealthCodec::servingStatus),
                            deadline);
                default -> connect(check, new TcpCheckExchange(check), deadline);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Result.critical("the check was stopped");
        } catch (TimeoutException e) {
            return Result.critical("no answer within " + Quantity.format(check.timeout()));
        } catch (RuntimeException e) {
            return Result.critical(String.valueOf(NodeException.of(e).getMessage()));
        }
    }

    private Result followRedirects(CheckDefinition check, long deadline) throws InterruptedException, TimeoutException {
        CheckDefinition request = check;
        for (int k = 0; k < MAX_REQUESTS; k++) {
            HttpCheckExchange exchange = new HttpCheckExchange(request);
            Result result = connect(request, exchange, deadline);
            Optional<CheckDefinition> next = exchange.redirected();
            if (next.isEmpty()) {
                return k == 0 ? result : new Result(result.status(), "after a redirect: " + result.output());
            }
            request = next.get();
        }
        return Result.critical("stopped after " + MAX_REQUESTS + " redirects");
    }

    private Result connect(CheckDefinition check, CheckExchange exchange, long deadline)
            throws InterruptedException, TimeoutException {
        InetSocketAddress target = check.endpoint().orElseThrow();
        List<InetSocketAddress> addresses;
        try {
            addresses = policy.allowed(resolve(target.getHostString(), deadline), target.getPort());
        } catch (ExecutionException | TimeoutException e) {
            return Result.critical("cannot resolve the host name");
        } catch (NodeException refused) {
            return new Result(CheckStatus.CRITICAL, String.valueOf(refused.getMessage()), "", true);
        }
        return probe.run(exchange, addresses, deadline)
                .orElseGet(() -> Result.critical("cannot connect to port " + target.getPort()));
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
