package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.EventQueue;
import dev.rumor.state.Replica;
import dev.rumor.state.ReplicaEvent;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.apply.ReplicaInputs;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/// The replicated map of a process. It gets the events and effects of the core, like the one of a daemon.
public final class SimulatedReplica implements ReplicaInputs, RolloutHost {

    private static final Duration HIDE_AFTER = Duration.ofSeconds(30);

    private record Write(long request, StateRecord record, Quorum quorum) {}

    private final SimulatedHost host;
    private final Simulation simulation;
    private final SimulatedProcess process;
    private final SimulatedDisk disk;
    private final Replica replica;
    private final SimulatedKeyStorage storage;

    /// The records that the node has not got yet.
    private final ArrayDeque<Write> unwritten = new ArrayDeque<>();

    /// The records that the node has not answered yet, by request.
    private final Map<Long, StateRecord> unanswered = new HashMap<>();

    private long alarm = Long.MAX_VALUE;
    private int reads;
    private boolean wasReady;
    private StagedValues staged = StagedValues.NONE;

    SimulatedReplica(SimulatedHost host, Simulation simulation, SimulatedProcess process, SimulatedDisk disk) {
        this.host = host;
        this.simulation = simulation;
        this.process = process;
        this.disk = disk;
        ReplicaOptions options = new ReplicaOptions(
                host.keyLimits(),
                HIDE_AFTER,
                host.settings().hasSeeds(),
                host.isTransient(),
                simulation.hasSecurity(),
                simulation.keptRemovals(),
                true,
                simulation.history(),
                false);
        this.storage = new SimulatedKeyStorage(
                simulation, host, process, options, result -> handle(new ReplicaEvent.Committed(result)));
        this.replica = new Replica(options, this, this, storage.load(options));
    }

    public Replica replica() {
        return replica;
    }

    void closeCleanly() {
        for (ReplicaEffect effect : replica.handle(ReplicaEvent.Signal.STOP)) {
            if (effect instanceof ReplicaEffect.Save(Commit commit)) {
                storage.add(commit);
            }
        }
        storage.closeCleanly();
    }

    boolean isReading() {
        return reads > 0;
    }

    boolean isCommitting() {
        return storage.isBusy();
    }

    /// Empty while the query would have to wait for a commit.
    <T> Optional<T> queryHistory(String key, boolean isPrefix, Function<HistoryView, T> query) {
        return storage.hasWaitingCommit()
                ? Optional.empty()
                : Optional.of(
                        storage.keys().query(replica.history().select(key, isPrefix), key, isPrefix, () -> {}, query));
    }

    /// Writes keys like a client.
    ///
    /// @return the number of the request, which the answers repeat; -1 if the request is rejected
    long write(List<Draft> drafts, Attributes attributes, Quorum quorum) {
        boolean isPlain = drafts.stream()
                .allMatch(each -> each.expected() == null && each.lifetime().isPermanent());
        if (!replica.acceptsWrites()
                || !isPlain && !replica.isReady()
                || !(replica.prepare(drafts, attributes) instanceof Preparation.Ready(StateRecord record))) {
            return SimulatedHost.NO_REQUEST;
        }
        return addForClient(record, quorum);
    }

    /// @return see [#write]
    long changeRollout(Function<RolloutEngine, Preparation> request) {
        if (!replica.acceptsWrites() || !replica.isReady()) {
            return SimulatedHost.NO_REQUEST;
        }
        long number = request.apply(replica.rollouts()) instanceof Preparation.Ready(StateRecord record)
                ? addForClient(record, Quorum.ONE)
                : SimulatedHost.NO_REQUEST;
        setAlarm();
        return number;
    }

    void gatesChanged() {
        handle(ReplicaEvent.Signal.GATES_CHANGED);
    }

    private long addForClient(StateRecord record, Quorum quorum) {
        simulation.tell(observer -> observer.keysWritten(host, simulation.lastRequest() + 1, record));
        return add(record, quorum);
    }

    private long add(StateRecord record, Quorum quorum) {
        long request = simulation.nextRequest();
        unwritten.add(new Write(request, record, quorum));
        queue().scheduleAfter(0, this::passToNode);
        return request;
    }

    private EventQueue queue() {
        return simulation.queue();
    }

    private void passToNode() {
        Write next = unwritten.poll();
        if (next != null && !process.hasEnded()) {
            unanswered.put(next.request(), next.record());
            simulation.tell(observer -> observer.broadcastRequested(host, next.request(), 1));
            Run.Draft draft = new Run.Draft(
                    List.of(next.record().encode()), ClusterVersion.LOWEST, replica.freesSpace(next.record()));
            process.handle(new Event.BroadcastRequested(next.request(), draft, next.quorum(), wallMillis()));
        }
    }

    // --- events and effects of the core

    void eventOccurred(Event event) {
        if (ReplicaEvent.concerns(event)) {
            handle(new ReplicaEvent.Occurred(event));
        }
    }

    void effectPerformed(Effect effect) {
        if (ReplicaEvent.concerns(effect)) {
            handle(new ReplicaEvent.Performed(effect));
        } else if (effect instanceof Effect.Acknowledge acknowledge) {
            unanswered.remove(acknowledge.request());
        } else if (effect instanceof Effect.Reject reject) {
            StateRecord record = unanswered.remove(reject.request());
            if (record != null) {
                replica.rejected(record);
            }
        }
    }

    private void handle(ReplicaEvent event) {
        replica.handle(event).forEach(this::perform);
        setAlarm();
    }

    private void perform(ReplicaEffect effect) {
        switch (effect) {
            case ReplicaEffect.Read read -> {
                reads++;
                process.store()
                        .scheduleRead(
                                simulation.random(),
                                () -> finishRead(read.read(), read.origin(), read.after(), read.upTo()));
            }
            case ReplicaEffect.Append(StateRecord record) -> add(record, Quorum.ONE);
            case ReplicaEffect.Send(long link, byte[] message) ->
                process.send(List.of(link), new Message.StateSync(message));
            case ReplicaEffect.Post(Event event) -> queue().scheduleAfter(0, () -> process.handle(event));
            case ReplicaEffect.Precede(Event event) -> process.handle(event);
            case ReplicaEffect.Changed(List<StateEvent> events) -> changed(events);
            case ReplicaEffect.Save(Commit commit) -> storage.add(commit);
            case ReplicaEffect.Trim(Effect.Trim trim) -> process.store().write(trim);
            case ReplicaEffect.Warn warn -> simulation.reportFault(host + ": " + warn.text());
            case ReplicaEffect.LateWrite(var id, String key) ->
                simulation.reportFault(host + ": the write " + id + " may have restored the deleted key '" + key + "'");
            case ReplicaEffect.Cleared _, ReplicaEffect.Applied _ -> {}
        }
    }

    private void changed(List<StateEvent> events) {
        if (!events.isEmpty()) {
            simulation.tell(observer -> observer.keysChanged(host, events));
        }
        if (staged != replica.rollouts().staged()) {
            staged = replica.rollouts().staged();
            simulation.tell(observer -> observer.stagedChanged(host, staged));
        }
    }

    private void setAlarm() {
        if (wasReady != replica.isReady()) {
            wasReady = !wasReady;
            simulation.tell(observer -> observer.readinessChanged(host, wasReady));
        }
        long next = replica.alarm();
        if (next < alarm) {
            alarm = next;
            queue().scheduleAt(next, this::expired);
        }
    }

    private void expired() {
        if (queue().now() < alarm || process.hasEnded()) {
            return;
        }
        alarm = Long.MAX_VALUE;
        if (process.isPaused()) {
            alarm = queue().now() + 100_000_000;
            queue().scheduleAt(alarm, this::expired);
        } else {
            handle(ReplicaEvent.Signal.ALARM);
        }
    }

    private void finishRead(long read, Origin origin, long after, long upTo) {
        if (process.hasEnded()) {
            return;
        }
        reads--;
        long gapEnd = disk.gapEnd(origin, after);
        Run stored = disk.runAfter(origin, after);
        Run run = stored == null || stored.end().number() > upTo
                ? null
                : process.store().readAgain(stored);
        if (gapEnd > after) {
            handle(new ReplicaEvent.RecordsMissing(read, gapEnd));
        } else if (run == null) {
            handle(new ReplicaEvent.RecordsRead(read, after, List.of()));
        } else {
            List<LoggedRecord> records = new ArrayList<>();
            for (int k = 0; k < run.count(); k++) {
                byte[] content = simulation.encoder().content(run, k);
                if (content != null) {
                    records.add(new LoggedRecord(run.first() + k, run.clock() - (run.count() - 1 - k), content));
                }
            }
            handle(new ReplicaEvent.RecordsRead(read, run.end().number(), records));
        }
    }

    // --- inputs of the replica

    @Override
    public List<Gate> gates(String rollout, List<String> keys, long sinceNanos) {
        return simulation.gates().of(host, rollout, sinceNanos);
    }

    @Override
    public Checks checks(Member member, List<String> services) {
        return simulation.gates().checks(member.name(), services);
    }

    @Override
    public OptionalLong receivedNanos(String key) {
        return simulation.gates().receivedNanos(host, key);
    }

    @Override
    public boolean hasStoppedJob(List<String> keys) {
        return simulation.gates().hasStoppedJob(host);
    }

    /// The only tag of a simulated member is its name.
    @Override
    public boolean hasTag(Member member, String tag) {
        return member.name().equals(tag);
    }

    @Override
    public Status status() {
        return host.status();
    }

    @Override
    public boolean isLogWritable() {
        return host.node() == null || host.node().diskProblem().isEmpty();
    }

    @Override
    public int maxMesh() {
        return host.settings().tree().maxMesh();
    }

    @Override
    public long nanos() {
        return queue().now();
    }

    @Override
    public long wallMillis() {
        return host.wallMillis();
    }
}
