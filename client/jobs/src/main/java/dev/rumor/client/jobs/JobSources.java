package dev.rumor.client.jobs;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateBuilder;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.SidecarRequests;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Receives the keys and the services of a job on threads of their own, and keeps only their newest state.
@NullMarked
final class JobSources implements AutoCloseable {

    /// @param host of the daemon that has sent the keys
    /// @param isRetry whether the time of a retry has come, or the operator has asked for one
    record State(KeyState keys, Optional<LocalHost> host, SortedMap<String, Instance> instances, boolean isRetry) {}

    private final KeyWatch keyWatch;
    private final List<String> services;
    private final Optional<Pacing> pacing;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final List<ServiceWatch> serviceWatches = new CopyOnWriteArrayList<>();
    private final Map<String, Map<String, Instance>> instances = new HashMap<>();
    private @Nullable KeyState keys;
    private Optional<LocalHost> host = Optional.empty();
    private @Nullable RuntimeException failure;
    private boolean hasChanged;
    private boolean hasNewKeys;
    private boolean mustRetry;

    /// The return to the stable values protects this host, so it does not wait for the pause.
    private boolean hasWithdrawal;

    JobSources(KeyWatch keyWatch, Job job) {
        this.keyWatch = keyWatch;
        services = job.sources().services();
        pacing = job.pacing();
    }

    /// @param cursor of the last keys that an earlier process has applied
    /// @param observer receives each complete state of the keys on another thread, also a repeated one
    void start(NodeOptions node, String cursor, Consumer<KeyState> observer) {
        KeyStateBuilder builder = new KeyStateBuilder(cursor, conflict -> {}, observer.andThen(this::setKeys));
        startThread(() -> builder.follow(keyWatch));
        for (String service : services) {
            // The watch of the keys already logs a lost connection.
            ServiceWatch watch = ServiceWatch.open(service, node.addresses(), node.options(), message -> {});
            serviceWatches.add(watch);
            if (pacing.isPresent()) {
                ListedInstances listed = new ListedInstances(
                        () -> askForRestarting(node, service, pacing.get()), all -> setInstances(service, all));
                startThread(() -> watch.forEachRemaining(listed::update));
                startThread(() -> refreshUntilClosed(listed));
            } else {
                startThread(() -> watch.forEachRemaining(all -> setInstances(service, Instance.healthy(all))));
            }
        }
    }

    /// Without an answer, the job lists only healthy instances, so that a real change still arrives.
    private static List<String> askForRestarting(NodeOptions node, String service, Pacing pacing) {
        try (RumorClient client = node.connect()) {
            return new SidecarRequests(client).restartingInstances(service, pacing);
        } catch (RumorException | ParameterException e) {
            return List.of();
        }
    }

    private void refreshUntilClosed(ListedInstances listed) {
        try {
            while (!closed.await(1, TimeUnit.SECONDS)) {
                listed.refresh();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void startThread(Runnable task) {
        Thread thread = new Thread(task, "rumor-job-source");
        thread.setUncaughtExceptionHandler((any, e) ->
                fail(e instanceof RumorException known ? known : RumorException.failed(StepFailure.describe(e))));
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized void setKeys(KeyState state) {
        hasNewKeys |= keys == null || !state.repeats(keys);
        hasChanged |= hasNewKeys || !host.equals(keyWatch.host());
        hasWithdrawal |= keys != null && state.withdrawals() != keys.withdrawals();
        keys = state;
        host = keyWatch.host();
        notifyAll();
    }

    private synchronized void setInstances(String service, Map<String, Instance> healthy) {
        hasChanged |= !healthy.equals(instances.put(service, healthy));
        notifyAll();
    }

    private synchronized void fail(RuntimeException reason) {
        failure = reason;
        notifyAll();
    }

    synchronized boolean hasChanged() {
        return hasChanged || failure != null;
    }

    synchronized boolean hasNewKeys() {
        return hasNewKeys;
    }

    /// Waits until all sources are known, and then for a change or a retry. Returns false if the limit ends first.
    ///
    /// @param pauseEndNanos changes before this time are combined
    /// @throws RumorException if a node refuses a watch permanently
    synchronized boolean awaitWork(long pauseEndNanos, OptionalLong retryNanos, Duration limit)
            throws InterruptedException {
        long endNanos = System.nanoTime() + limit.toNanos();
        while (failure == null) {
            long now = System.nanoTime();
            long untilRetry = retryNanos.isPresent() ? retryNanos.getAsLong() - now : Long.MAX_VALUE;
            long wait = mustRetry || hasWithdrawal ? 0 : Math.max(pauseEndNanos - now, hasChanged ? 0 : untilRetry);
            if (isComplete() && wait <= 0) {
                return true;
            } else if (endNanos - now <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, isComplete() ? Math.min(wait, endNanos - now) : endNanos - now);
        }
        throw failure;
    }

    private boolean isComplete() {
        return keys != null && instances.size() == services.size();
    }

    /// Waits until all sources are known.
    synchronized State first() throws InterruptedException {
        while (failure == null && !isComplete()) {
            wait();
        }
        return take(OptionalLong.empty());
    }

    /// Waits until this time. Returns false at once if a rollout has withdrawn its values.
    synchronized boolean awaitPause(long nanos) {
        try {
            while (!hasWithdrawal && nanos - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, nanos - System.nanoTime());
            }
            return !hasWithdrawal;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Returns the newest state, after [#awaitWork].
    synchronized State take(OptionalLong retryNanos) {
        if (failure != null) {
            throw failure;
        }
        boolean isRetry = mustRetry || retryNanos.isPresent() && retryNanos.getAsLong() - System.nanoTime() <= 0;
        SortedMap<String, Instance> all = new TreeMap<>();
        instances.values().forEach(all::putAll);
        hasChanged = false;
        hasNewKeys = false;
        hasWithdrawal = false;
        mustRetry = false;
        return new State(Objects.requireNonNull(keys), host, all, isRetry);
    }

    synchronized void retry() {
        mustRetry = true;
        notifyAll();
    }

    void reconnect(ConnectOptions options) {
        keyWatch.reconnect(options);
        serviceWatches.forEach(each -> each.reconnect(options));
    }

    @Override
    public void close() {
        closed.countDown();
        keyWatch.close();
        serviceWatches.forEach(ServiceWatch::close);
    }
}
