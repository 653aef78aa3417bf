package dev.rumor.node;

import dev.rumor.api.Callbacks;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Flags;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.WatchedValues;
import dev.rumor.client.caches.CacheNode;
import dev.rumor.client.caches.ClientCaches;
import dev.rumor.client.consumers.CallbackConsumer;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.FlagWatch;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.consumers.ValueWatch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Starts and ends the processes of the consumers, caches and named watches of the application that contains the node.
@NullMarked
final class EmbeddedPrograms implements CacheNode {

    private static final Duration START_TIME = Duration.ofSeconds(10);
    private static final int CLOSE_SECONDS = 1;

    final ClientCaches caches = new ClientCaches(this);
    private final EmbeddedSession session;

    /// Closes each process that uses leases.
    private final Map<ClientProcess, Runnable> closers = new ConcurrentHashMap<>();

    EmbeddedPrograms(EmbeddedSession session) {
        this.session = session;
    }

    RecordConsumer consume(ConsumerOptions options) {
        ClientProcess process = ClientProcess.create("", options.isTemporary());
        return new EmbeddedConsumer(session, options, process, () -> end(process));
    }

    RunningConsumer consume(ConsumerOptions options, Consumer<ReceivedRecord> onRecord, Runnable onGap) {
        ClientProcess process = ClientProcess.create("", options.isTemporary()).with(ClientProcess.Lease.SHOWN);
        RunningConsumer consumer = CallbackConsumer.start(
                options,
                _ -> new EmbeddedConsumer(session, options, process, () -> {}),
                () -> end(process),
                onRecord,
                onGap);
        closers.put(process, consumer::close);
        return consumer;
    }

    WatchedValues watch(String prefix, String name, Consumer<Map<String, KeyValue>> onChange) {
        ClientProcess process = ClientProcess.create("", true).with(ClientProcess.Lease.SHOWN);
        WatchedValues watch = ValueWatch.start(
                prefix,
                name,
                _ -> new EmbeddedKeySource(session, prefix, name, List.of(), process),
                () -> end(process),
                onChange,
                START_TIME);
        closers.put(process, watch::close);
        return watch;
    }

    Flags flags(String prefix, String name, Map<String, ?> defaults) {
        FlagWatch flags = new FlagWatch(prefix, name, defaults);
        ClientProcess process = ClientProcess.create("", true).with(ClientProcess.Lease.SHOWN);
        flags.start(_ -> new EmbeddedKeySource(session, prefix, name, flags.keys(), process), () -> end(process));
        closers.put(process, flags::close);
        if (session.isStopped()) {
            flags.close();
        }
        return flags;
    }

    static void renew(EmbeddedSession session, ClientProcess process, StreamLease lease, long timeMillis) {
        session.consumers().renew(process.id(), timeMillis).thenAccept(answer -> lease.answered(answer.untilMillis()));
    }

    @Override
    public Link open(ConsumerOptions options, ClientProcess process) {
        return new EmbeddedConsumer(session, options, process, () -> {});
    }

    @Override
    public Handling purge(String cache, List<String> keys, Duration within) {
        return Rumor.await(Rumor.limit(within, session.consumers().purge(cache, keys, within)));
    }

    /// Does not wait, because the node handles this request before any later one of the application.
    @Override
    public void end(ClientProcess process) {
        closers.remove(process);
        session.consumers().endProcess(process.id());
    }

    /// Call this before the node stops, because waits can succeed without a node that has left. The future never fails.
    CompletableFuture<?> giveUpLeases() {
        return CompletableFuture.allOf(Stream.concat(closers.values().stream(), Stream.of(caches::close))
                        .map(close -> CompletableFuture.runAsync(close, Callbacks::startThread))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> true)
                .completeOnTimeout(false, CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
