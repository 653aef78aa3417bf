package dev.rumor.simulation.swarm;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/// Injects the faults that mislead a failure detector. They have their own random numbers, so they do not change
/// which other faults a seed chooses.
final class Outages {

    private enum Kind {
        BROKEN_LINK,
        /// Loses some or all messages in one direction.
        ONE_WAY_LOSS,
        DIAL_ONLY,
        HUB_AND_SPOKES,
        /// Two sites, and one host that reaches both.
        GATEWAY,
        /// Two sites with a single link between them.
        TUNNEL,
        PARTITION,
        PAUSE,
        LATE_LOOP,
        LOSSY_HOST,
        /// Up to half of the hosts lose power at the same time.
        RACK,
        KILL,
        STOP,
        /// Starts the hosts that other outages have stopped.
        START,
        /// Repairs the network and the event loops.
        REPAIR
    }

    private final Simulation simulation;
    private final SplittableRandom random;
    private final int hosts;
    private final Set<SimulatedHost> down = new HashSet<>();
    private final Set<SimulatedHost> late = new HashSet<>();

    /// Whether no link is missing. Only the kinds up to [Kind#PARTITION] remove links.
    private boolean isComplete = true;

    Outages(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.random = random;
        this.hosts = simulation.hosts().size();
    }

    void injectOneIn(int steps) {
        if (random.nextInt(steps) == 0) {
            inject();
        }
    }

    void inject() {
        SimulatedHost host = simulation.host(random.nextInt(hosts));
        SimulatedHost other = simulation.host((host.number() + 1 + random.nextInt(hosts - 1)) % hosts);
        int site = 1 + random.nextInt(hosts - 1);
        Kind kind = Kind.values()[random.nextInt(Kind.values().length)];
        isComplete &= kind.compareTo(Kind.PARTITION) > 0;
        switch (kind) {
            case BROKEN_LINK -> simulation.breakLink(host, other);
            case ONE_WAY_LOSS -> simulation.loseMessages(host, other, random.nextBoolean() ? 1 : randomLoss());
            case DIAL_ONLY -> simulation.allowOnlyDialling(host);
            case HUB_AND_SPOKES -> simulation.partition(Partition.hub(host.number()), "hub " + host + " and spokes");
            case GATEWAY ->
                simulation.partition(
                        Partition.sites(site).withGateway(host.number()), describe(site) + ", gateway " + host);
            case TUNNEL -> connectSitesByOneLink(site);
            case PARTITION -> partition();
            case PAUSE -> host.pause(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 2_001 : 30_000)));
            case LATE_LOOP -> delayLoop(host);
            case LOSSY_HOST -> simulation.loseMessages(host, randomLoss());
            case RACK -> powerOffRack(host.number());
            case KILL -> takeDown(host, SimulatedHost::kill);
            case STOP -> takeDown(host, SimulatedHost::stop);
            case START -> startHosts();
            case REPAIR -> repairNetworkAndLoops();
        }
    }

    private double randomLoss() {
        return random.nextDouble(0.05, 0.4);
    }

    private String describe(int site) {
        return "two sites, the second from " + simulation.host(site);
    }

    private void connectSitesByOneLink(int site) {
        int one = random.nextInt(site);
        int other = random.nextInt(site, hosts);
        simulation.partition(
                Partition.sites(site).withLink(one, other),
                describe(site) + ", link between " + simulation.host(one) + " and " + simulation.host(other));
    }

    private void partition() {
        Partition.Shape shape = Partition.Shape.values()[random.nextInt(Partition.Shape.values().length)];
        simulation.partition(shape.create(hosts, random), "partition " + shape);
    }

    private void delayLoop(SimulatedHost host) {
        late.add(host);
        host.setLoopDelay(Delay.uniform(Duration.ofMillis(20), Duration.ofMillis(100 + random.nextInt(3_000))));
    }

    private void powerOffRack(int first) {
        int size = 1 + random.nextInt(hosts / 2);
        for (int k = 0; k < size; k++) {
            takeDown(simulation.host((first + k) % hosts), SimulatedHost::powerOff);
        }
    }

    private void takeDown(SimulatedHost host, Consumer<SimulatedHost> fault) {
        down.add(host);
        fault.accept(host);
    }

    /// Whether a process supervisor cannot restart this host.
    boolean keepsDown(SimulatedHost host) {
        return down.contains(host);
    }

    boolean isComplete() {
        return isComplete;
    }

    // --- repair

    /// Leaves only links that are good or dead, and processes that run or are down.
    void makeConstant() {
        simulation.endPartialLoss();
        simulation.hosts().stream().filter(late::remove).forEach(host -> host.setLoopDelay(Delay.NONE));
    }

    private void repairNetworkAndLoops() {
        makeConstant();
        isComplete = true;
        simulation.repairLinks();
        simulation.healPartition();
    }

    private void startHosts() {
        simulation.hosts().stream().filter(down::remove).forEach(SimulatedHost::start);
    }

    void repair() {
        repairNetworkAndLoops();
        startHosts();
    }
}
