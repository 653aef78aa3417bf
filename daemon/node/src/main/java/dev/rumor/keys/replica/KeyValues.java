package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Wait;
import dev.rumor.host.Callback;
import dev.rumor.host.DropReason;
import dev.rumor.host.KeyHealth;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.keys.history.Authorship;
import dev.rumor.keys.history.HistoryOptions;
import dev.rumor.keys.history.KeyHistory;
import dev.rumor.keys.schema.RuleSet;
import dev.rumor.keys.schema.ValidationQueue;
import dev.rumor.keys.watch.KeyWatchers;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.state.Replica;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.cluster.Contact;
import dev.rumor.state.cluster.DeletionWarnings;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.storage.log.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.LongSupplier;

/// The keys and values of a node, for clients and for the application.
///
/// Any thread can use [#map], [#watchers] and [#isReadable]. Everything else runs on the node's event loop.
public final class KeyValues implements KeyHealth {

    /// @param hideAfter how long a node must be unreachable until its values with `--while-up` are hidden
    /// @param mustJoin see [ReplicaOptions#mustJoin]
    /// @param diskCapacity see [ReplicaInputs#diskCapacity]
    public record Options(
            Limits limits,
            LongSupplier diskCapacity,
            boolean isEphemeral,
            Duration hideAfter,
            boolean mustJoin,
            boolean isTransient,
            HistoryOptions history) {}

    /// What this class needs from its node.
    public interface Node {

        void handle(Event event);

        void send(long link, Message message);

        void warn(String text);

        /// Whether the names of members are authenticated.
        boolean isSecure();

        void dropped(DropReason reason, String text);

        Status status();

        /// The seeds that have not answered since the start. Any thread can call this method.
        List<String> silentSeeds();

        boolean isLivenessKnown();

        /// See [ReplicaInputs#isLogWritable].
        boolean isLogWritable();

        RolloutAccess.Local rollouts();

        /// Monotonic nanoseconds.
        long nanos();
    }

    private final Store store;
    private final ReadableLogs logs;
    private final RequestHandler requests;
    private final Node node;
    private final Replica replica;
    private final ReplicaHost host;
    private final KeyHistory history;
    private final LogEraser eraser;

    private final MapWaiters waiters;
    private final KeyWriter writer;
    private final KeyWatchers watchers;
    private final OwnedEntries owned;
    private final RolloutAccess rolloutAccess;
    private final ValidationQueue validations;

    /// The rollout of a staged value can have ended meanwhile. Showing the stable value instead would make
    /// applications switch twice.
    private final StartDelay startDelay;

    private final Options options;

    private volatile KeyReadiness readiness = KeyReadiness.STARTING;

    /// Empty until the node accepts records.
    private volatile String ownName = "";

    private StagedValues announced = StagedValues.NONE;
    private RuleSet rules = RuleSet.EMPTY;
    private String closeReason = "";
    private boolean isRefused;
    private final RestoreRefusals restoreRefusals = new RestoreRefusals(System::nanoTime);

    /// Loads the saved map, so this can take some seconds. Do not call it on the event loop.
    ///
    /// @param started the result of opening the store
    public KeyValues(
            Options options,
            Event.Started started,
            Store store,
            Subscriptions subscriptions,
            RequestHandler requests,
            ScheduledExecutorService loop,
            Node node)
            throws IOException {
        this.store = store;
        this.logs = subscriptions.logs();
        this.requests = requests;
        this.node = node;
        this.options = options;
        this.host = new ReplicaHost(options, started, store, logs, loop, node, new Updates());
        this.replica = host.replica();
        StateMap map = replica.map();
        this.history = new KeyHistory(replica.history(), host.storage(), loop, host::commit);

        this.eraser = new LogEraser(store, logs, replica.history(), node, loop);
        this.waiters = new MapWaiters(map, this::servesReads, replica::acceptsWrites, loop);
        this.writer = new KeyWriter(replica, requests, waiters, loop, options.limits());
        this.watchers = new KeyWatchers(map.snapshot(), subscriptions.cursorCodec());
        subscriptions.setRetiredOrigins(
                map::retiredOrigins,
                () -> replica.isReady() && replica.contact().outOfContactSince() == 0);
        watchers.oldSnapshots()
                .start(limitedMemory(map.entries()), options.limits().maxMemory());
        this.owned = new OwnedEntries(this, replica, started, node, loop);
        this.rolloutAccess = new RolloutAccess(writer, host);
        this.validations = new ValidationQueue(loop);
        this.startDelay = new StartDelay(this::mayShowEndedRollout, loop, this::update);
    }

    /// The memory of the entries without the part that [uses the spare heap][Limits#withDerived].
    private long limitedMemory(Entries entries) {
        Limits limits = options.limits();
        return entries.memory() - limits.withDerived(entries.derivedMemory()).maxMemory() + limits.maxMemory();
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

    /// For reads. A change needs [#rolloutAccess], which appends its record.
    public RolloutEngine rollouts() {
        return replica.rollouts();
    }

    public RolloutAccess rolloutAccess() {
        return rolloutAccess;
    }

    public KeyWatchers watchers() {
        return watchers;
    }

    /// Whether the map contains the values of the cluster, and all changes up to this position. A false result can
    /// be outdated; [#whenReadable] is exact.
    public boolean isReadable(Map<Origin, Long> position) {
        return readiness.isReadable()
                && (position.isEmpty() || watchers.snapshot().contains(position));
    }

    /// Whether the map has been readable, even if the node has stopped since. Any thread can call this method.
    public boolean wasReadable() {
        KeyReadiness current = readiness;
        return current.wasReadable() && !current.hasProblem();
    }

    /// Empty unless the map can remain unreadable for a long time. Any thread can call this method.
    public Optional<NodeException> whyNotReady() {
        KeyReadiness current = readiness;
        if (current.isUnsynchronised()) {
            return Optional.of(NodeException.notSynchronised(node.silentSeeds()));
        }
        return current.hasProblem()
                ? Optional.of(new NodeException(ErrorCode.NOT_READY, current.problem()))
                : Optional.empty();
    }

    /// The seeds whose silence keeps this node from synchronising, and from raising the cluster version.
    public List<String> awaitedSeeds() {
        return contact().isWaiting() ? node.silentSeeds() : List.of();
    }

    /// A node that waits for its cluster still knows the keys that it has written. Any thread can call this method.
    public boolean isOwnWrite(String key) {
        KeyEntry entry = readiness.knowsOwnWrites() ? map().find(key) : null;
        return entry != null && entry.version().id().origin().name().equals(ownName);
    }

    /// For how long no member is connected; empty if one is, or if the node is a cluster of its own. Any thread can
    /// call this method.
    @Override
    public Optional<Duration> outOfContact() {
        long since = readiness.outOfContactSince();
        since = since == 0 ? restoreRefusals.replacedSince() : since; // other old hosts are no contact
        return since == 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.max(0, System.currentTimeMillis() - since)));
    }

    @Override
    public Health.Keys usage(String name) {
        return KeyMapper.usage(replica.usage(), name, options.isEphemeral(), refusal());
    }

    /// Whether the host should stop reading from its clients, so that their writes are not refused.
    public boolean isBehind() {
        return writer.isBehind();
    }

    /// The number of keys that were set or deleted through this node. Any thread can call this method.
    public long writeCount() {
        return writer.writeCount();
    }

    public RestoreRefusals restoreRefusals() {
        return restoreRefusals;
    }

    public DeletionWarnings deletionWarnings() {
        return replica.deletionWarnings();
    }

    public List<Origin> stalledOrigins() {
        return replica.stalledOrigins();
    }

    public boolean isSynchronised() {
        return contact().isSynchronised();
    }

    @Override
    public Contact contact() {
        return replica.contact();
    }

    // --- events and effects of the node

    /// Returns an event that the node must handle before this one, or null.
    public Event eventOccurred(Event event) {
        return host.occurred(event);
    }

    /// Also performs an [Effect.Trim], as soon as the store has the changes of its records.
    public void effectPerformed(Effect effect) {
        if (effect instanceof Effect.Ready(Origin origin)) {
            ownName = origin.name();
        }
        host.performed(effect, waiters.waitsForRecords());
    }

    private final class Updates implements ReplicaHost.Listener {
        @Override
        public void changed(List<StateEvent> events) {
            watchers.oldSnapshots().changed(events, limitedMemory(map().entries()));
            StagedValues staged = rollouts().staged();
            if (staged != announced) {
                announced = staged;
                node.rollouts().stagedChanged(staged);
            }
            publish(events);
            if (RolloutAccess.concernRollouts(events)) {
                node.rollouts().statusChanged();
            }
            owned.changed(events);
        }

        @Override
        public void cleared() {
            watchers.oldSnapshots().cleared();
            publish(List.of());
        }

        @Override
        public void append(StateRecord record) {
            writer.append(record);
        }

        @Override
        public void woken() {
            publish(List.of());
        }

        @Override
        public void handled() {
            update();
        }
    }

    /// Continues everything that has waited for the map.
    private void update() {
        if (!closeReason.isEmpty()) {
            return;
        }
        waiters.recordsApplied();
        eraser.update();
        if (replica.phase().isTooSmall() != watchers.isSuspended()) {
            watchers.setSuspended(replica.phase().isTooSmall(), map().snapshot());
        }
        if (replica.phase().isTooSmall() && !ownName.isEmpty()) {
            owned.becameTooSmall(ownName, host.takeUnloadedEntries());
        }
        boolean isReadable = servesReads();
        if (isReadable != readiness.isReadable()) {
            publish(List.of());
            owned.readinessChanged(); // observers get the entries before any request finds the node ready
            node.rollouts().statusChanged();
        }
        readiness = readiness.next(replica, isReadable, options.isEphemeral());
        requests.setSynchronised(replica.contact().isSynchronised());
        waiters.writable.resumeIfMet();
        waiters.readable.resumeIfMet();
    }

    private boolean servesReads() {
        return replica.isReady() && startDelay.pass();
    }

    private boolean mayShowEndedRollout() {
        if (rollouts().staged().isEmpty() || !closeReason.isEmpty()) {
            return false;
        }
        Status status = node.status();
        return !status.isCaughtUp()
                || status.members().stream()
                        .map(each -> each.member().origin())
                        .anyMatch(origin -> map().applied(origin) < logs.last(origin));
    }

    private void publish(List<StateEvent> events) {
        watchers.publish(
                map().snapshot(), watchers.shown().staged().updatedTo(rollouts().staged()), events);
    }

    /// Calls the callback when the map contains the values of the cluster, and all changes up to this position.
    ///
    /// @return a task that stops waiting without calling the callback
    public Runnable whenReadable(Map<Origin, Long> position, Callback<Void> callback) {
        Runnable action = () -> {
            if (!position.isEmpty()) {
                publish(List.of());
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
            List<KeyChange> changes, boolean isRevert, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        return writer.write(changes, isRevert, by, wait, callback);
    }

    /// Like a write, but removes the earlier values of the key from all members; see [PurgeSteps].
    public Runnable purge(String key, boolean deletesBroadcasts, Authorship by, Callback<Acknowledgement> callback) {
        return writer.write(List.of(KeyHistory.purge(key, map(), deletesBroadcasts)), by, Wait.local(), callback);
    }

    LogEraser eraser() {
        return eraser;
    }

    CompletableFuture<Commit.Result> commit() {
        return host.commit();
    }

    KeyWriter writer() {
        return writer;
    }

    // --- rules for values

    public RuleSet rules() {
        rules = rules.updatedTo(map().listSystem(SystemKeys.RULES));
        return rules;
    }

    public ValidationQueue validations() {
        return validations;
    }

    /// Like a write, for the system entry of a rule.
    public Runnable writeRule(Draft entry, Authorship by, Wait wait, Callback<Acknowledgement> callback) {
        String problem = replica.writeLimits().findProblemOfCapacity(List.of(entry));
        if (!problem.isEmpty()) {
            throw new NodeException(ErrorCode.QUOTA, problem);
        }
        return writer.write(List.of(entry), by, wait, callback);
    }

    // --- history

    /// Returns the latest writes of a key whose records still exist, the newest first.
    public void history(String key, Callback<List<KeyValue>> callback) {
        new LoggedWrites(store, logs, map(), history).find(key, callback);
    }

    /// Begins the last commit, and fails all requests that wait for the map.
    ///
    /// @param isIntact false after an internal error
    public void close(String reason, boolean isIntact) {
        closeReason = reason;
        host.close(reason, isIntact);
        readiness = readiness.next(replica, false, options.isEphemeral());
        waiters.close(reason);
        watchers.close();
        history.close();
        eraser.close();
    }

    /// After [#close]: the node continues to run, and gives its clients this reason.
    public void refuse(String reason) {
        isRefused = true;
        readiness = new KeyReadiness(false, false, reason, false, false, readiness.outOfContactSince());
    }

    /// The reason from [#refuse].
    public Optional<String> refusal() {
        return isRefused ? Optional.of(closeReason) : Optional.empty();
    }

    /// Waits for the last commit. Do not call it on the event loop.
    public void awaitEnd() {
        host.storage().close(Duration.ofSeconds(20));
    }
}
