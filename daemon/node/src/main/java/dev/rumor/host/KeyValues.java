package dev.rumor.host;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.Change;
import dev.rumor.state.Draft;
import dev.rumor.state.InvalidStateException;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Limits;
import dev.rumor.state.LoggedRecord;
import dev.rumor.state.Preparation;
import dev.rumor.state.Replica;
import dev.rumor.state.Snapshot;
import dev.rumor.state.StateEvent;
import dev.rumor.state.StateMap;
import dev.rumor.state.StateRecord;
import dev.rumor.state.StateRecordId;
import dev.rumor.state.SystemKeys;
import dev.rumor.state.WriteVersion;
import dev.rumor.storage.Store;
import dev.rumor.wire.CursorCodec;
import dev.rumor.wire.MalformedException;
import dev.rumor.wire.RecordCodec;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// The keys and values of a node, for clients and for the application.
///
/// [#map] can be read on any thread. Everything else runs on the node's event loop.
public final class KeyValues {

    /// @param hideAfter how long a node must be unreachable until its values with `--while-up` are hidden
    public record Options(Limits limits, Duration hideAfter) {

        public static final Options DEFAULT =
                new Options(new Limits(1_000_000, 512 << 20, 1 << 20), Duration.ofSeconds(30));
    }

    /// What this class needs from its node.
    public interface Node {

        void handle(Event event);

        void send(long link, Message message);

        void warn(String text);

        /// Whether the names of members are authenticated.
        boolean isSecure();

        void dropped(DropReason reason, String text);

        Status status();

        /// Monotonic nanoseconds.
        long nanos();
    }

    /// Receives the result of a write.
    public interface WriteCallback extends Callback<Acknowledgement> {

        /// A key does not have the expected value, so nothing was written.
        ///
        /// @param current the id of the current value; empty if the key does not exist; null if another client
        ///     writes the key at the moment
        void conditionFailed(String key, String current);
    }

    /// A record that the node has not got yet.
    ///
    /// @param cancel completes with a task that stops waiting for other members
    private record Write(
            StateRecord record, Wait waitFor, Callback<Acknowledgement> callback, CompletableFuture<Runnable> cancel) {}

    /// An action for the time when the map contains these records.
    private record Waiting(Map<Origin, Long> records, Runnable action) {}

    private static final int MAX_READ_BYTES = 256 << 10;
    private static final int MAX_CURSOR_WAIT_SECONDS = 5;

    private final Store store;
    private final ReadableLogs logs;
    private final RequestHandler requests;
    private final ScheduledExecutorService loop;
    private final Node node;
    private final CursorCodec cursorCodec;
    private final Replica replica;
    private final StateSaver saver;
    private final Future<?> saveChecks;

    /// In the order of their timestamps.
    private final ArrayDeque<Write> unwritten = new ArrayDeque<>();

    private final List<Waiting> waiting = new ArrayList<>();

    /// What to do when the map is ready.
    private final List<Runnable> waitingForMap = new ArrayList<>();

    private final Set<KeyWatcher> watchers = new LinkedHashSet<>();
    private boolean isPerforming;
    private long alarm = Long.MAX_VALUE;
    private Future<?> timer;
    private String closeReason = "";

    /// Loads the saved map, so this can take some seconds. Do not call it on the event loop.
    ///
    /// @param store was opened before
    public KeyValues(
            Options options,
            Store store,
            Subscriptions subscriptions,
            RequestHandler requests,
            ScheduledExecutorService loop,
            Node node) {
        this.store = store;
        this.logs = subscriptions.logs();
        this.cursorCodec = subscriptions.cursorCodec();
        this.requests = requests;
        this.loop = loop;
        this.node = node;
        Snapshot saved = store.savedState();
        StateMap map = saved == null ? new StateMap() : new StateMap(saved);
        this.replica = new Replica(new ReplicaHost(), map, options.limits(), options.hideAfter());
        this.saver = new StateSaver(store::saveState, logs, map, node::nanos);
        this.saveChecks = PeriodicChecks.start(loop, saver::saveIfLogIsIncomplete);
    }

    public StateMap map() {
        return replica.map();
    }

    // --- events and effects of the node

    public void eventOccurred(Event event) {
        replica.eventOccurred(event);
        if (event instanceof Event.Started || event instanceof Event.Disconnected) {
            update();
        }
    }

    public void effectPerformed(Effect effect) {
        if (effect instanceof Effect.Deliver deliver && skip(deliver)) {
            return;
        }
        isPerforming = true; // the store can answer a read immediately
        boolean isForReplica = replica.effectPerformed(effect);
        isPerforming = false;
        if (isForReplica) {
            update();
        }
        if (effect instanceof Effect.ReceiveState && closeReason.isEmpty()) {
            saver.saveIfLogIsIncomplete();
        }
    }

    /// Skips a new run that contains only broadcasts, and returns whether it did.
    private boolean skip(Effect.Deliver deliver) {
        Run run = logs.appended(deliver.origin(), deliver.after(), deliver.upTo());
        boolean isSkipped = run != null
                && waiting.isEmpty()
                && RecordCodec.stateRecords(run).isEmpty()
                && replica.skip(deliver);
        if (isSkipped) {
            saver.applied(run, List.of());
        }
        return isSkipped;
    }

    /// Lets the store remove old records, but not those whose changes would be lost at a restart.
    public void trim(Effect.Trim trim) {
        saver.trim(replica.limit(trim), limited -> {
            // Closing the store cancels the save for which this trim has waited.
            if (closeReason.isEmpty()) {
                store.trim(limited.removable(), limited.maxBytes(), limited.maxAgeMillis());
            }
        });
    }

    /// The connection of the replica to this node.
    private final class ReplicaHost implements Replica.Host {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            long available = logs.availableAfter(origin, after);
            if (available > after) {
                replica.recordsMissing(read, available);
            } else {
                store.read(origin, after, upTo, MAX_READ_BYTES, runs -> received(read, after, runs));
            }
        }

        private void received(long read, long after, List<Run> runs) {
            List<List<LoggedRecord>> records =
                    runs.stream().map(RecordCodec::stateRecords).toList();
            long upTo = runs.isEmpty() ? after : runs.getLast().end().number();
            replica.recordsRead(
                    read, upTo, records.stream().flatMap(List::stream).toList());
            for (int k = 0; k < runs.size(); k++) {
                saver.applied(runs.get(k), records.get(k));
            }
            if (!isPerforming) {
                update();
            }
        }

        @Override
        public void append(StateRecord record) {
            KeyValues.this.append(new Write(
                    record,
                    Wait.local(),
                    new Callback<>() {
                        @Override
                        public void succeeded(Acknowledgement result) {}

                        @Override
                        public void failed(String reason) {}
                    },
                    new CompletableFuture<>()));
        }

        @Override
        public void send(long link, byte[] message) {
            node.send(link, new Message.StateSync(message));
        }

        @Override
        public void post(Event event) {
            loop.execute(() -> node.handle(event));
        }

        @Override
        public void changed(List<StateEvent> events) {
            watchers.forEach(watcher -> watcher.changed(events));
        }

        @Override
        public void warn(String text) {
            node.warn(text);
        }

        @Override
        public boolean verifiesCopies() {
            return node.isSecure();
        }

        @Override
        public void copyRefused(String text) {
            node.dropped(DropReason.UNCONFIRMED_KEYS, text);
        }

        @Override
        public void undecodable(String text) {
            node.dropped(DropReason.UNDECODABLE_KEYS, text);
        }

        @Override
        public Status status() {
            return node.status();
        }

        @Override
        public long nanos() {
            return node.nanos();
        }

        @Override
        public long wallMillis() {
            return System.currentTimeMillis();
        }
    }

    /// Continues everything that has waited for the map, and sets the timer.
    private void update() {
        if (!waiting.isEmpty()) {
            for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
                Waiting next = each.next();
                if (containsAll(next.records())) {
                    each.remove();
                    loop.execute(next.action());
                }
            }
        }
        if (!waitingForMap.isEmpty() && replica.isReady()) {
            waitingForMap.forEach(loop::execute);
            waitingForMap.clear();
        }
        long next = replica.alarm();
        if (next < alarm && closeReason.isEmpty()) {
            if (timer != null) {
                timer.cancel(false);
            }
            alarm = next;
            timer = loop.schedule(this::wake, next - node.nanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void wake() {
        alarm = Long.MAX_VALUE;
        replica.wake();
        update();
    }

    private boolean containsAll(Map<Origin, Long> records) {
        return records.entrySet().stream().allMatch(each -> replica.map().applied(each.getKey()) >= each.getValue());
    }

    /// Runs an action when the map contains the values of the cluster.
    ///
    /// @param failed called with a sentence for the user if the node stops before
    public void whenReady(Runnable action, Consumer<String> failed) {
        Runnable next = () -> {
            if (closeReason.isEmpty()) {
                action.run();
            } else {
                failed.accept(closeReason);
            }
        };
        if (replica.isReady() || !closeReason.isEmpty()) {
            next.run();
        } else {
            waitingForMap.add(next);
        }
    }

    // --- writes

    /// Writes keys, and waits until a quorum has stored the record. All changes become visible at the same time.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable write(List<KeyChange> changes, Wait wait, WriteCallback callback) {
        CompletableFuture<Runnable> cancel = new CompletableFuture<>();
        whenReady(
                () -> {
                    switch (prepare(changes)) {
                        case Preparation.Ready(StateRecord record) -> append(new Write(record, wait, callback, cancel));
                        case Preparation.ConditionFailed(String key, String current) ->
                            callback.conditionFailed(key, current);
                        case Preparation.Rejected(String reason) -> callback.failed(reason);
                    }
                },
                callback::failed);
        return () -> cancel.thenAccept(Runnable::run);
    }

    private Preparation prepare(List<KeyChange> changes) {
        long now = System.currentTimeMillis();
        List<Draft> drafts;
        try {
            drafts =
                    changes.stream().map(change -> KeyMapper.draft(change, now)).toList();
        } catch (IllegalArgumentException invalid) {
            return new Preparation.Rejected(invalid.getMessage());
        }
        return replica.prepare(drafts);
    }

    /// Passes the records to the node in the order in which they were prepared, and not while the node handles an
    /// event.
    private void append(Write write) {
        unwritten.add(write);
        loop.execute(() -> {
            Write next = unwritten.remove();
            Run.Draft draft = RecordCodec.draft(next.record());
            RequestHandler.PendingBroadcast pending = requests.broadcast(draft, next.waitFor(), new Callback<>() {
                @Override
                public void succeeded(Acknowledgement result) {
                    Origin origin = ApiMapper.origin(result.first());
                    whenApplied(new Waiting(
                            Map.of(origin, result.first().number()),
                            () -> next.callback().succeeded(result)));
                }

                @Override
                public void failed(String reason) {
                    replica.rejected(next.record());
                    next.callback().failed(reason);
                }
            });
            next.cancel().complete(() -> {
                if (pending.cancel()) {
                    replica.rejected(next.record());
                }
            });
        });
    }

    private void whenApplied(Waiting next) {
        if (containsAll(next.records())) {
            next.action().run();
        } else {
            waiting.add(next);
        }
    }

    // --- reads

    /// Returns the current value of a key when the map contains everything up to a cursor.
    ///
    /// @param cursor a cursor or the id of a record; may be empty
    /// @return a task that stops waiting without calling the callback
    /// @throws MalformedException with a sentence for the user if the cursor is invalid
    public Runnable get(String key, String cursor, Callback<Optional<KeyValue>> callback) throws MalformedException {
        Waiting read = new Waiting(
                cursor.isEmpty() ? Map.of() : position(cursor),
                () -> callback.succeeded(Optional.ofNullable(map().get(key)).map(KeyMapper::value)));
        whenReady(() -> whenApplied(read), callback::failed);
        return () -> waiting.remove(read);
    }

    private Map<Origin, Long> position(String cursor) throws MalformedException {
        try {
            RecordId id = RecordId.parse(cursor);
            return Map.of(ApiMapper.origin(id), id.number());
        } catch (IllegalArgumentException notAnId) {
            return cursorCodec.decode(cursor);
        }
    }

    /// Returns the latest writes of a key whose records still exist, the newest first.
    public void history(String key, Callback<List<KeyValue>> callback) {
        KeyEntry entry = SystemKeys.contains(key) ? null : map().find(key);
        List<StateRecordId> ids = entry == null
                ? List.of()
                : entry.writes().newest().stream().map(WriteVersion::id).toList();
        List<KeyValue> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        int[] remaining = {ids.size()};
        Runnable finish = () -> {
            found.sort(Comparator.comparing(KeyValue::time).reversed());
            if (problems.isEmpty()) {
                callback.succeeded(found);
            } else {
                callback.failed(problems.getFirst());
            }
        };
        if (ids.isEmpty()) {
            finish.run();
        }
        for (StateRecordId id : ids) {
            store.read(id.origin(), id.number() - 1, logs.last(id.origin()), 1, runs -> {
                runs.forEach(run -> addWrite(key, id, run, found, problems));
                if (--remaining[0] == 0) {
                    finish.run();
                }
            });
        }
    }

    private static void addWrite(String key, StateRecordId id, Run run, List<KeyValue> found, List<String> problems) {
        for (LoggedRecord record : RecordCodec.stateRecords(run)) {
            if (record.number() == id.number()) {
                try {
                    for (Change change : record.decode().changes()) {
                        if (change.key().equals(key)) {
                            found.add(KeyMapper.value(id, record.clock(), change));
                        }
                    }
                } catch (InvalidStateException e) {
                    problems.add("this node cannot decode the write " + id + ": " + e.getMessage());
                }
            }
        }
    }

    // --- watchers

    /// Opens a watcher. It returns the current values, and then the changes.
    ///
    /// @param cursor the last cursor that the client has received; empty for all values
    /// @param follows whether to continue with new changes
    /// @throws MalformedException with a sentence for the user if the cursor is invalid
    public KeyWatcher watch(String prefix, String cursor, boolean follows) throws MalformedException {
        Map<Origin, Long> position = cursor.isEmpty() ? null : cursorCodec.decode(cursor);
        KeyWatcher watcher = new KeyWatcher(this, prefix, position, follows);
        if (closeReason.isEmpty()) {
            watchers.add(watcher);
            whenReady(() -> start(watcher, position), reason -> watcher.close());
        }
        return watcher;
    }

    /// The client can come from a node that had more changes than this one, and must not receive them again. The
    /// wait has a limit, because that node may have failed before it sent its last changes.
    private void start(KeyWatcher watcher, Map<Origin, Long> position) {
        if (position == null || containsAll(position)) {
            watcher.start();
            return;
        }
        Waiting start = new Waiting(position, watcher::start);
        waiting.add(start);
        loop.schedule(
                () -> {
                    if (waiting.remove(start)) {
                        watcher.start();
                    }
                },
                MAX_CURSOR_WAIT_SECONDS,
                TimeUnit.SECONDS);
    }

    void remove(KeyWatcher watcher) {
        watchers.remove(watcher);
    }

    ScheduledExecutorService loop() {
        return loop;
    }

    /// Runs a task on the event loop after the current event. If the node has ended, the task is discarded.
    void post(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException ended) {
            return;
        }
    }

    String cursor(Map<Origin, Long> position) {
        return cursorCodec.encode(position);
    }

    /// Fails all requests that wait for the map.
    public void close(String reason) {
        closeReason = reason;
        saveChecks.cancel(false);
        if (timer != null) {
            timer.cancel(false);
        }
        waitingForMap.forEach(Runnable::run);
        waitingForMap.clear();
        waiting.clear();
        List.copyOf(watchers).forEach(KeyWatcher::close);
    }
}
