package dev.rumor.keys.history;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.wire.Sha256;
import dev.rumor.net.Loops;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.history.HistoryRecorder;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.history.Purges;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.keys.KeyStorage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/// Runs the queries of the history, one at a time. The methods belong to the event loop.
public final class KeyHistory {

    private static final int MAX_QUERIES = 1_024;

    private record Query<T>(String key, boolean isPrefix, Function<HistoryView, T> task, CompletableFuture<T> answer) {}

    private final HistoryRecorder recorder;
    private final KeyStorage storage;
    private final ScheduledExecutorService loop;
    private final Runnable commitNeeded;
    private final Semaphore largeRevert = new Semaphore(1);

    /// Only the first one has started.
    private final ArrayDeque<Query<?>> queries = new ArrayDeque<>();

    private boolean isClosed;

    public KeyHistory(
            HistoryRecorder recorder, KeyStorage storage, ScheduledExecutorService loop, Runnable commitNeeded) {
        this.recorder = recorder;
        this.storage = storage;
        this.loop = loop;
        this.commitNeeded = commitNeeded;
    }

    /// @param task runs on the thread of the store, and again if it has met a damaged row
    public <T> void query(String key, boolean isPrefix, Function<HistoryView, T> task, CompletableFuture<T> answer) {
        if (isClosed) {
            answer.completeExceptionally(NodeException.stopped());
        } else if (queries.size() >= MAX_QUERIES) {
            answer.completeExceptionally(new NodeException(
                    ErrorCode.OVERLOADED, "the limit of " + MAX_QUERIES + " requests for the history is reached"));
        } else {
            queries.add(new Query<>(key, isPrefix, task, answer));
            if (queries.size() == 1) {
                start(queries.element());
            }
        }
    }

    private <T> void start(Query<T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        query.answer().whenComplete((value, failure) -> result.cancel(false));
        result.whenComplete((value, failure) -> {
            if (failure == null) {
                query.answer().complete(value);
            } else {
                query.answer()
                        .completeExceptionally(
                                failure instanceof StoreException
                                        ? new NodeException(
                                                ErrorCode.NOT_READY, "cannot read the history: " + failure.getMessage())
                                        : failure);
            }
        });
        storage.query(
                recorder.select(query.key(), query.isPrefix()),
                query.key(),
                query.isPrefix(),
                query.task(),
                result,
                needsCommit -> Loops.post(loop, () -> startNext(needsCommit)));
    }

    private void startNext(boolean needsCommit) {
        if (needsCommit) {
            commitNeeded.run();
        }
        queries.poll();
        if (!queries.isEmpty()) {
            start(queries.element());
        }
    }

    /// Any thread can call this method.
    public Purges purges() {
        return recorder.purges();
    }

    public static Draft purge(String key, StateMap map, boolean deletesBroadcasts) {
        return Purges.draft(
                key,
                HexFormat.of().formatHex(Sha256.newDigest().digest(key.getBytes(StandardCharsets.UTF_8))),
                map.find(key),
                deletesBroadcasts);
    }

    /// The permit for a revert of several records, whose values remain in memory. Any thread can use it.
    public Semaphore largeRevert() {
        return largeRevert;
    }

    public void close() {
        isClosed = true;
        queries.forEach(each -> each.answer().completeExceptionally(NodeException.stopped()));
        queries.clear();
    }
}
