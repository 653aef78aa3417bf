package dev.rumor.state;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.apply.ReplicaInputs;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.rollout.RolloutHost;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/// Performs the effects of a replica, with a store in memory and no members. A test overrides the methods that it
/// needs.
public class TestReplicaHost implements ReplicaInputs, RolloutHost {

    public static final Origin SELF = new Origin("self", 1);
    public static final StoredHistory.Options HISTORY = new StoredHistory.Options(10, 1 << 20, 1 << 20);

    public final RowStore store = new MemoryRowStore() {
        @Override
        public void commit() {
            if (isDiskFull) {
                throw new StoreException("the disk is full", false);
            }
            super.commit();
        }
    };
    public final List<Effect.Trim> trims = new ArrayList<>();
    public final List<String> lateKeys = new ArrayList<>();
    public Replica replica;
    public StoredKeys keys;
    public boolean isDiskFull;

    /// Commits wait for [#finishCommits] while this is true.
    public boolean isDiskHanging;

    public final ArrayDeque<Commit> commits = new ArrayDeque<>();
    private final ArrayDeque<ReplicaEvent> events = new ArrayDeque<>();
    private boolean isHandling;

    /// Starts with this map, and with the notes of the store.
    public Replica start(Snapshot map, Limits limits) {
        if (store.get(RowStore.Table.ENTRIES, RowStore.SUMMARY) == null) {
            StoredKeys.create(store, ClusterNotes.NEW.encode(), 0);
        }
        boolean wasFull = isDiskFull;
        isDiskFull = false;
        new StoredMap(store).write(map, UnsavedKeys.all(), map.progress());
        store.commit();
        start(limits);
        isDiskFull = wasFull;
        return replica;
    }

    /// Starts with the last commit, as after a crash.
    public Replica start(Limits limits) {
        commits.clear();
        keys = new StoredKeys(store, true, HISTORY, this::warn);
        ReplicaOptions options = new ReplicaOptions(
                limits, Duration.ofSeconds(30), false, false, verifiesCopies(), Removal.MAX_KEPT, true, HISTORY, false);
        replica = new Replica(options, this, this, keys.load(limits::maxOwnMemory));
        return replica;
    }

    public Replica start() {
        return start(new StateMap().snapshot(), TestNode.LIMITS);
    }

    public void stop() {
        handle(ReplicaEvent.Signal.STOP);
        commits.forEach(commit -> keys.commit(commit));
        commits.clear();
    }

    // --- events

    public void occurred(Event event) {
        if (ReplicaEvent.concerns(event)) {
            handle(new ReplicaEvent.Occurred(event));
        }
    }

    public void performed(Effect effect) {
        handle(new ReplicaEvent.Performed(effect));
    }

    public void wake() {
        handle(ReplicaEvent.Signal.ALARM);
    }

    public void recordsRead(long read, long upTo, List<LoggedRecord> records) {
        handle(new ReplicaEvent.RecordsRead(read, upTo, records));
    }

    public void recordsMissing(long read, long upTo) {
        handle(new ReplicaEvent.RecordsMissing(read, upTo));
    }

    public void finishCommits() {
        while (!isDiskHanging && !commits.isEmpty()) {
            handle(new ReplicaEvent.Committed(keys.commit(commits.remove())));
        }
    }

    public void handle(ReplicaEvent event) {
        events.add(event);
        if (!isHandling) {
            isHandling = true;
            while (!events.isEmpty()) {
                replica.handle(events.remove()).forEach(this::perform);
            }
            isHandling = false;
        }
    }

    // --- effects

    private void perform(ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Read read -> read(read.read(), read.origin(), read.after(), read.upTo());
            case ReplicaEffect.Append(StateRecord record) -> append(record);
            case ReplicaEffect.Send(long link, byte[] message) -> send(link, message);
            case ReplicaEffect.Post(Event event) -> post(event);
            case ReplicaEffect.Changed(List<StateEvent> changes) -> changed(changes);
            case ReplicaEffect.Trim(Effect.Trim trim) -> trims.add(trim);
            case ReplicaEffect.Warn(var kind, String text)
            when kind == ReplicaEffect.Warn.Kind.COPY_REFUSED -> copyRefused(text);
            case ReplicaEffect.Warn warn -> warn(warn.text());
            case ReplicaEffect.LateWrite late -> lateKeys.add(late.key());
            case ReplicaEffect.Save(Commit commit) -> {
                commits.add(commit);
                finishCommits();
            }
            case ReplicaEffect.Precede _, ReplicaEffect.Cleared _, ReplicaEffect.Applied _ -> {}
        }
    }

    public void read(long read, Origin origin, long after, long upTo) {}

    public void send(long link, byte[] message) {}

    public void append(StateRecord record) {}

    public void post(Event event) {}

    public void changed(List<StateEvent> changes) {}

    public void warn(String text) {}

    public void copyRefused(String text) {
        warn(text);
    }

    public boolean verifiesCopies() {
        return false;
    }

    @Override
    public Status status() {
        return new Status(SELF, true, List.of(), List.of(), 0, 0, ClusterVersion.LOWEST, List.of());
    }

    @Override
    public long nanos() {
        return 0;
    }

    @Override
    public long wallMillis() {
        return 1;
    }
}
