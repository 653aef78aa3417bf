package dev.rumor.requests;

import dev.rumor.api.Batches;
import dev.rumor.api.Callbacks;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.NewRecord;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.LogReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The session of the application that contains the node. Each write first ends the combined broadcast, so that it
/// keeps its place between earlier and later records.
final class ApplicationSession extends ClientSession implements EmbeddedSession {

    private static final Duration NO_LIMIT = Duration.ofDays(36_500);

    /// Memory that a change of a key uses in addition to its key and value.
    private static final int CHANGE_BYTES = 400;

    static final Principal APPLICATION = new Principal() {
        @Override
        public Rights rights() {
            return Rights.ALL;
        }

        @Override
        public boolean isOnThisHost() {
            return true;
        }

        @Override
        public String address() {
            return "this process";
        }
    };

    private final WriteWindow window;
    private final BroadcastQueue broadcasts;

    ApplicationSession(NodeRequests parts) {
        super(parts, APPLICATION, NO_LIMIT, ReadMode.DEFAULT.named("application"), false);
        this.window = new WriteWindow(parts.node());
        this.broadcasts = new BroadcastQueue(parts.node(), parts.handler(), window);
    }

    @Override
    public Optional<KeyValue> getStored(String key) {
        if (!parts.keys().isOwnWrite(key)) {
            awaitKeys();
        }
        return keys.read(key);
    }

    @Override
    public List<KeyValue> listStored(String prefix) {
        awaitKeys();
        List<KeyValue> values = new ArrayList<>();
        keys.readAll(prefix).forEachRemaining(values::add);
        return Collections.unmodifiableList(values);
    }

    private void awaitKeys() {
        if (!parts.keys().wasReadable()) {
            try {
                ready().join();
            } catch (CompletionException failure) {
                throw NodeException.of(failure);
            }
        }
    }

    @Override
    public CompletableFuture<Written> write(List<KeyChange> changes, WriteNote note, Wait wait) {
        long bytes = 0;
        for (KeyChange change : changes) {
            bytes += CHANGE_BYTES + change.key().length() + (change.value() == null ? 0 : change.value().length);
        }
        List<KeyChange> copies = CopiedValues.of(changes);
        // A large value can occupy twice its size, and the window must fill before the node refuses writes.
        return inWindow(2 * bytes, wait, () -> super.write(copies, note, wait));
    }

    @Override
    public CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait) {
        return inWindow(payload.length, wait, () -> super.broadcast(topic, payload, wait));
    }

    @Override
    public CompletableFuture<Handling> broadcastHandled(String topic, byte[] payload, Duration within) {
        broadcasts.endBatch();
        return super.broadcastHandled(topic, payload, within);
    }

    /// A request that waits for other members takes no room, because it can remain open long after it was stored.
    private <T> CompletableFuture<T> inWindow(long bytes, Wait wait, Supplier<CompletableFuture<T>> request) {
        long cost = wait.isLocal() ? WriteWindow.OVERHEAD_BYTES + bytes : 0;
        window.acquire(cost);
        try {
            broadcasts.endBatch();
            CompletableFuture<T> result = request.get();
            result.whenComplete((value, failure) -> window.release(cost));
            return result;
        } catch (RuntimeException | Error bug) {
            window.release(cost);
            throw bug;
        }
    }

    @Override
    public CompletableFuture<RecordId> broadcastCombined(String topic, byte[] payload) {
        return broadcasts.add(Checks.encode(topic, payload, parts.maxPayload()));
    }

    @Override
    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload, Consumer<RecordId> stored) {
        Answer<Acknowledgement> answer = new Answer<>(parts.node());
        CompletableFuture<RecordId> id = answer.thenApply(acknowledgement -> {
            stored.accept(acknowledgement.first());
            return acknowledgement.first();
        });
        inWindow(
                payload.length,
                Wait.local(),
                () -> answer.run(
                        same -> records.broadcast(List.of(new NewRecord(topic, payload)), Wait.local(), answer)));
        return id;
    }

    @Override
    public CompletableFuture<Batches<RecordBatch>> subscribe(ReadOptions options, boolean needsCursors) {
        Consumer<LogReader> configure = reader -> {
            reader.setInProcess();
            if (!needsCursors) {
                reader.disableCursors();
            }
        };
        return start(answer -> records.subscribe(options, configure, answer));
    }

    @Override
    public Executor callbacks() {
        NodeLoop node = parts.node();
        return task -> {
            if (node.isOnLoop()) {
                Callbacks.of(node.loop()).execute(task);
            } else {
                Callbacks.startThread(task);
            }
        };
    }

    @Override
    public boolean isStopped() {
        return parts.consumers().isClosed();
    }

    @Override
    public CompletableFuture<Void> stop(boolean leaves) {
        broadcasts.endBatch();
        return new ProgramsAtStop(parts)
                .prepareStop(leaves)
                .thenCompose(_ ->
                        leaves ? new FinalDeparture(parts).run() : parts.node().close());
    }
}
