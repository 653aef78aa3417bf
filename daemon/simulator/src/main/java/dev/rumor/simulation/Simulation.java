package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.node.Node;
import dev.rumor.simulation.disk.InitialEntries;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedNetwork;
import dev.rumor.simulation.time.EventQueue;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.history.StoredHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/// A cluster in virtual time. This class has a method for each fault of the network, and [SimulatedHost] has one
/// for each fault of a host.
public final class Simulation {

    /// The release that the hosts run, unless another one is installed.
    public static final String SOFTWARE = "0.8.0";

    /// The release from which a cluster can be upgraded while it runs. The simulator runs the current code for it.
    public static final String PREVIOUS_SOFTWARE = "0.7.0";

    /// The wall clock at the start of each simulation, in milliseconds since 1970.
    static final long START_MILLIS = 1_800_000_000_000L;

    private static final int MAX_SEED_HOSTS = 3;
    private static final String CLUSTER = "simulated";

    /// The software in the member list of an existing cluster, before the hosts have started. It has no release
    /// number, so the cluster version waits until each host has published the release that it runs.
    private static final String INITIAL_SOFTWARE = "simulated";

    private final SimulationOptions options;
    private final EventQueue queue = new EventQueue();
    private final SplittableRandom random;
    private final SimulatedNetwork network;
    private final List<SimulationObserver> observers = new CopyOnWriteArrayList<>();
    private final RecordEncoder encoder = new RecordEncoder();
    private final Exemptions exemptions = new Exemptions();
    private final List<SimulatedHost> hosts = new ArrayList<>();
    private final Map<String, SimulatedHost> hostsByName = new HashMap<>();
    private final List<String> names = new ArrayList<>();

    /// Null if the hosts have no replicated map.
    private Limits keyLimits;

    private StoredHistory.Options history = new StoredHistory.Options(10, 64 << 20, 8 << 20);

    private int keptRemovals = Removal.MAX_KEPT;

    /// Null if the nodes run their failure detectors.
    private SimulatedOracle oracle;

    private long lastRequest;
    private boolean hasSecurity;
    private SimulatedGates gates = SimulatedGates.NONE;
    private Partition partition = Partition.NONE;
    private final BitSet cutOff = new BitSet();
    private final Set<String> cutOffZones = new HashSet<>();

    public Simulation(SimulationOptions options) {
        this.options = options;
        this.random = new SplittableRandom(options.seed());
        this.network = new SimulatedNetwork(queue, random.split(), options.network(), options.zones());
        int digits = Integer.toString(options.hosts()).length();
        for (int k = 1; k <= options.hosts(); k++) {
            names.add("n" + "0".repeat(digits - Integer.toString(k).length()) + k);
        }
        InitialEntries members = hasInitialMembers() ? new InitialEntries(initialMembers()) : null;
        for (int k = 0; k < options.hosts(); k++) {
            SimulatedDisk disk =
                    members == null ? new SimulatedDisk(options.disks().keepsHistory()) : memberDisk(members, k);
            SimulatedHost host = new SimulatedHost(this, k, names.get(k), disk, random.split());
            hosts.add(host);
            hostsByName.put(host.name(), host);
        }
    }

    private SimulatedDisk memberDisk(InitialEntries members, int host) {
        return new SimulatedDisk(
                options.disks().keepsHistory(), members.list().get(host).origin(), members);
    }

    private boolean hasInitialMembers() {
        return options.existingCluster() && options.usesConnections();
    }

    /// Returns the entries of all hosts, sorted. Each host has joined 1 ms after the previous one.
    private List<Entry> initialMembers() {
        List<Entry> members = new ArrayList<>(names.size());
        for (String name : names) {
            String zone = options.zones().zoneOf(members.size());
            Settings settings = settings(name, false, INITIAL_SOFTWARE);
            Member member = new Member(
                    new Origin(name, random.nextInt(Origin.MAX_TAG)),
                    START_MILLIS,
                    true,
                    START_MILLIS - names.size() + members.size(),
                    settings.isEphemeral(),
                    settings.addresses(),
                    settings.software(),
                    Proof.NONE,
                    zone.isEmpty() ? Details.NONE : Details.NONE.with(Details.ZONE, zone));
            members.add(member.withProof(
                    new SimulatedSignatures(name, encoder).sign(member.statement(settings.cluster()))));
        }
        return members;
    }

    /// Puts one record of each member on all disks, as if an existing cluster had exchanged them a minute ago. Call
    /// this after the observers were added, and before the start.
    public void storeFirstRecords(int bytesEach) {
        long clock = START_MILLIS - Duration.ofMinutes(1).toMillis() << Run.CLOCK_COUNTER_BITS;
        List<Run.Draft> drafts = List.of(encoder.draft(1, bytesEach));
        List<Run> runs = hosts.stream()
                .map(host ->
                        encoder.encode(new Effect.AppendOwn(host.disk().origin(), Position.START, 1, clock, drafts)))
                .toList();
        runs.forEach(run -> tell(observer -> observer.storedBeforeStart(run)));
        hosts.forEach(host -> runs.forEach(run -> host.disk().prepare(new Effect.Append(run))));
    }

    /// Lets the maps forget removed origins earlier than those of a daemon.
    public void setKeptRemovals(int count) {
        keptRemovals = count;
    }

    int keptRemovals() {
        return keptRemovals;
    }

    public SimulationOptions options() {
        return options;
    }

    public void observe(SimulationObserver observer) {
        observers.add(observer);
    }

    /// All processes that start from now on have a replicated map.
    public void useKeys() {
        useKeys(new Limits(100_000, 1L << 30, 1 << 20));
    }

    public void useKeys(Limits limits) {
        keyLimits = limits;
    }

    public void useGates(SimulatedGates newGates) {
        gates = newGates;
    }

    public SimulatedGates gates() {
        return gates;
    }

    public Limits keyLimits() {
        return keyLimits;
    }

    boolean hasKeys() {
        return keyLimits != null;
    }

    // --- time

    /// Nanoseconds since the start of the simulation.
    public long now() {
        return queue.now();
    }

    /// The correct time, in milliseconds since 1970.
    public long wallMillis() {
        return START_MILLIS + now() / 1_000_000;
    }

    public void scheduleAfter(Duration delay, Runnable action) {
        queue.scheduleAfter(delay.toNanos(), action);
    }

    public void run(Duration time) {
        queue.runUntil(queue.now() + time.toNanos());
    }

    /// The number of events that the simulation has processed.
    public long events() {
        return queue.executed();
    }

    // --- hosts

    public List<SimulatedHost> hosts() {
        return Collections.unmodifiableList(hosts);
    }

    public SimulatedHost host(int number) {
        return hosts.get(number);
    }

    /// Returns null if there is no host with this name.
    SimulatedHost host(String name) {
        return hostsByName.get(name);
    }

    public void start() {
        start(Duration.ZERO);
    }

    /// Starts all hosts.
    ///
    /// @param interval time between two hosts that join; the hosts of an existing cluster start at the same time
    public void start(Duration interval) {
        for (SimulatedHost host : hosts) {
            if (options.existingCluster() || host.number() == 0) {
                host.start();
            } else {
                queue.scheduleAfter(interval.toNanos() * host.number(), host::start);
            }
        }
    }

    // --- network faults

    /// @param description text for the observers
    public void partition(Partition partition, String description) {
        reportFault(description);
        this.partition = partition;
        Partition effective = withoutCutOffZones(withoutCutOffHosts(partition));
        network.setPartition(effective);
        if (oracle != null) {
            oracle.partitionChanged(effective);
        }
    }

    private Partition withoutCutOffHosts(Partition open) {
        BitSet cut = (BitSet) cutOff.clone();
        return cut.isEmpty() ? open : (from, to) -> !cut.get(from) && !cut.get(to) && open.allows(from, to);
    }

    private Partition withoutCutOffZones(Partition open) {
        if (cutOffZones.isEmpty()) {
            return open;
        }
        List<String> cut = List.copyOf(cutOffZones);
        int[] side = hosts.stream().mapToInt(host -> cut.indexOf(host.zone())).toArray();
        return (from, to) -> side[from] == side[to] && open.allows(from, to);
    }

    /// Blocks all messages between a zone and the other zones. A change of the partition does not end this.
    public void setZoneCutOff(String zone, boolean isCutOff) {
        if (isCutOff ? cutOffZones.add(zone) : cutOffZones.remove(zone)) {
            partition(partition, "zone " + zone + (isCutOff ? " cut off" : " no longer cut off"));
        }
    }

    /// Blocks all messages of a host, as a wrong firewall rule does. A change of the partition does not end this.
    public void setCutOff(SimulatedHost host, boolean isCutOff) {
        if (cutOff.get(host.number()) != isCutOff) {
            cutOff.set(host.number(), isCutOff);
            partition(partition, host + (isCutOff ? " cut off" : " no longer cut off"));
        }
    }

    public void healPartition() {
        partition(Partition.NONE, "partition healed");
    }

    /// Blocks all messages between two hosts. A change of the partition does not end this.
    public void breakLink(SimulatedHost one, SimulatedHost other) {
        reportFault("link between " + one + " and " + other + " broken");
        network.setLoss(one, List.of(other), 1);
    }

    /// Loses a share of the messages in one direction; 1 blocks the direction.
    public void loseMessages(SimulatedHost from, SimulatedHost to, double share) {
        reportFault(Math.round(100 * share) + " % of the messages from " + from + " to " + to + " lost");
        network.setLoss(from, to, share);
    }

    /// Loses a share of the messages that this host sends or receives. This replaces the faults of its links.
    public void loseMessages(SimulatedHost host, double share) {
        reportFault(Math.round(100 * share) + " % of the messages from and to " + host + " lost");
        network.setLoss(host, hosts, share);
    }

    /// Repairs the links that lose some messages. Broken links remain broken.
    public void endPartialLoss() {
        reportFault("lossy links repaired");
        network.endPartialLoss();
    }

    /// The host can open connections, but accepts no new ones, as behind NAT.
    public void allowOnlyDialling(SimulatedHost host) {
        reportFault(host + " can only dial out");
        network.allowOnlyDialling(host);
    }

    /// Ends the faults of [#breakLink], [#loseMessages] and [#allowOnlyDialling].
    public void repairLinks() {
        reportFault("links repaired");
        network.repairLinks();
    }

    public void changeNetwork(NetworkConditions conditions) {
        reportFault("network " + conditions);
        network.setConditions(conditions);
    }

    /// Delays all messages in one direction for some time.
    public void stall(SimulatedHost from, SimulatedHost to, Duration time) {
        reportFault("messages from " + from + " to " + to + " stalled for " + time.toMillis() + " ms");
        network.stall(from, to, time.toNanos());
    }

    /// Limits the bandwidth in one direction; 0 removes the limit.
    public void limitBandwidth(SimulatedHost from, SimulatedHost to, long bytesPerSecond) {
        String limit = bytesPerSecond == 0 ? "unlimited" : "limited to " + bytesPerSecond + " bytes per second";
        reportFault("bandwidth from " + from + " to " + to + " " + limit);
        network.limitBandwidth(from, to, bytesPerSecond);
    }

    // --- shared by the hosts

    public SimulatedNetwork network() {
        return network;
    }

    EventQueue queue() {
        return queue;
    }

    SplittableRandom random() {
        return random;
    }

    /// Calls the observers in the order in which they were added.
    void tell(Consumer<SimulationObserver> call) {
        observers.forEach(call);
    }

    void reportFault(String description) {
        tell(observer -> observer.faultInjected(description));
    }

    public Exemptions exemptions() {
        return exemptions;
    }

    public RecordEncoder encoder() {
        return encoder;
    }

    long lastRequest() {
        return lastRequest;
    }

    /// Returns a number that identifies a client request.
    long nextRequest() {
        return ++lastRequest;
    }

    /// @param hasSeeds whether the node joins an existing cluster
    Settings settings(String name, boolean hasSeeds, String software) {
        return settings(name, name, hasSeeds, software);
    }

    Settings settings(String name, String hostName, boolean hasSeeds, String software) {
        Settings settings =
                options.configure().apply(Settings.of(name, CLUSTER, List.of(hostName + ":7400"), hasSeeds, software));
        return options.usesConnections() ? settings : settings.withFixedMembers(names);
    }

    /// Returns the names of the hosts that this host contacts to join the cluster: the first host and a few
    /// others, because the first one can be down.
    List<String> seedHosts(SimulatedHost host) {
        List<String> seeds = new ArrayList<>();
        for (int k = 0; k < hosts.size() && seeds.size() < MAX_SEED_HOSTS; k++) {
            int number = k == 0 ? 0 : options.existingCluster() ? random.nextInt(hosts.size()) : k;
            if (number != host.number() && !seeds.contains(names.get(number))) {
                seeds.add(names.get(number));
            }
        }
        return seeds;
    }

    /// Lets the nodes verify each other, as with security. Call this before they start.
    public void useSecurity() {
        hasSecurity = true;
    }

    public boolean hasSecurity() {
        return hasSecurity;
    }

    /// Replaces the failure detectors: the nodes learn of each crash, restart and change of the partition after this
    /// delay. Call this before they start.
    public void useOracle(Duration delay) {
        oracle = new SimulatedOracle(this, delay);
        observe(oracle);
    }

    Node createNode(SimulatedHost host, Settings settings) {
        Signatures signatures = hasSecurity ? new SimulatedSignatures(host.name(), encoder) : null;
        return oracle == null
                ? new Node(settings, random.split(), signatures)
                : Node.withOracle(settings, random.split(), signatures, oracle.of(host));
    }

    /// Sets the limits of the history and of the commits, for all processes that start from now on.
    public void useHistory(StoredHistory.Options options) {
        history = options;
    }

    StoredHistory.Options history() {
        return history;
    }
}
