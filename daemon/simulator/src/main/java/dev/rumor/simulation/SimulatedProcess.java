package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.disk.SimulatedStore;
import dev.rumor.simulation.network.MessageSize;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.time.EventQueue;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A process on a [SimulatedHost], from its start to its end. It passes each event to the core and performs the
/// effects. The core gets their results as later events.
final class SimulatedProcess implements SimulatedStore.Listener {

    /// The minimum time until an alarm. Without it, virtual time would not advance if the core always requested
    /// an immediate alarm.
    private static final long MIN_ALARM_NANOS = 1_000;

    /// How often a process that stops checks whether its writes and reads are complete.
    private static final long STOP_CHECK_NANOS = 1_000_000;

    private static final int MAX_STOP_CHECKS = 1_000;

    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(2);

    /// Runs at the time of the alarm. It is outdated if [#alarmTask] has changed in the meantime.
    private final class AlarmTask extends EventQueue.Task {
        @Override
        protected void run() {
            if (this == alarmTask) {
                alarmTask = null;
                checkAlarm();
            }
        }
    }

    private final SimulatedHost host;
    private final Simulation simulation;
    private final EventQueue queue;
    private final Core core;
    private final SimulatedStore store;
    private final SimulatedDialer dialer;
    private final long startedAt;

    /// The open connections by number. The core calls this number a link.
    private final Map<Long, SimulatedConnection> connections = new LinkedHashMap<>();

    private final Map<Long, String> memberByLink = new HashMap<>();

    /// Null if the processes use connections.
    private final DatagramSender datagrams;

    /// When to wake the core, in its own time; [Long#MAX_VALUE] if it has not requested an alarm.
    private long alarm = Long.MAX_VALUE;

    /// Null if no check of the alarm is scheduled.
    private AlarmTask alarmTask;

    /// When [#alarmTask] runs, in the time of the simulation.
    private long alarmCheckAt;

    /// Null if the hosts of this simulation have no replicated map.
    private final SimulatedReplica replica;

    private Origin origin;
    private List<String> seedNames = List.of();
    private final Set<String> unreachedSeeds = new HashSet<>();
    private final Set<Long> leaveRequests = new HashSet<>();
    private boolean isStopping;
    private boolean hasEnded;

    /// The events that arrived during a pause; null if the process is not paused.
    private ArrayDeque<Event> delayedEvents;

    /// The reads that finished during a pause.
    private final List<Effect.SendRuns> delayedReads = new ArrayList<>();

    SimulatedProcess(SimulatedHost host, Simulation simulation, Core core, SimulatedDisk disk, RandomGenerator random) {
        this.host = host;
        this.simulation = simulation;
        this.queue = simulation.queue();
        this.core = core;
        this.store =
                new SimulatedStore(queue, random, disk, host.syncDelay(), host.readDelay(), host::wallMillis, this);
        this.dialer = new SimulatedDialer(queue, random, this::dial, this::presentMembers);
        this.datagrams = simulation.options().usesConnections() ? null : new DatagramSender(simulation, host);
        this.replica = simulation.hasKeys() ? new SimulatedReplica(host, simulation, this, disk) : null;
        this.startedAt = queue.now();
    }

    // --- events and effects

    @Override
    public void handle(Event event) {
        if (hasEnded) {
            return;
        }
        if (delayedEvents != null) {
            delayedEvents.add(event);
            return;
        }
        if (event instanceof Event.LeaveRequested leave) {
            leaveRequests.add(leave.request());
        }
        if (replica != null) {

            replica.eventOccurred(event);
        }
        List<Effect> effects = core.handle(event, now());
        simulation.tell(observer -> observer.eventHandled(host, event, effects));
        for (int k = 0; k < effects.size(); k++) {
            perform(effects.get(k));
            if (replica != null) {
                replica.effectPerformed(effects.get(k));
            }
        }
        flushDatagrams();
    }

    private void flushDatagrams() {
        if (datagrams != null) {
            datagrams.flush();
        }
    }

    private void perform(Effect effect) {
        switch (effect) {
            case Effect.Send(List<Long> links, Message message) -> send(links, message);
            case Effect.SendRuns send -> store.read(send);
            case Effect.SetAlarm(long time) -> setAlarm(time);
            case Effect.AppendOwn own -> appendOwn(own);
            case Effect.Append _,
                    Effect.OpenOrigin _,
                    Effect.Skip _,
                    Effect.MoveRecords _,
                    Effect.Forget _,
                    Effect.SaveEntry _,
                    Effect.SaveClusterVersion _,
                    Effect.DeleteEntry _ -> store.write(effect);
            case Effect.Trim trim -> {
                if (replica == null) {
                    store.write(trim);
                }
            }
            case Effect.Ready ready -> origin = ready.origin();
            case Effect.RefuseIdentity refusal ->
                host.disk().setIdentity(new Event.IdentityLoaded(refusal.holder(), 0, false));
            case Effect.Stop stop -> endSoon(stop.reason());
            case Effect.Accept accept -> accept(accept);
            case Effect.Close close -> close(close);
            case Effect.Connect connect -> connect(connect.name());
            case Effect.Disconnect disconnect -> dialer.removeMember(disconnect.name());
            case Effect.Complete complete -> stopIfLeft(complete.request());
            case Effect.Warn _,
                    Effect.Acknowledge _,
                    Effect.Confirm _,
                    Effect.Reject _,
                    Effect.ReportStatus _,
                    Effect.ReceiveState _,
                    Effect.Deliver _ -> {}
        }
    }

    /// The core changes its alarm often. To keep the event queue short, a later alarm does not schedule a check:
    /// the existing check runs earlier than necessary and schedules the next one.
    private void setAlarm(long time) {
        alarm = time;
        if (time == Long.MAX_VALUE) {
            return;
        }
        long due = Math.max(queue.now() + MIN_ALARM_NANOS, startedAt + time);
        if (alarmTask == null || due < alarmCheckAt) {
            alarmCheckAt = due;
            alarmTask = new AlarmTask();
            queue.scheduleAt(due, alarmTask);
        }
    }

    private void checkAlarm() {
        if (hasEnded) {
            return;
        }
        if (alarm > now()) {
            setAlarm(alarm);
            return;
        }
        alarm = Long.MAX_VALUE;
        handle(new Event.AlarmExpired());
    }

    private void appendOwn(Effect.AppendOwn own) {
        Run run = simulation.encoder().encode(own);
        simulation.tell(observer -> observer.recordsEncoded(host, run));
        store.write(new Effect.Append(run));
    }

    // --- sending

    void send(List<Long> links, Message message) {
        if (datagrams != null) {
            links.forEach(link -> datagrams.add(link, message));
            return;
        }
        int bytes = MessageSize.of(message);
        for (int k = 0; k < links.size(); k++) {
            SimulatedConnection connection = connections.get(links.get(k));
            if (connection != null) {
                connection.send(host, message, bytes);
            }
        }
    }

    @Override
    public void runsRead(Effect.SendRuns request, List<Run> runs) {
        if (delayedEvents != null) {
            delayedReads.add(request);
        } else if (runs.isEmpty()) {
            handle(new Event.NotSent(request.reference()));
        } else {
            send(request.links(), new Message.Runs(request.delivery(), runs));
            flushDatagrams();
            handle(new Event.Sent(request.reference(), runs.getLast().end()));
        }
    }

    // --- connections

    private long presentMembers() {
        return host.node() == null
                ? 0
                : host.status().members().stream()
                        .filter(each -> each.reachability() != Status.Reachability.ABSENT)
                        .count();
    }

    void addSeed(String name) {
        dialer.addSeed(name);
    }

    private void connect(String name) {
        if (datagrams == null) {
            dialer.addMember(name);
        }
    }

    private void dial(String name) {
        SimulatedHost other = simulation.host(name);
        if (other == null || other == host) {
            dialer.attemptEnded(name);
        } else {
            simulation.network().dial(host, other);
        }
    }

    void dialFailed(SimulatedHost to) {
        dialer.attemptEnded(to.name());
    }

    void connected(SimulatedConnection connection, boolean isDialler) {
        connections.put(connection.number(), connection);
        handle(new Event.Connected(connection.number(), isDialler));
        if (simulation.hasSecurity()) {
            handle(new Event.Authenticated(connection.number(), ((SimulatedHost) connection.peer(host)).name()));
        }
    }

    private void accept(Effect.Accept accept) {
        host.disk()
                .identity()
                .filter(Event.IdentityLoaded::takesOver)
                .ifPresent(
                        saved -> host.disk().setIdentity(new Event.IdentityLoaded("", saved.takeoverMillis(), false)));
        if (connections.containsKey(accept.link())) {
            connections.get(accept.link()).accept(host);
            memberByLink.put(accept.link(), accept.name());
            dialer.linked(accept.name());
            if (unreachedSeeds.remove(accept.name()) && unreachedSeeds.isEmpty()) {
                queue.scheduleAfter(0, () -> handle(new Event.SeedsReached(seedNames)));
            }
        }
    }

    void disconnected(SimulatedConnection connection) {
        if (connections.remove(connection.number()) == null) {
            return;
        }
        if (connection.dialler() == host) {
            dialer.attemptEnded(((SimulatedHost) connection.acceptor()).name());
        }
        String member = memberByLink.remove(connection.number());
        if (member != null) {
            dialer.linkLost(member);
        }
        handle(new Event.Disconnected(connection.number()));
    }

    private void close(Effect.Close close) {
        SimulatedConnection connection = connections.get(close.link());
        if (connection != null) {
            dialer.linkClosedByCore(close.name());
            connection.close(host);
        }
    }

    boolean isAccepted(SimulatedConnection connection) {
        return memberByLink.containsKey(connection.number());
    }

    /// Returns null if the link has ended.
    SimulatedConnection connection(long link) {
        return connections.get(link);
    }

    List<SimulatedConnection> connections() {
        return new ArrayList<>(connections.values());
    }

    // --- lifecycle

    void start(Event.Started started, List<String> seeds) {
        seedNames = List.copyOf(seeds);
        unreachedSeeds.addAll(seeds);
        handle(started);
        host.disk().identity().ifPresent(this::handle);
        if (!hasEnded) {
            seeds.forEach(dialer::addSeed);
        }
    }

    /// Stops after the core has sent its pending records.
    void stop(boolean isHostStopping) {
        isStopping = true;
        handle(new Event.StopRequested(isHostStopping));
        endWhenIdle(0);
    }

    /// Stops even if the node cannot leave.
    void leaveAndStop(long request) {
        isStopping = true;
        handle(new Event.LeaveRequested(request, LEAVE_TIMEOUT, true));
        queue.scheduleAfter(2 * LEAVE_TIMEOUT.toNanos(), () -> stop(false));
    }

    private void endWhenIdle(int checks) {
        queue.scheduleAfter(STOP_CHECK_NANOS, () -> {
            if (hasEnded) {
                return;
            }
            if (checks < MAX_STOP_CHECKS && (isPaused() || !store.isIdle())) {
                endWhenIdle(checks + 1);
            } else {
                connections.values().forEach(connection -> connection.close(host));
                endSoon("stopped");
            }
        });
    }

    private void stopIfLeft(long completed) {
        if (leaveRequests.contains(completed)) {
            endSoon("left");
        }
    }

    private void endSoon(String reason) {
        queue.scheduleAfter(0, () -> host.endCleanly(this, reason));
    }

    /// @param isClean whether the disk completes all pending writes; otherwise it can lose some
    /// @param isSilent true if the peers get no notice, as after a power failure
    void end(boolean isClean, boolean isSilent) {
        hasEnded = true;
        dialer.close();
        if (isClean && replica != null) {
            replica.closeCleanly();
        }
        store.close(isClean);
        connections.values().forEach(connection -> connection.abort(host, isSilent));
    }

    boolean isStopping() {
        return isStopping;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void pause(long nanos) {
        if (delayedEvents != null) {
            return;
        }
        ArrayDeque<Event> pause = new ArrayDeque<>();
        delayedEvents = pause;
        simulation.tell(observer -> observer.processPaused(host));
        queue.scheduleAfter(nanos, () -> {
            if (delayedEvents == pause && !hasEnded) {
                resume();
            }
        });
    }

    void resume() {
        if (delayedEvents != null) {
            ArrayDeque<Event> events = delayedEvents;
            delayedEvents = null;
            simulation.tell(observer -> observer.processResumed(host));
            events.forEach(this::handle);
            delayedReads.forEach(store::read);
            delayedReads.clear();
        }
    }

    boolean isPaused() {
        return delayedEvents != null;
    }

    /// Null if the hosts of this simulation have no replicated map.
    SimulatedReplica replica() {
        return replica;
    }

    SimulatedStore store() {
        return store;
    }

    /// The origin of the records that this process broadcasts, or null if it cannot broadcast yet.
    Origin origin() {
        return origin;
    }

    /// The time that the core gets with each event: nanoseconds since the start of the process.
    long now() {
        return queue.now() - startedAt;
    }
}
