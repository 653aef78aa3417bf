package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.host.DropReason;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.keys.history.ChangeLines;
import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.net.Loops;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.Replica;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.apply.ReplicaInputs;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.storage.keys.KeyStorage;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Passes events to the replica, performs its effects, and keeps its timer. It belongs to the event loop.
@NullMarked
final class ReplicaHost implements ReplicaInputs {

    /// The calls never occur while the replica handles an event.
    interface Listener {
        void changed(List<StateEvent> events);

        void cleared();

        void append(StateRecord record);

        /// The map can have advanced without changing a value.
        void woken();

        /// Follows the effects of one or more events.
        void handled();
    }

    private static final int MAX_READ_BYTES = 256 << 10;

    private final KeyValues.Options options;
    private final Store store;
    private final ReadableLogs logs;
    private final KeyStorage storage;
    private final ScheduledExecutorService loop;
    private final KeyValues.Node node;
    private final Listener listener;
    private final ChangeLines lines = new ChangeLines();
    private final Replica replica;

    /// The store can answer a read at once. That event waits for the other effects of the current one.
    private final ArrayDeque<ReplicaEvent> events = new ArrayDeque<>();

    /// The requests for the result of the next commit.
    private List<CompletableFuture<Commit.Result>> commitRequests = new ArrayList<>();

    private List<KeyEntry> unloadedEntries = List.of();
    private boolean isHandling;
    private boolean isClosed;
    private @Nullable Event preceding;
    private long alarm = Long.MAX_VALUE;
    private Future<?> timer = new CompletableFuture<>();

    /// Loads the keys, so this can take some seconds. Do not call it on the event loop.
    ReplicaHost(
            KeyValues.Options options,
            Event.Started started,
            Store store,
            ReadableLogs logs,
            ScheduledExecutorService loop,
            KeyValues.Node node,
            Listener listener)
            throws IOException {
        this.options = options;
        this.store = store;
        this.logs = logs;
        this.loop = loop;
        this.node = node;
        this.listener = listener;
        HistoryOptions history = options.history();
        ReplicaOptions settings = new ReplicaOptions(
                options.limits(),
                options.hideAfter(),
                options.mustJoin(),
                options.isTransient(),
                node.isSecure(),
                ReadableLogs.KEPT_REMOVALS,
                history.directory().isPresent(),
                history.limits(),
                history.logsChanges());
        this.storage =
                new KeyStorage(history.directory(), settings.history(), options.mustJoin(), store, history.log());
        this.replica =
                new Replica(settings, this, node.rollouts(), storage.load(options.limits()::maxOwnMemory, started));
        if (replica.phase().isUnloaded() && started.origin().isPresent()) {
            unloadedEntries = storage.loadPart(
                    SystemKeys.ownedBy(started.origin().get().name(), ""),
                    options.limits().maxMemory() / 2 + options.limits().spare());
        }
        lines.start(started);
    }

    /// The entries that this member owns, if its saved map is too large. It needs them to run its checks.
    List<KeyEntry> takeUnloadedEntries() {
        List<KeyEntry> taken = unloadedEntries;
        unloadedEntries = List.of();
        return taken;
    }

    Replica replica() {
        return replica;
    }

    KeyStorage storage() {
        return storage;
    }

    // --- events

    /// Returns an event that the node must handle before this one, or null.
    @Nullable
    Event occurred(Event event) {

        if (ReplicaEvent.concerns(event)) {
            handle(new ReplicaEvent.Occurred(event), event instanceof Event.Stored);
        }
        Event taken = preceding;
        preceding = null;
        return taken;
    }

    /// @param isAwaited whether a request waits until the map has applied a record
    void performed(Effect effect, boolean isAwaited) {
        if (effect instanceof Effect.Deliver deliver && !isAwaited && hasOnlyBroadcasts(deliver)) {
            handle(new ReplicaEvent.BroadcastsDelivered(deliver), true);
        } else if (ReplicaEvent.concerns(effect)) {
            handle(new ReplicaEvent.Performed(effect));
        }
    }

    private boolean hasOnlyBroadcasts(Effect.Deliver deliver) {
        Run run = logs.appended(deliver.origin(), deliver.after(), deliver.upTo());
        return run != null && RecordCodec.countBroadcasts(run) == run.count();
    }

    /// Completes when a commit of the current state has ended.
    CompletableFuture<Commit.Result> commit() {
        CompletableFuture<Commit.Result> result = new CompletableFuture<>();
        if (isClosed) {
            result.completeExceptionally(NodeException.stopped());
        }
        commitRequests.add(result);
        handle(ReplicaEvent.Signal.COMMIT_NEEDED);
        return result;
    }

    void handle(ReplicaEvent event) {
        handle(event, false);
    }

    /// @param isRoutine whether the event has changed nothing for clients if it has no effects
    private void handle(ReplicaEvent event, boolean isRoutine) {
        if (isClosed || events.add(event) && isHandling) {
            return;
        }
        boolean hasChanged = !isRoutine;
        isHandling = true;
        try {
            while (!events.isEmpty()) {
                List<ReplicaEffect> effects = replica.handle(events.remove());
                hasChanged |= !effects.isEmpty();
                effects.forEach(this::perform);
            }
        } finally {
            isHandling = false;
        }
        if (hasChanged) {
            listener.handled();
            setTimer();
        }
    }

    void setTimer() {
        long next = replica.alarm();
        if (next < alarm && !isClosed) {
            timer.cancel(false);
            alarm = next;
            timer = loop.schedule(this::wake, next - node.nanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void wake() {
        alarm = Long.MAX_VALUE;
        handle(ReplicaEvent.Signal.ALARM);
        listener.woken();
    }

    /// @param isIntact false after an internal error, which can have left the map between two states
    void close(String reason, boolean isIntact) {
        if (isIntact && !isClosed) {
            replica.handle(ReplicaEvent.Signal.STOP).stream()
                    .filter(ReplicaEffect.Save.class::isInstance)
                    .forEach(this::perform);
        }
        isClosed = true;
        timer.cancel(false);
        commitRequests.forEach(each -> each.complete(Commit.Result.failed(reason)));
    }

    // --- effects

    private void perform(ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Read read -> read(read);
            case ReplicaEffect.Append(StateRecord record) -> listener.append(record);
            case ReplicaEffect.Send(long link, byte[] message) -> node.send(link, new Message.StateSync(message));
            case ReplicaEffect.Post(Event event) -> loop.execute(() -> node.handle(event));
            case ReplicaEffect.Precede(Event event) -> preceding = event;
            case ReplicaEffect.Changed(List<StateEvent> changes) -> listener.changed(changes);
            case ReplicaEffect.Cleared() -> listener.cleared();
            // A blocked logger then delays the commits, and these limit the changes.
            case ReplicaEffect.Applied applied ->
                storage.execute(() -> lines.log(applied, options.history().log()));
            case ReplicaEffect.LateWrite late ->
                storage.execute(() -> ChangeLines.log(late, options.history().log()));
            case ReplicaEffect.Save(Commit commit) -> save(commit);
            case ReplicaEffect.Trim(Effect.Trim trim) ->
                store.trim(trim.removable(), trim.maxBytes(), trim.maxAgeMillis());
            case ReplicaEffect.Warn(var kind, String text) -> {
                switch (kind) {
                    case GENERAL -> node.warn(text);
                    case COPY_REFUSED -> node.dropped(DropReason.UNCONFIRMED_KEYS, text);
                    case UNDECODABLE -> node.dropped(DropReason.UNDECODABLE_KEYS, text);
                }
            }
        }
    }

    private void read(ReplicaEffect.Read read) {
        long available = logs.availableAfter(read.origin(), read.after());
        if (available > read.after()) {
            handle(new ReplicaEvent.RecordsMissing(read.read(), available));
            return;
        }
        store.read(read.origin(), read.after(), read.upTo(), MAX_READ_BYTES, runs -> {
            List<LoggedRecord> records = new ArrayList<>();
            runs.forEach(run -> records.addAll(RecordCodec.stateRecords(run)));
            long upTo = runs.isEmpty() ? read.after() : runs.getLast().end().number();
            handle(new ReplicaEvent.RecordsRead(read.read(), upTo, records));
        });
    }

    private void save(Commit commit) {
        List<CompletableFuture<Commit.Result>> requests = commitRequests;
        commitRequests = new ArrayList<>();
        storage.commit(commit, result -> {
            requests.forEach(each -> each.complete(result));
            Loops.post(loop, () -> handle(new ReplicaEvent.Committed(result)));
        });
    }

    // --- inputs

    @Override
    public Status status() {
        return node.status();
    }

    @Override
    public boolean isLogWritable() {
        return node.isLogWritable();
    }

    @Override
    public long nanos() {
        return node.nanos();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }

    @Override
    public long diskCapacity() {
        return options.diskCapacity().getAsLong();
    }
}
