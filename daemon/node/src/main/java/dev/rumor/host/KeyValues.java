package dev.rumor.host;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Wait;
import dev.rumor.history.Authorship;
import dev.rumor.history.HistoryOptions;
import dev.rumor.history.KeyHistory;
import dev.rumor.history.Purges;
import dev.rumor.net.Loops;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.Change;
import dev.rumor.state.ClusterNotes;
import dev.rumor.state.Contact;
import dev.rumor.state.Draft;
import dev.rumor.state.InvalidStateException;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Limits;
import dev.rumor.state.LoggedRecord;
import dev.rumor.state.Preparation;
import dev.rumor.state.Replica;
import dev.rumor.state.RolloutHost;
import dev.rumor.state.Snapshot;
import dev.rumor.state.StateEvent;
import dev.rumor.state.StateMap;
import dev.rumor.state.StateRecord;
import dev.rumor.state.StateRecordId;
import dev.rumor.state.WriteVersion;
import dev.rumor.storage.Store;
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
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// The keys and values of a node, for clients and for the application.
///
/// Any thread can use [#map], [#watchers] and [#isReadable]. Everything else runs on the node's event loop.
public final class KeyValues {

    /// @param hideAfter how long a node must be unreachable until its values with `--while-up` are hidden
    /// @param mustJoin see [Replica.Host#mustJoin]
    /// @param diskCapacity see [Replica.Host#diskCapacity]
    public record Options(
            Limits limits,
            LongSupplier diskCapacity,
            boolean isEphemeral,
            Duration hideAfter,
            boolean mustJoin,
            HistoryOptions history) {

        public static final Options DEFAULT = new Options(
                new Limits(1_000_000, 512 << 20, 1 << 20),
                () -> Limits.UNLIMITED,
                false,
                Duration.ofSeconds(30),
                false,
                HistoryOptions.inMemory());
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

        RolloutAccess.Local rollouts();

        /// Monotonic nanoseconds.
        long nanos();
    }

    /// A record that the node has not got yet.
    ///
    /// @param cancel completes with a task that stops waiting for other members
    private record Write(
            StateRecord record,
            Authorship by,
            Wait waitFor,
            Callback<Acknowledgement> callback,
            CompletableFuture<Runnable> cancel) {}

    /// An action for the time when the map contains these records.
    ///
    /// @param stopped receives the reason if the node stops before
    private record Waiting(Map<Origin, Long> records, Runnable action, Consumer<String> stopped) {}

    private static final int MAX_READ_BYTES = 256 << 10;

    /// Writes are refused while the values that the map has not applied need more memory than this. Clients that
    /// [#isBehind] can pause never reach the limit.
    private static final long MAX_UNAPPLIED_MEMORY =
            Math.max(16 << 20, Runtime.getRuntime().maxMemory() / 8);

    private final Store store;
    private final ReadableLogs logs;
    private final RequestHandler requests;
    private final ScheduledExecutorService loop;
    private final Node node;
    private final Replica replica;
    private final StateSaver saver;
    private final KeyHistory history;
    private final Future<?> saveChecks;

    /// In the order of their timestamps.
    private final ArrayDeque<Write> unwritten = new ArrayDeque<>();

    private final Set<Waiting> waiting = new LinkedHashSet<>();

    /// What to do when the map is ready.
    private final Set<Runnable> waitingForMap = new LinkedHashSet<>();

    /// What to do when the map accepts writes.
    private final Set<Runnable> waitingToWrite = new LinkedHashSet<>();

    private final KeyWatchers watchers;
    private final OwnedEntries owned;
    private final RolloutAccess rollouts;
    private final StartDelay startDelay;
    private final Options options;

    /// Changes of the map that wait for the history, or for a save, see [OldSnapshots].
    private final List<Runnable> waitingForSave = new ArrayList<>();

    /// The tasks that wait for the next save of an [unloaded][Replica#isUnloaded] map.
    private final List<Runnable> afterReload = new ArrayList<>();

    private boolean wasUnloaded;

    /// Empty unless this node is too small.
    private volatile String shortage = "";

    private volatile boolean isReady;
    private volatile boolean wasReady;
    private volatile boolean isWaitingForCluster;
    private volatile long outOfContactSince;

    /// Empty until the node accepts records.
    private volatile String ownName = "";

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
        this.requests = requests;
        this.loop = loop;
        this.node = node;
        this.options = options;
        Snapshot saved = store.savedState(options.limits().maxOwnMemory());
        StateMap map = saved == null ? new StateMap() : new StateMap(saved);
        this.history = new KeyHistory(options.history(), map, options.mustJoin(), loop, this::resumeChanges);
        this.replica = new Replica(new ReplicaHost(), map, options.limits(), options.hideAfter());
        this.watchers = new KeyWatchers(map.snapshot(), subscriptions.cursorCodec());
        subscriptions.setRetiredOrigins(
                map::retiredOrigins,
                () -> replica.isReady() && replica.contact().outOfContactSince() == 0);
        watchers.oldSnapshots().start(replica.memory(), options.limits().maxMemory());
        this.owned = new OwnedEntries(this, replica, node::status, loop);
        this.rollouts = new RolloutAccess(this, replica.rollouts(), node::nanos);
        this.startDelay = new StartDelay(this::mayShowEndedRollout, loop, this::update);
        this.saver = new StateSaver(this::save, logs, map, node::nanos);
        this.saveChecks = PeriodicChecks.start(loop, saver::saveIfLogIsIncomplete);
    }

    public StateMap map() {
        return replica.map();
    }

    public OwnedEntries owned() {
        return owned;
    }

    public KeyHistory history() {
        return history;
    }

    public RolloutAccess rollouts() {
        return rollouts;
    }

    public KeyWatchers watchers() {
        return watchers;
    }

    /// Whether the map contains the values of the cluster, and all changes up to this position. A false result can
    /// be outdated; [#whenReadable] is exact.
    public boolean isReadable(Map<Origin, Long> position) {
        return isReady && (position.isEmpty() || watchers.snapshot().contains(position));
    }

    /// Whether the map has been readable, even if the node has stopped since. Any thread can call this method.
    public boolean wasReadable() {
        return wasReady && shortage.isEmpty();
    }

    /// Empty unless the map can remain unreadable for a long time. Any thread can call this method.
    public Optional<NodeException> whyNotReady() {
        String problem = shortage;
        if (!problem.isEmpty()) {
            return Optional.of(new NodeException(ErrorCode.NOT_READY, problem));
        }
        return isWaitingForCluster ? Optional.of(NodeException.notSynchronised()) : Optional.empty();
    }

    /// A node that waits for its cluster still knows the keys that it has written. Any thread can call this method.
    public boolean isOwnWrite(String key) {
        KeyEntry entry = isWaitingForCluster ? map().find(key) : null;
        return entry != null && entry.version().id().origin().name().equals(ownName);
    }

    /// For how long no member is connected; empty if one is, or if the node is a cluster of its own. Any thread can
    /// call this method.
    public Optional<Duration> outOfContact() {
        long since = outOfContactSince;
        return since == 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(0, System.currentTimeMillis() - since)));
    }

    public Health.Keys usage(String name) {
        return KeyMapper.usage(replica.usage(), name, options.isEphemeral());
    }

    /// Whether the host should stop reading from its clients, so that their writes are not refused.
    public boolean isBehind() {
        return replica.unappliedMemory() > MAX_UNAPPLIED_MEMORY / 4 && !replica.isTooSmall();
    }

    public Contact contact() {
        return replica.contact();
    }

    // --- events and effects of the node

    /// See [Replica#precedingEvent].
    public Event precedingEvent(Event event) {
        return replica.precedingEvent(event);
    }

    public void eventOccurred(Event event) {
        if (event instanceof Event.Started started) {
            history.start(started);
        }
        replica.eventOccurred(event);
        if (event instanceof Event.Started
                || event instanceof Event.Disconnected
                || event instanceof Event.SeedsReached) {
            update();
        }
    }

    public void effectPerformed(Effect effect) {
        if (effect instanceof Effect.Deliver deliver && skip(deliver)) {
            return;
        }
        if (effect instanceof Effect.Ready(Origin origin)) {
            ownName = origin.name();
        }
        Snapshot beforeCopy = effect instanceof Effect.ReceiveState ? map().snapshot() : null;
        isPerforming = true; // the store can answer a read immediately
        boolean isForReplica = replica.effectPerformed(effect);
        isPerforming = false;
        if (isForReplica) {
            update();
        }
        if (effect instanceof Effect.ReceiveState && closeReason.isEmpty()) {
            history.compared(beforeCopy);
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
        if (replica.reliesOnOthers() && closeReason.isEmpty()) {
            store.trim(trim.removable(), trim.maxBytes(), trim.maxAgeMillis());
            return;
        }
        saver.trim(replica.limit(trim), limited -> {
            // Closing the store cancels the save for which this trim has waited.
            if (closeReason.isEmpty()) {
                store.trim(limited.removable(), limited.maxBytes(), limited.maxAgeMillis());
            }
        });
    }

    private void save(Snapshot snapshot, Consumer<Boolean> callback) {
        if (replica.isUnloaded()) {
            callback.accept(false);
            return;
        }
        watchers.oldSnapshots().saveStarted();
        history.mapIsSaved(snapshot);
        store.saveState(snapshot, isSaved -> {
            watchers.oldSnapshots().saveEnded();
            resumeChanges();
            callback.accept(isSaved);
        });
    }

    private boolean mustDelayChanges() {
        return watchers.oldSnapshots().mustWaitForSave() || history.isBehind();
    }

    private void resumeChanges() {
        if (!mustDelayChanges()) {
            waitingForSave.forEach(loop::execute);
            waitingForSave.clear();
        }
    }

    /// The connection of the replica to this node.
    private final class ReplicaHost implements Replica.Host {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            long available = logs.availableAfter(origin, after);
            if (mustDelayChanges()) {
                waitingForSave.add(() -> readAfterSave(read, origin, after, upTo));
            } else if (available > after) {
                history.recordsMissed();
                replica.recordsMissing(read, available);
            } else {
                store.read(origin, after, upTo, MAX_READ_BYTES, runs -> received(read, after, runs));
            }
        }

        private void readAfterSave(long read, Origin origin, long after, long upTo) {
            if (closeReason.isEmpty()) {
                read(read, origin, after, upTo);
                update();
            }
        }

        private void received(long read, long after, List<Run> runs) {
            List<List<LoggedRecord>> records =
                    runs.stream().map(RecordCodec::stateRecords).toList();
            long upTo = runs.isEmpty() ? after : runs.getLast().end().number();
            replica.recordsRead(
                    read, upTo, records.stream().flatMap(List::stream).toList());
            history.applied();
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
                    Authorship.NONE,
                    Wait.local(),
                    new Callback<>() {
                        @Override
                        public void succeeded(Acknowledgement result) {}

                        @Override
                        public void failed(NodeException failure) {}
                    },
                    new CompletableFuture<>()));
        }

        @Override
        public void send(long link, byte[] message) {
            node.send(link, new Message.StateSync(message));
        }

        @Override
        public void request(long link, byte[] message) {
            if (mustDelayChanges()) {
                waitingForSave.add(() -> send(link, message));
            } else {
                send(link, message);
            }
        }

        @Override
        public long diskCapacity() {
            return options.diskCapacity().getAsLong();
        }

        @Override
        public long unloadedMemory() {
            return store.unloadedMemory();
        }

        @Override
        public void applying(StateRecordId id, LoggedRecord logged, StateRecord record) {
            history.applying(id, logged, record);
        }

        @Override
        public void cleared() {
            history.recordsMissed();
            watchers.oldSnapshots().cleared();
            publishProgress();
        }

        @Override
        public void post(Event event) {
            loop.execute(() -> node.handle(event));
        }

        @Override
        public void changed(List<StateEvent> events) {
            watchers.oldSnapshots().changed(events, replica.memory());
            publish(events);
            if (RolloutAccess.concernRollouts(events)) {
                node.rollouts().statusChanged();
            }
            owned.changed(events);
            history.changed(events);
        }

        @Override
        public void warn(String text) {
            node.warn(text);
        }

        @Override
        public RolloutHost rollouts() {
            return node.rollouts();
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
        public boolean mustJoin() {
            return options.mustJoin();
        }

        @Override
        public ClusterNotes savedNotes() {
            return store.savedNotes();
        }

        @Override
        public void saveNotes(ClusterNotes notes, Runnable done) {
            if (closeReason.isEmpty()) {
                store.saveNotes(
                        notes,
                        () -> Loops.post(loop, () -> {
                            done.run();
                            update();
                        }));
            }
        }

        @Override
        public void saveMap(Runnable done) {
            if (replica.isUnloaded()) {
                wasUnloaded = true;
                afterReload.add(done);
            } else if (closeReason.isEmpty()) {
                saver.saveNow(done);
            }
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
    void update() {
        if (!waiting.isEmpty()) {
            for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
                Waiting next = each.next();
                if (containsAll(next.records())) {
                    each.remove();
                    loop.execute(next.action());
                }
            }
        }
        if (replica.isTooSmall() || !shortage.isEmpty()) {
            updateShortage();
        }
        if (isReady != servesReads() && closeReason.isEmpty()) {
            publishProgress();
            owned.readinessChanged(); // observers get the entries before any request finds the node ready
            isReady = servesReads();
            wasReady |= isReady;
            node.rollouts().statusChanged();
        }
        updateContact();
        if (!waitingForMap.isEmpty() && servesReads()) {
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

    private boolean servesReads() {
        return replica.isReady() && startDelay.pass();
    }

    private boolean mayShowEndedRollout() {
        if (rollouts.staged().isEmpty() || !closeReason.isEmpty()) {
            return false;
        }
        Status status = node.status();
        return !status.isCaughtUp()
                || status.members().stream()
                        .map(each -> each.member().origin())
                        .anyMatch(origin -> map().applied(origin) < logs.last(origin));
    }

    private void updateShortage() {
        shortage = KeyMemory.describeProblem(replica.usage(), options.isEphemeral());
        watchers.setSuspended(replica.isTooSmall(), map().snapshot());
        if (replica.isUnloaded()) {
            wasUnloaded = true;
        } else if (wasUnloaded && closeReason.isEmpty()) {
            wasUnloaded = false;
            List<Runnable> tasks = List.copyOf(afterReload);
            afterReload.clear();
            saver.saveAgain(() -> tasks.forEach(Runnable::run)); // the saved map can be too large for the next start
        }
    }

    private void updateContact() {
        Contact contact = replica.contact();
        isWaitingForCluster = replica.acceptsWrites() && !contact.isSynchronised();
        outOfContactSince = contact.outOfContactSince();
        requests.setSynchronised(contact.isSynchronised());
        if (!waitingToWrite.isEmpty() && replica.acceptsWrites()) {
            waitingToWrite.forEach(loop::execute);
            waitingToWrite.clear();
        }
    }

    private void wake() {
        alarm = Long.MAX_VALUE;
        replica.wake();
        publishProgress();
        update();
    }

    /// The map also advances without changing a value.
    void publishProgress() {
        publish(List.of());
    }

    private void publish(List<StateEvent> events) {
        watchers.publish(map().snapshot(), watchers.shown().staged().updatedTo(rollouts.staged()), events);
    }

    private boolean containsAll(Map<Origin, Long> records) {
        return records.entrySet().stream().allMatch(each -> replica.map().applied(each.getKey()) >= each.getValue());
    }

    /// Calls the callback when the map contains the values of the cluster, and all changes up to this position.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable whenReadable(Map<Origin, Long> position, Callback<Void> callback) {
        Consumer<String> stopped = reason -> callback.failed(new NodeException(ErrorCode.STOPPED, reason));
        Waiting applied = new Waiting(
                position,
                () -> {
                    if (!position.isEmpty()) {
                        publishProgress();
                    }
                    callback.succeeded(null);
                },
                stopped);
        Runnable ready = () -> whenApplied(applied);
        if (servesReads() || !closeReason.isEmpty()) {
            ready.run();
        } else {
            waitingForMap.add(ready);
        }
        return () -> {
            waitingForMap.remove(ready);
            waiting.remove(applied);
        };
    }

    // --- writes

    /// Calls the callback when the map accepts writes that have no condition and no time limit.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable whenWritable(Callback<Void> callback) {
        Runnable ready = () -> whenApplied(new Waiting(
                Map.of(),
                () -> callback.succeeded(null),
                reason -> callback.failed(new NodeException(ErrorCode.STOPPED, reason))));
        if (replica.acceptsWrites() || !closeReason.isEmpty()) {
            ready.run();
        } else {
            waitingToWrite.add(ready);
        }
        return () -> waitingToWrite.remove(ready);
    }

    public boolean acceptsWrites() {
        return replica.acceptsWrites() && closeReason.isEmpty();
    }

    /// Writes keys, and waits until a quorum has stored the record. All changes become visible at the same time.
    /// The map must [accept writes][#whenWritable].
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable write(
            List<KeyChange> changes,
            Map<String, KeyAttributes> attributes,
            Authorship by,
            Wait wait,
            Callback<Acknowledgement> callback) {
        if (replica.unappliedValueMemory() > MAX_UNAPPLIED_MEMORY) {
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
                .map(change -> KeyMapper.draft(change, attributes, now))
                .toList();
        return write(drafts, by, wait, callback);
    }

    /// Like a write, but removes the earlier values of the key from the history of all members.
    public Runnable purge(String key, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        return write(List.of(Purges.draft(key, map())), by, wait, callback);
    }

    private Runnable write(List<Draft> drafts, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        CompletableFuture<Runnable> cancel = new CompletableFuture<>();
        switch (replica.prepare(drafts, by.attributes())) {
            case Preparation.Ready(StateRecord record) -> append(new Write(record, by, wait, callback, cancel));
            case Preparation.ConditionFailed failed -> callback.failed(KeyMapper.failure(failed));
            case Preparation.Rejected rejected -> callback.failed(KeyMapper.failure(rejected));
        }
        return () -> cancel.thenAccept(Runnable::run);
    }

    /// Passes the records to the node in the order in which they were prepared, and not while the node handles an
    /// event.
    private void append(Write write) {
        unwritten.add(write);
        loop.execute(() -> {
            Write next = unwritten.remove();
            Run.Draft draft = encode(next).withFreesSpace(replica.freesSpace(next.record()));
            RequestHandler.PendingBroadcast pending = requests.broadcast(draft, next.waitFor(), new Callback<>() {
                @Override
                public void succeeded(Acknowledgement result) {
                    Origin origin = ApiMapper.origin(result.first());
                    // A map that is too small may never apply an announcement.
                    boolean hasChanges = !next.record().changes().isEmpty();
                    whenApplied(new Waiting(
                            hasChanges ? Map.of(origin, result.first().number()) : Map.of(),
                            () -> next.callback().succeeded(result),
                            reason -> next.callback().succeeded(result)));
                }

                @Override
                public void failed(NodeException failure) {
                    replica.rejected(next.record());
                    next.callback().failed(failure);
                }
            });
            next.cancel().complete(() -> {
                if (pending.cancel()) {
                    replica.rejected(next.record());
                }
            });
        });
    }

    /// The author and the message do not count towards the size limit.
    private Run.Draft encode(Write write) {
        Run.Draft draft = RecordCodec.draft(write.record(), write.by().label());
        long added = write.by().encodedBytes();
        return added == 0 ? draft : RecordCodec.allowing(options.limits().maxValueBytes() + added, draft);
    }

    /// Appends a prepared record. The callback succeeds when the map has applied it.
    void append(StateRecord record, Callback<Acknowledgement> callback) {
        append(new Write(record, Authorship.NONE, Wait.local(), callback, new CompletableFuture<>()));
    }

    void append(Preparation prepared, Callback<Acknowledgement> callback) {
        switch (prepared) {
            case Preparation.Ready(StateRecord record) -> append(record, callback);
            case Preparation.ConditionFailed failed -> callback.failed(KeyMapper.failure(failed));
            case Preparation.Rejected rejected -> callback.failed(KeyMapper.failure(rejected));
        }
    }

    private void whenApplied(Waiting next) {
        if (!closeReason.isEmpty()) {
            next.stopped().accept(closeReason);
        } else if (containsAll(next.records())) {
            next.action().run();
        } else {
            waiting.add(next);
        }
    }

    // --- history

    /// Returns the latest writes of a key whose records still exist, the newest first.
    public void history(String key, Callback<List<KeyValue>> callback) {
        KeyEntry entry = map().find(key);
        List<StateRecordId> ids = entry == null
                ? List.of()
                : history.unpurgedWrites(entry).map(WriteVersion::id).toList();
        List<KeyValue> found = new ArrayList<>();
        List<String> problems = new ArrayList<>();
        int[] remaining = {ids.size()};
        Runnable finish = () -> {
            found.sort(Comparator.comparing(KeyValue::time).reversed());
            if (problems.isEmpty()) {
                callback.succeeded(found);
            } else {
                callback.failed(new NodeException(ErrorCode.NEEDS_UPGRADE, problems.getFirst()));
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

    /// Fails all requests that wait for the map.
    public void close(String reason) {
        closeReason = reason;
        saveChecks.cancel(false);
        if (timer != null) {
            timer.cancel(false);
        }
        isReady = false;
        List.copyOf(waitingForMap).forEach(Runnable::run);
        waitingForMap.clear();
        List.copyOf(waitingToWrite).forEach(Runnable::run);
        waitingToWrite.clear();
        List.copyOf(waiting).forEach(each -> each.stopped().accept(reason));
        waiting.clear();
        watchers.close();
        history.close();
    }
}
