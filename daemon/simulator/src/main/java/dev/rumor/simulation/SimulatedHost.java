package dev.rumor.simulation;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.node.Node;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.Endpoint;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.Replica;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.history.HistoryView;
import dev.rumor.state.rollout.RolloutEngine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/// A host of the simulated cluster: its disk, its clock, and at most one process. This class has a method for
/// each fault of a host and for each client request. Without a running process, client requests are ignored.
public final class SimulatedHost implements Endpoint {

    static final long NO_REQUEST = -1;

    private final Simulation simulation;
    private final RandomGenerator random;
    private final int number;
    private final String name;
    private final boolean isEphemeral;
    private final LateLoop lateLoop;
    private SimulatedDisk disk;
    private Delay syncDelay;
    private Delay commitDelay;
    private long commitsRefusedUntil;
    private Limits keyLimits;
    private Delay readDelay;
    private long clockOffsetMillis;
    private int starts;
    private boolean isTransient;
    private String zone;
    private boolean isPoweredOff;

    /// Null while no process is running.
    private SimulatedProcess process;

    /// Null while no process is running, and if the process runs another [Core].
    private Node node;

    private Settings settings;
    private List<String> seeds = List.of();

    /// What the next process reports as its software.
    private String software = Simulation.SOFTWARE;

    SimulatedHost(Simulation simulation, int number, String name, SimulatedDisk disk, RandomGenerator random) {
        this.simulation = simulation;
        this.number = number;
        this.name = name;
        this.disk = disk;
        this.random = random;
        this.lateLoop = new LateLoop(simulation.queue(), random, this::pause);
        this.syncDelay = simulation.options().disks().syncDelay();
        this.zone = simulation.options().zones().zoneOf(number);
        this.readDelay = simulation.options().disks().readDelay();
        this.isEphemeral = simulation.settings(name, false, software).isEphemeral();
    }

    // --- start and stop

    /// Starts a process with a [Node], unless a process is already running. If the old process is still
    /// stopping, it ends immediately.
    public void start() {
        if (process != null && process.isStopping()) {
            endCleanly(process, "stopped");
        }
        if (process != null || !canOpenDisk()) {
            return;
        }
        SimulationOptions options = simulation.options();
        boolean isFounder = starts == 0 && (options.existingCluster() || number == 0);
        startNode(isFounder || !options.usesConnections() ? List.of() : simulation.seedHosts(this));
    }

    private boolean canOpenDisk() {
        return !ClusterVersion.supportedBy(software).isBefore(disk.clusterVersion());
    }

    /// Selects the release for the next start. A release does not start on the disk of a newer cluster.
    ///
    /// @param newSoftware see [ClusterVersion]
    public void install(String newSoftware) {
        reportFault("install " + newSoftware + " on " + this);
        software = newSoftware;
    }

    private void startNode(List<String> seeds) {
        settings = simulation.settings(
                name, simulation.host(number) == this ? name : name + "-clone", !seeds.isEmpty(), software);
        node = simulation.createNode(this, settings);
        start(node::handle, seeds);
        if (isTransient) {
            handle(new Event.DetailChanged(Details.TRANSIENT, "true"));
        }
        if (!zone.isEmpty()) {
            handle(new Event.DetailChanged(Details.ZONE, zone));
        }
    }

    /// Starts a process with this core.
    ///
    /// @param seeds names of the hosts that the process dials first
    public void start(Core core, List<String> seeds) {
        if (process != null) {
            throw new IllegalStateException(name + " is already running");
        }
        starts++;
        isPoweredOff = false;
        this.seeds = seeds;
        process = new SimulatedProcess(this, simulation, core, disk, random);
        simulation.tell(observer -> observer.processStarted(this));
        process.start(disk.start(wallMillis()), seeds);
    }

    /// The processes that start from now on are transient members, which leave the cluster when they stop.
    public void makeTransient() {
        isTransient = true;
    }

    boolean isTransient() {
        return isTransient;
    }

    /// The processes that start from now on have this value in the tag `zone`, instead of the one from
    /// [SimulationOptions#zones].
    public void setZone(String newZone) {
        zone = newZone;
    }

    @Override
    public String zone() {
        return zone;
    }

    /// Stops the process cleanly, so that it loses no writes. This takes some milliseconds.
    public void stop() {
        reportFault("stop " + this);
        if (process != null && isTransient) {
            process.leaveAndStop(simulation.nextRequest());
        } else if (process != null) {
            process.stop(false);
        }
    }

    /// Stops the process because the whole host stops.
    public void shutDown() {
        reportFault("shut down " + this);
        if (process != null) {
            process.stop(true);
        }
    }

    void endCleanly(SimulatedProcess ending, String reason) {
        if (!ending.hasEnded()) {
            end(ending, true, false, reason);
        }
    }

    private void end(SimulatedProcess ending, boolean isClean, boolean isSilent, String reason) {
        process = null;
        node = null;
        ending.end(isClean, isSilent);
        if (isEphemeral) {
            disk = new SimulatedDisk(simulation.options().disks().keepsHistory());
        }
        simulation.tell(observer -> observer.processEnded(this, reason));
    }

    // --- faults

    private void reportFault(String description) {
        simulation.reportFault(description);
    }

    /// Kills the process. The operating system closes its connections.
    public void kill() {
        reportFault("kill " + this);
        kill(false);
    }

    /// Kills the process and leaves its connections open until the peers detect that it is silent. Attempts
    /// to connect time out until the next start.
    public void powerOff() {
        reportFault("power off " + this);
        isPoweredOff = true;
        kill(true);
    }

    private void kill(boolean isSilent) {
        if (process != null) {
            end(process, false, isSilent, "");
        }
    }

    /// Pauses the process, as a long garbage collection does. The process handles the missed events afterwards.
    public void pause(Duration time) {
        reportFault("pause " + this + " for " + time.toMillis() + " ms");
        pause(time.toNanos());
    }

    private void pause(long nanos) {
        if (process != null) {
            process.pause(nanos);
        }
    }

    /// Makes each turn of the event loop late by this delay, also in later processes. [Delay#NONE] ends this.
    public void setLoopDelay(Delay delay) {
        reportFault("event loop of " + this + " late by " + delay);
        lateLoop.setDelay(delay);
    }

    public void resume() {
        reportFault("resume " + this);
        if (process != null) {
            process.resume();
        }
    }

    /// Sets the difference between the wall clock of this host and the correct time.
    public void setClockOffset(Duration offset) {
        reportFault("clock of " + this + " off by " + offset.toMillis() + " ms");
        clockOffsetMillis = offset.toMillis();
    }

    /// @param description what the new disk contains, for the observers
    public void replaceDisk(SimulatedDisk newDisk, String description) {
        reportFault("disk of " + this + ": replaced with " + description);
        if (process != null) {
            throw new IllegalStateException("stop " + name + " before you replace its disk");
        }
        disk = newDisk;
    }

    /// Starts a second process with the same name on a copy of the disk, as happens when someone clones a
    /// virtual machine. The clone opens connections but does not accept any.
    ///
    /// @return a host that is not part of [Simulation#hosts]
    public SimulatedHost startClone() {
        reportFault("disk of " + this + " cloned, and a second process started on it");
        SimulatedHost clone = createClone();
        clone.software = software;
        clone.zone = zone;
        if (clone.canOpenDisk()) {
            clone.startNode(simulation.seedHosts(this));
        }
        return clone;
    }

    /// Whether the data directory is refused, because another process has run with a copy of it.
    public boolean isDuplicate() {
        return disk.identity().filter(each -> !each.holder().isEmpty()).isPresent();
    }

    /// Restarts the process after `rumor data take-over`.
    public void takeOver() {
        reportFault(this + " takes over");
        if (process != null) {
            endCleanly(process, "stopped");
        }
        disk.setIdentity(new Event.IdentityLoaded("", wallMillis(), true));
        start();
    }

    SimulatedHost createClone() {
        return new SimulatedHost(
                simulation,
                number,
                name,
                disk.copy(1, false),
                simulation.random().split());
    }

    /// Damages a run on the disk. The node detects the damage when it reads the run.
    public void corruptDisk(Run run) {
        reportFault("disk of " + this + " corrupted: " + run);
        disk.corrupt(run);
        simulation.tell(observer -> observer.diskCorrupted(this, run));
    }

    /// Changes the duration of a disk sync.
    public void setSyncDelay(Delay delay) {
        reportFault("disk of " + this + " syncs in " + delay);
        syncDelay = delay;
        if (process != null) {
            process.store().setSyncDelay(delay);
        }
    }

    /// Reads remain slow and can overtake each other, but none stalls for a multiple of the usual time.
    public void endReadStalls() {
        if (readDelay instanceof Delay.Pareto stalling) {
            setReadDelay(new Delay.Uniform(stalling.minNanos(), 2 * stalling.medianNanos()));
        }
    }

    public void setReadDelay(Delay delay) {
        readDelay = delay;
        if (process != null) {
            process.store().setReadDelay(readDelay);
        }
    }

    /// Makes all writes of the process wait. The disk has space again after [#freeDisk], and for the next process.
    public void fillDisk() {
        reportFault("disk of " + this + " full");
        if (process != null) {
            process.store().fill();
        }
    }

    public void freeDisk() {
        if (isDiskFull()) {
            reportFault("disk of " + this + " has space");
            process.store().free();
        }
    }

    public boolean isDiskFull() {
        return process != null && process.store().isFull();
    }

    // --- client requests

    /// Broadcasts records without waiting for other members.
    ///
    /// @return number of the request, which the answers repeat; -1 if no process is running
    public long broadcast(int records, int bytesEach) {
        return broadcast(records, bytesEach, Quorum.ONE);
    }

    /// @return see [#broadcast(int, int)]
    public long broadcast(int records, int bytesEach, Quorum quorum) {
        return broadcast(simulation.encoder().draft(records, bytesEach), quorum);
    }

    /// Broadcasts a record that only this cluster version can apply.
    ///
    /// @return see [#broadcast(int, int)]
    public long broadcast(ClusterVersion needed) {
        return broadcast(new Run.Draft(simulation.encoder().draft(1, 1).records(), needed), Quorum.ONE);
    }

    private long broadcast(Run.Draft draft, Quorum quorum) {
        if (process == null) {
            return NO_REQUEST;
        }
        long request = simulation.nextRequest();
        simulation.tell(observer -> observer.broadcastRequested(this, request, draft.count()));
        handle(new Event.BroadcastRequested(request, draft, quorum, wallMillis()));
        return request;
    }

    /// Writes keys. Requires [Simulation#useKeys].
    ///
    /// @return see [#broadcast(int, int)]; also -1 if the request is rejected
    public long write(List<Draft> drafts) {
        return write(drafts, Attributes.NONE);
    }

    /// @param attributes those of all changes
    public long write(List<Draft> drafts, Attributes attributes) {
        return write(drafts, attributes, Quorum.ONE);
    }

    public long write(List<Draft> drafts, Attributes attributes, Quorum quorum) {
        return process == null ? NO_REQUEST : process.replica().write(drafts, attributes, quorum);
    }

    /// Starts, aborts, resumes or promotes a rollout. Requires [Simulation#useKeys].
    ///
    /// @return see [#write(List)]
    public long changeRollout(Function<RolloutEngine, Preparation> request) {
        return process == null || isPaused() ? NO_REQUEST : process.replica().changeRollout(request);
    }

    /// Notifies the running process that its [SimulatedGates] have a new result.
    public void gatesChanged() {
        process.replica().gatesChanged();
    }

    /// Asks which members have stored a record.
    ///
    /// @return see [#broadcast(int, int)]
    public long requestStatus(Origin of, long record) {
        return request(request -> new Event.StatusRequested(request, of, record));
    }

    /// Whether the replicated map waits for the disk.
    public boolean isReadingKeys() {
        return process != null && process.replica().isReading();
    }

    /// Whether a commit of the keys has not ended yet.
    public boolean isCommittingKeys() {
        return process != null && process.replica().isCommitting();
    }

    /// Empty while the query would have to wait for a commit.
    public <T> Optional<T> queryHistory(String key, boolean isPrefix, Function<HistoryView, T> query) {
        return process.replica().queryHistory(key, isPrefix, query);
    }

    /// @param delay replaces the time of a sync for the commits of the keys; null for that time
    public void setCommitDelay(Delay delay) {
        commitDelay = delay;
    }

    Delay commitDelay() {
        return commitDelay == null ? syncDelay() : commitDelay;
    }

    /// The commits of the keys fail for this time, while the log works.
    public void refuseCommits(Duration duration) {
        commitsRefusedUntil = simulation.now() + duration.toNanos();
    }

    public boolean refusesCommits() {
        return simulation.now() < commitsRefusedUntil;
    }

    /// @param limits replace those of the simulation from the next start on; null for these
    public void setKeyLimits(Limits limits) {
        keyLimits = limits;
    }

    Limits keyLimits() {
        return keyLimits == null ? simulation.keyLimits() : keyLimits;
    }

    /// The replicated map, or null if no process is running.
    public Replica replica() {
        return process == null ? null : process.replica().replica();
    }

    /// Makes the node leave the cluster. Then the process ends.
    ///
    /// @return see [#broadcast(int, int)]
    public long leave(Duration timeout) {
        reportFault(this + " leaves");
        return request(request -> new Event.LeaveRequested(request, timeout));
    }

    /// @return see [#broadcast(int, int)]
    public long evict(SimulatedHost other, boolean isForced) {
        reportFault(this + " evicts " + other);
        return request(
                request -> new Event.EvictRequested(request, other.name(), isForced, SimulatedSignatures.APPROVAL));
    }

    private long request(LongFunction<Event> event) {
        if (process == null) {
            return NO_REQUEST;
        }
        long request = simulation.nextRequest();
        handle(event.apply(request));
        return request;
    }

    /// Reads consecutive runs that follow `after`, like a client that reads records. A process must be running.
    ///
    /// @return empty if the first run is not readable
    public List<Run> read(Origin of, Position after, Position upTo, int maxBytes) {
        return process.store().read(of, after, upTo, maxBytes);
    }

    /// Makes the process dial another host from time to time, as a daemon does with its seeds.
    public void addSeed(SimulatedHost other) {
        if (process != null) {
            process.addSeed(other.name());
        }
    }

    // --- state

    public String name() {
        return name;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    Delay readDelay() {
        return readDelay;
    }

    Delay syncDelay() {
        return syncDelay;
    }

    /// The seeds with which the running or the last process has started.
    public List<String> seeds() {
        return seeds;
    }

    /// The number of processes that were started on this host.
    public int starts() {
        return starts;
    }

    public boolean isPaused() {
        return process != null && process.isPaused();
    }

    /// The node, or null while the process is stopped.
    public Node node() {
        return node;
    }

    /// The state of the node. Call this only while the process runs.
    public Status status() {
        return node.status();
    }

    /// The settings of the running or the last node, or null if none was started.
    public Settings settings() {
        return settings;
    }

    /// The origin of the records that the process broadcasts, or null if it cannot broadcast yet.
    public Origin origin() {
        return process == null ? null : process.origin();
    }

    /// The wall clock of this host, in milliseconds since 1970.
    public long wallMillis() {
        return simulation.wallMillis() + clockOffsetMillis;
    }

    public List<SimulatedConnection> connections() {
        return process == null ? List.of() : process.connections();
    }

    /// Returns the host that this link connects to, or null if the link has ended.
    public SimulatedHost peer(long link) {
        if (!simulation.options().usesConnections()) {
            return simulation.host((int) link);
        }
        SimulatedConnection connection = process == null ? null : process.connection(link);
        return connection == null ? null : (SimulatedHost) connection.peer(this);
    }

    /// Whether the node can send messages to the node of the other host: it has a connection on which it has
    /// identified that node, or uses datagrams.
    public boolean isLinked(SimulatedHost other) {
        return !simulation.options().usesConnections()
                || connections().stream()
                        .anyMatch(connection -> connection.peer(this) == other && isAccepted(connection));
    }

    // --- called by the network

    @Override
    public int number() {
        return number;
    }

    @Override
    public boolean isUp() {
        return process != null;
    }

    @Override
    public boolean isPoweredOff() {
        return isPoweredOff;
    }

    @Override
    public void connected(SimulatedConnection connection, boolean isDialler) {
        if (process != null) {
            process.connected(connection, isDialler);
        } else {
            connection.abort(this, false);
        }
    }

    @Override
    public void disconnected(SimulatedConnection connection) {
        if (process != null) {
            process.disconnected(connection);
        }
    }

    @Override
    public void dialFailed(Endpoint to) {
        if (process != null) {
            process.dialFailed((SimulatedHost) to);
        }
    }

    @Override
    public void handle(Event event) {
        if (process != null) {
            process.handle(event);
        }
    }

    @Override
    public boolean isAccepted(SimulatedConnection connection) {
        return process != null && process.isAccepted(connection);
    }

    @Override
    public void reportSent(Endpoint to, Message message, int bytes) {
        simulation.tell(observer -> observer.messageSent(this, (SimulatedHost) to, message, bytes));
    }

    @Override
    public void reportReceived(Endpoint from, Message message, int bytes) {
        simulation.tell(observer -> observer.messageReceived((SimulatedHost) from, this, message, bytes));
    }

    @Override
    public void reportArrived(Endpoint from, long delayNanos, boolean canAnswer) {
        simulation.tell(observer -> observer.messageArrived((SimulatedHost) from, this, delayNanos, canAnswer));
    }

    @Override
    public String toString() {
        return name;
    }
}
