package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.keys.history.Authorship;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.Replica;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.wire.records.RecordCodec;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/// Turns changes of keys into records, and passes them to the node. It belongs to the event loop.
@NullMarked
final class KeyWriter {

    /// Writes are refused while the values that the map has not applied need more memory than this. Clients that
    /// [#isBehind] can pause never reach the limit.
    private static final long MAX_UNAPPLIED_MEMORY =
            Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 8);

    private final Replica replica;
    private final RequestHandler requests;
    private final MapWaiters waiters;
    private final Executor loop;
    private final Limits limits;
    private final AtomicLong writeCount = new AtomicLong();

    KeyWriter(Replica replica, RequestHandler requests, MapWaiters waiters, Executor loop, Limits limits) {
        this.replica = replica;
        this.requests = requests;
        this.waiters = waiters;
        this.loop = loop;
        this.limits = limits;
    }

    /// See [KeyValues#writeCount].
    long writeCount() {
        return writeCount.get();
    }

    boolean isBehind() {
        return replica.writeLimits().unfinishedMemory() > MAX_UNAPPLIED_MEMORY / 4
                && !replica.phase().isTooSmall()
                && !replica.isBlockedByStore();
    }

    /// See [KeyValues#write].
    Runnable write(
            List<KeyChange> changes, boolean isRevert, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        if (replica.writeLimits().unfinishedValueMemory() > MAX_UNAPPLIED_MEMORY) {
            callback.failed(new NodeException(
                    ErrorCode.OVERLOADED,
                    "this node is overloaded: the limit is " + MAX_UNAPPLIED_MEMORY + " bytes of unfinished writes"));
            return () -> {};
        }
        long now = replica.clusterMillis();
        for (KeyChange change : changes) {
            long ttl = TimeUnit.MILLISECONDS.convert(change.ttl());
            String problem = change.ttl().isZero() ? "" : replica.findProblemOfLifetime(ttl);
            if (!problem.isEmpty()) {
                callback.failed(new NodeException(ErrorCode.NOT_READY, problem));
                return () -> {};
            }
        }
        List<Draft> drafts = changes.stream()
                .map(change -> KeyMapper.draft(change, isRevert, now))
                .toList();
        return write(drafts, by, wait, callback);
    }

    Runnable write(List<Draft> drafts, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        if (replica.isBlockedByStore()) {
            callback.failed(new NodeException(
                    ErrorCode.NOT_READY, "the disk of this node hangs: it does not finish saving the keys"));
            return () -> {};
        }
        return append(replica.prepare(drafts, by.attributes()), by, wait, callback);
    }

    /// Appends a record of the replica, for which no client waits.
    void append(StateRecord record) {
        append(new Preparation.Ready(record), Callback.of(result -> {}, failure -> {}));
    }

    /// The callback succeeds when the map has applied the record.
    void append(Preparation prepared, Callback<Acknowledgement> callback) {
        append(prepared, Authorship.NONE, Wait.local(), callback);
    }

    /// The event loop passes the records to the node in the order in which they were prepared, and not while the node
    /// handles an event.
    Runnable append(Preparation prepared, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        CompletableFuture<Runnable> cancel = new CompletableFuture<>();
        switch (prepared) {
            case Preparation.Ready(StateRecord record) ->
                loop.execute(() -> cancel.complete(broadcast(record, encode(record, by), wait, callback)));
            case Preparation.ConditionFailed failed -> callback.failed(KeyMapper.failure(failed));
            case Preparation.Rejected rejected -> callback.failed(KeyMapper.failure(rejected));
        }
        return () -> cancel.thenAccept(Runnable::run);
    }

    /// @return a task that stops waiting for other members
    private Runnable broadcast(StateRecord record, Run.Draft draft, Wait wait, Callback<Acknowledgement> callback) {
        Callback<Acknowledgement> stored = Callback.of(
                result -> {
                    countWrites(record);
                    succeedWhenApplied(record, result, callback);
                },
                failure -> {
                    // A record that waits for the disk still counts for the conditions of later writes.
                    if (failure.code() != ErrorCode.OUTCOME_UNKNOWN) {
                        replica.rejected(record);
                    }
                    callback.failed(failure);
                });
        RequestHandler.PendingBroadcast pending = requests.broadcast(draft, wait, stored);
        if (!wait.isLocal() && record.changes().stream().anyMatch(each -> SystemKeys.isOwned(each.key()))) {
            pending.setInternal();
        }
        return () -> {
            if (pending.cancel()) {
                replica.rejected(record);
            }
        };
    }

    private void countWrites(StateRecord record) {
        for (Change change : record.changes()) {
            if (!SystemKeys.contains(change.key())) {
                writeCount.incrementAndGet();
            }
        }
    }

    private void succeedWhenApplied(StateRecord record, Acknowledgement result, Callback<Acknowledgement> callback) {
        // A map that is too small may never apply a record without changes.
        Map<Origin, Long> position = record.changes().isEmpty()
                ? Map.of()
                : Map.of(ApiMapper.origin(result.first()), result.first().number());
        waiters.whenApplied(new MapWaiters.Waiting(
                position, () -> callback.succeeded(result), reason -> callback.succeeded(result)));
    }

    /// The author and the message do not count towards the size limit.
    private Run.Draft encode(StateRecord record, Authorship by) {
        Run.Draft plain = RecordCodec.draft(record, by.label());
        Run.Draft draft =
                new Run.Draft(plain.records(), plain.clusterVersion(), replica.freesSpace(record), plain.isInternal());
        long added = by.encodedBytes();
        return added == 0 ? draft : RecordCodec.allowing(limits.maxValueBytes() + added, draft);
    }
}
