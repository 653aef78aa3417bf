package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.EventQueue;
import dev.rumor.state.Replica;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutEngine;
import dev.rumor.state.rollout.RolloutHost;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The replicated map of a process. It gets the events and effects of the core, like the one of a daemon.
public final class SimulatedReplica implements Replica.Host {

    private static final Duration HIDE_AFTER = Duration.ofSeconds(30);

    private record Write(long request, StateRecord record, Quorum quorum) {}

    private final SimulatedHost host;
    private final Simulation simulation;
    private final SimulatedProcess process;
    private final SimulatedDisk disk;
    private final Replica replica;
    private final SimulatedSaver saver;
    private final SimulatedRolloutHost rollouts;

    /// The records that the node has not got yet.
    private final ArrayDeque<Write> unwritten = new ArrayDeque<>();

    /// The records that the node has not answered yet, by request.
    private final Map<Long, StateRecord> unanswered = new HashMap<>();

    private long alarm = Long.MAX_VALUE;
    private int reads;
    private boolean wasReady;

    SimulatedReplica(SimulatedHost host, Simulation simulation, SimulatedProcess process, SimulatedDisk disk) {
        this.host = host;
        this.simulation = simulation;
        this.process = process;
        this.disk = disk;
        this.rollouts = new SimulatedRolloutHost(simulation, host, process, disk);
        StateMap map = disk.savedMap() == null ? new StateMap() : new StateMap(disk.savedMap());
        this.replica = new Replica(this, map, simulation.keyLimits(), HIDE_AFTER);
        this.saver = new SimulatedSaver(host, simulation, process, map);
    }

    public Replica replica() {
        return replica;
    }

    @Override
    public int keptRemovals() {
        return simulation.keptRemovals();
    }

    void closeCleanly() {
        rollouts.closeCleanly();
    }

    boolean isReading() {
        return reads > 0;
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
        replica.rollouts().gatesChanged();
        setAlarm();
    }

    private long addForClient(StateRecord record, Quorum quorum) {
        simulation.observers().keysWritten(host, simulation.lastRequest() + 1, record);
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
            simulation.observers().broadcastRequested(host, next.request(), 1);
            Run.Draft draft = new Run.Draft(
                    List.of(next.record().encode()), next.record().clusterVersion(), replica.freesSpace(next.record()));
            process.handle(new Event.BroadcastRequested(next.request(), draft, next.quorum(), wallMillis()));
        }
    }

    // --- events and effects of the core

    void eventOccurred(Event event) {
        replica.eventOccurred(event);
        setAlarm();
    }

    void effectPerformed(Effect effect) {
        replica.effectPerformed(effect);
        if (effect instanceof Effect.Acknowledge acknowledge) {
            unanswered.remove(acknowledge.request());
        } else if (effect instanceof Effect.Reject reject) {
            StateRecord record = unanswered.remove(reject.request());
            if (record != null) {
                replica.rejected(record);
            }
        } else if (effect instanceof Effect.ReceiveState) {
            saver.saveIfLogIsIncomplete();
        }
        setAlarm();
    }

    /// Saves the map before its records are removed from the log.
    Effect.Trim limit(Effect.Trim trim) {
        return saver.limit(replica.limit(trim));
    }

    void setAlarm() {
        if (wasReady != replica.isReady()) {
            wasReady = !wasReady;
            simulation.observers().readinessChanged(host, wasReady);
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
            replica.wake();
            saver.saveIfLogIsIncomplete();
            setAlarm();
        }
    }

    // --- requests of the replica

    @Override
    public void read(long read, Origin origin, long after, long upTo) {
        reads++;
        process.store().scheduleRead(simulation.random(), () -> finishRead(read, origin, after, upTo));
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
            replica.recordsMissing(read, gapEnd);
        } else if (run == null) {
            replica.recordsRead(read, after, List.of());
        } else {
            List<LoggedRecord> records = new ArrayList<>();
            for (int k = 0; k < run.count(); k++) {
                byte[] content = simulation.encoder().content(run, k);
                if (content != null && (!host.runsRelease02() || Release02.canDecode(content))) {
                    records.add(new LoggedRecord(run.first() + k, run.clock() - (run.count() - 1 - k), content));
                }
            }
            saver.applied(
                    run, records.isEmpty() ? Long.MAX_VALUE : records.getFirst().number());
            replica.recordsRead(read, run.end().number(), records);
        }
        setAlarm();
    }

    @Override
    public void append(StateRecord record) {
        add(record, Quorum.ONE);
    }

    @Override
    public void send(long link, byte[] message) {
        process.send(List.of(link), new Message.StateSync(message));
    }

    @Override
    public void post(Event event) {
        queue().scheduleAfter(0, () -> process.handle(event));
    }

    @Override
    public void changed(List<StateEvent> events) {
        simulation.observers().keysChanged(host, events);
    }

    @Override
    public RolloutHost rollouts() {
        return rollouts;
    }

    @Override
    public boolean verifiesCopies() {
        return simulation.hasSecurity();
    }

    @Override
    public void warn(String text) {
        simulation.observers().faultInjected(host + ": " + text);
    }

    @Override
    public boolean mustJoin() {
        return host.settings().hasSeeds() && !host.runsRelease02();
    }

    @Override
    public ClusterNotes savedNotes() {
        return host.runsRelease02() ? ClusterNotes.NONE : disk.savedNotes();
    }

    @Override
    public void saveNotes(ClusterNotes notes, Runnable done) {
        if (!host.runsRelease02()) {
            disk.saveNotes(notes);
        }
        done.run();
    }

    @Override
    public void saveMap(Runnable done) {
        saver.save();
        done.run();
    }

    @Override
    public Status status() {
        return host.status();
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
