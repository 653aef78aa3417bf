package dev.rumor.host.keys;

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
import dev.rumor.host.Callback;
import dev.rumor.host.DropReason;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.KeyMemory;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.host.watch.KeyWatchers;
import dev.rumor.net.Loops;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.Replica;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.cluster.Contact;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.storage.log.Store;
import dev.rumor.wire.RecordCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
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

        boolean isLivenessKnown();

        RolloutAccess.Local rollouts();

        /// Monotonic nanoseconds.
        long nanos();
    }

    private static final int MAX_READ_BYTES = 256 << 10;

    private final Store store;
    private final ReadableLogs logs;
    private final RequestHandler requests;
    private final ScheduledExecutorService loop;
    private final Node node;
    private final Replica replica;
    private final MapStorage storage;
    private final KeyHistory history;
    private final MapWaiters waiters;
    private final KeyWriter writer;
    private final KeyWatchers watchers;
    private final OwnedEntries owned;
    private final RolloutAccess rollouts;

    /// The rollout of a staged value can have ended meanwhile. Showing the stable value instead would make
    /// applications switch twice.
    private final StartDelay startDelay;

    private final Options options;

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
        this.waiters = new MapWaiters(map, this::servesReads, replica::acceptsWrites, loop);
        this.writer = new KeyWriter(replica, requests, waiters, loop, options.limits());
        this.watchers = new KeyWatchers(map.snapshot(), subscriptions.cursorCodec());
        subscriptions.setRetiredOrigins(
                map::retiredOrigins,
                () -> replica.isReady() && replica.contact().outOfContactSince() == 0);
        watchers.oldSnapshots().start(replica.memory(), options.limits().maxMemory());
        this.owned = new OwnedEntries(this, replica, node::status, node::isLivenessKnown, loop);
        this.rollouts = new RolloutAccess(this, replica.rollouts(), node::nanos);
        this.startDelay = new StartDelay(this::mayShowEndedRollout, loop, this::update);
        this.storage = new MapStorage(replica, store, logs, history, watchers.oldSnapshots(), loop, node::nanos);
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
        return writer.isBehind();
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
            storage.saver().saveIfLogIsIncomplete();
        }
    }

    /// Skips a new run that contains only broadcasts, and returns whether it did.
    private boolean skip(Effect.Deliver deliver) {
        Run run = logs.appended(deliver.origin(), deliver.after(), deliver.upTo());
        boolean isSkipped = run != null
                && !waiters.waitsForRecords()
                && RecordCodec.stateRecords(run).isEmpty()
                && replica.skip(deliver);
        if (isSkipped) {
            storage.saver().applied(run, List.of());
        }
        return isSkipped;
    }

    /// Lets the store remove old records, but not those whose changes would be lost at a restart.
    public void trim(Effect.Trim trim) {
        storage.trim(trim);
    }

    private void resumeChanges() {
        storage.resumeChanges();
    }

    /// The connection of the replica to this node.
    private final class ReplicaHost implements Replica.Host {

        @Override
        public void read(long read, Origin origin, long after, long upTo) {
            long available = logs.availableAfter(origin, after);
            if (storage.mustDelayChanges()) {
                storage.delay(() -> readAfterSave(read, origin, after, upTo));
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
                storage.saver().applied(runs.get(k), records.get(k));
            }
            if (!isPerforming) {
                update();
            }
        }

        @Override
        public void append(StateRecord record) {
            writer.append(record);
        }

        @Override
        public void send(long link, byte[] message) {
            node.send(link, new Message.StateSync(message));
        }

        @Override
        public void request(long link, byte[] message) {
            if (storage.mustDelayChanges()) {
                storage.delay(() -> send(link, message));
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
            storage.saveNow(done);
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
        waiters.recordsApplied();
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
        waiters.readable.resumeIfMet();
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
        storage.saveIfReloaded();
    }

    private void updateContact() {
        Contact contact = replica.contact();
        isWaitingForCluster = replica.acceptsWrites() && !contact.isSynchronised();
        outOfContactSince = contact.outOfContactSince();
        requests.setSynchronised(contact.isSynchronised());
        waiters.writable.resumeIfMet();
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

    /// Calls the callback when the map contains the values of the cluster, and all changes up to this position.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable whenReadable(Map<Origin, Long> position, Callback<Void> callback) {
        Runnable action = () -> {
            if (!position.isEmpty()) {
                publishProgress();
            }
            callback.succeeded(null);
        };
        return waiters.readable.await(position, action, callback);
    }

    // --- writes

    /// Calls the callback when the map accepts writes that have no condition and no time limit.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable whenWritable(Callback<Void> callback) {
        return waiters.writable.await(Map.of(), () -> callback.succeeded(null), callback);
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
        return writer.write(changes, attributes, by, wait, callback);
    }

    /// Like a write, but removes the earlier values of the key from the history of all members.
    public Runnable purge(String key, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        return writer.write(List.of(Purges.draft(key, map())), by, wait, callback);
    }

    KeyWriter writer() {
        return writer;
    }

    // --- history

    /// Returns the latest writes of a key whose records still exist, the newest first.
    public void history(String key, Callback<List<KeyValue>> callback) {
        new LoggedWrites(store, logs, map(), history).find(key, callback);
    }

    /// Fails all requests that wait for the map.
    public void close(String reason) {
        closeReason = reason;
        storage.close();
        if (timer != null) {
            timer.cancel(false);
        }
        isReady = false;
        waiters.close(reason);
        watchers.close();
        history.close();
    }
}
