package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.detection.DetectorChecker;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.LivenessCheck;
import dev.rumor.simulation.invariant.ReceiptChecker;
import dev.rumor.simulation.keys.DeploymentRun;
import dev.rumor.simulation.keys.KeyWorkload;
import dev.rumor.simulation.keys.RolloutWorkload;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.services.SickHostRun;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;

/// Runs a [Scenario] in four steps: it starts the cluster, broadcasts records and injects faults, repairs all
/// faults, and checks that the cluster converges. Then it runs an [OutagePhase], and repeats the last two steps.
final class ScenarioRun {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int READERS = 2;
    private static final int STEPS_PER_OUTAGE = 15;
    private static final int MAX_CLOCK_OFFSET_SECONDS = 400 * 86_400;

    private final Scenario scenario;
    private final Function<Simulation, List<SimulationObserver>> observers;
    private final SplittableRandom random;
    private final Simulation simulation;
    private final InvariantChecker checker;
    private final Clones clones;
    private final List<RoamingReader> readers = new ArrayList<>();

    private final StatusRequests statusRequests;
    private final SplittableRandom outageRandom;
    private final Outages outages;
    private final Map<String, Long> situations = new TreeMap<>();

    /// Null if the hosts use datagrams.
    private final DetectorChecker detectorChecker;

    /// Null if the clients of this scenario write no keys.
    private final KeyWorkload keys;

    /// Null if the scenario has no rollouts.
    private final RolloutWorkload rollouts;

    /// Null if the hosts have no keys.
    private final StoreFaults storeFaults;

    /// Null if all hosts run the same release.
    private final Upgrades upgrades;

    ScenarioRun(Scenario scenario) {
        this(scenario, simulation -> List.of());
    }

    /// @param observers creates observers, which are called before the invariants are checked so that a trace
    ///     contains the event that violates an invariant
    ScenarioRun(Scenario scenario, Function<Simulation, List<SimulationObserver>> observers) {
        this.scenario = scenario;
        this.observers = observers;
        this.random = new SplittableRandom(~scenario.seed());
        this.simulation = new Simulation(scenario.simulationOptions());
        if (scenario.hasSecurity()) {
            simulation.useSecurity();
        }
        observers.apply(simulation).forEach(simulation::observe);
        this.checker = InvariantChecker.of(simulation);
        simulation.observe(new ReceiptChecker());
        this.clones = new Clones(simulation);
        this.detectorChecker = scenario.usesConnections() ? DetectorChecker.of(simulation) : null;
        this.outageRandom = new SplittableRandom(Long.rotateLeft(~scenario.seed(), 16));
        this.outages = new Outages(simulation, outageRandom.split());
        checker.allowStops(this::isAllowedStop);
        if (scenario.canCopyDisks()) {
            checker.allowCopiedDisks();
        }
        SplittableRandom keyRandom = new SplittableRandom(Long.reverse(~scenario.seed()));
        this.rollouts = scenario.hasRollouts()
                ? new RolloutWorkload(
                        simulation, keyRandom, scenario.steps(), scenario.maxStepMillis(), scenario.knowsUsers())
                : null;
        this.keys = scenario.usesKeys() ? new KeyWorkload(simulation, keyRandom.split(), scenario.steps()) : null;
        this.storeFaults = keys == null && rollouts == null ? null : new StoreFaults(simulation, scenario);
        this.upgrades = scenario.hasUpgrades()
                ? new Upgrades(simulation, new SplittableRandom(Long.reverseBytes(scenario.seed())), scenario.steps())
                : null;
        if (upgrades != null) {
            simulation.observe(upgrades);
            if (keys != null) {
                keys.useNewerFormat();
            }
        } else if (scenario.usesConnections() && !scenario.hasDetector()) {
            simulation.hosts().forEach(host -> host.install(Upgrades.RELEASE_0_3));
            detectorChecker.includeOlderReleases();
        }
        simulation.hosts().stream()
                .filter(host -> scenario.isTransient(host.number()))
                .forEach(SimulatedHost::makeTransient);
        simulation.hosts().forEach(host -> host.setZone(scenario.zone(host.number())));
        this.statusRequests =
                new StatusRequests(simulation, new SplittableRandom(Long.rotateLeft(scenario.seed(), 32)));
        simulation.observe(statusRequests);
        SplittableRandom readerRandom = new SplittableRandom(Long.reverse(scenario.seed()));
        for (int k = 0; k < READERS; k++) {
            RoamingReader reader = new RoamingReader(
                    simulation, readerRandom.split(), scenario.canMissRecords(), scenario.canCopyDisks());
            readers.add(reader);
            simulation.observe(reader);
        }
    }

    DetectorChecker detectorChecker() {
        return detectorChecker;
    }

    private boolean isAllowedStop(String reason) {
        return scenario.removesMembers() || scenario.canCopyDisks();
    }

    /// @param recordsRead number of records that the readers have read
    /// @param rollouts number of rollouts by outcome
    /// @param situations how often the [DeploymentRun] has checked each situation
    record Result(
            long events,
            long checks,
            long recordsRead,
            Duration simulatedTime,
            Map<String, Long> rollouts,
            Map<String, Long> situations) {}

    /// @throws dev.rumor.simulation.invariant.Violation if an invariant is violated or the cluster does not
    /// converge
    Result run() {
        StagingCrashes crashes = new StagingCrashes(simulation, new SplittableRandom(-scenario.seed()));
        if (rollouts != null && scenario.faults().containsKey(Fault.KILL)) {
            simulation.observe(crashes);
        }
        simulation.start(Duration.ofMillis(random.nextInt(500)));
        simulation.run(random.nextBoolean() ? Duration.ZERO : SECOND.multipliedBy(5));
        for (int step = 0; step < scenario.steps(); step++) {
            broadcastOrInjectFault();
            if (scenario.hasEarlyOutages()) {
                outages.injectOneIn(STEPS_PER_OUTAGE);
            }
            if (upgrades != null) {
                upgrades.step();
            }
            if (storeFaults != null) {
                storeFaults.step();
            }
            if (keys != null) {
                keys.write(simulation.host(step % scenario.hosts()));
            }
            if (rollouts != null) {
                rollouts.step();
            }
            simulation.run(Duration.ofMillis(random.nextInt(scenario.maxStepMillis())));
            readers.forEach(RoamingReader::step);
            statusRequests.step();
            if (keys != null) {
                keys.step();
            }
        }
        crashes.stop();
        if (upgrades != null) {
            upgrades.upgradeAll();
        }
        restartStoppedNodes();
        if (storeFaults != null) {
            storeFaults.repair();
        }
        repairEverything();
        // Rollouts write records and cut hosts off, so the logs converge only after them.
        Map<String, Long> outcomes = rollouts == null ? Map.of() : rollouts.finish();
        LivenessCheck.run(simulation, checker);
        if (upgrades != null) {
            upgrades.finish();
        }
        if (keys != null) {
            keys.finish();
        }
        long recordsRead = readers.stream().mapToLong(RoamingReader::finish).sum();
        if (keys != null) {
            keys.restartAlone();
        }
        if (scenario.hasOutages()) {
            runOutagePhase();
        }
        if (scenario.hasServices()) {
            runServices();
        }
        if (scenario.hasDeployments()) {
            runDeployments();
        }
        return new Result(
                simulation.events(),
                checker.checks(),
                recordsRead,
                Duration.ofNanos(simulation.now()),
                outcomes,
                situations);
    }

    void runServices() {
        Simulation second = secondCluster(Math.max(3, scenario.hosts()));
        new SickHostRun(second, new SplittableRandom(Long.rotateLeft(scenario.seed(), 8))).run();
    }

    void runDeployments() {
        SplittableRandom choices = new SplittableRandom(Long.rotateLeft(scenario.seed(), 24));
        Simulation second = secondCluster(Math.clamp(scenario.hosts(), 6, 8));
        new DeploymentRun(second, choices, name -> situations.merge(name, 1L, Long::sum)).run();
    }

    private Simulation secondCluster(int size) {
        Simulation second = new Simulation(scenario.optionsForSecondCluster(size));
        if (scenario.hasSecurity()) {
            second.useSecurity();
        }
        second.hosts().forEach(host -> host.setZone(scenario.zone(host.number())));
        observers.apply(second).forEach(second::observe);
        return second;
    }

    private void runOutagePhase() {
        simulation.healPartition();
        // Damage that a node has not noticed yet would delay its receipts until it can fetch the records again.
        boolean checksRoutes = scenario.hasDetector() && !scenario.faults().containsKey(Fault.CORRUPT_DISK);
        new OutagePhase(simulation, outageRandom, outages, detectorChecker).run(checksRoutes);
        repairEverything();
        LivenessCheck.run(simulation, checker);
    }

    // --- faults

    private void broadcastOrInjectFault() {
        SimulatedHost host = randomHost();
        if (random.nextInt(4) == 0 && !host.isUp()) {
            host.start();
        }
        if (scenario.faults().isEmpty() || random.nextInt(3) < scenario.broadcastsOfThree()) {
            host.broadcast(1 + random.nextInt(5), random.nextInt(scenario.maxPayload()), randomQuorum());
        } else {
            inject(scenario.randomFault(random), host);
        }
    }

    private Quorum randomQuorum() {
        return switch (random.nextInt(5)) {
            case 0 -> Quorum.ALL;
            case 1 -> Quorum.MAJORITY;
            case 2 -> Quorum.of(1 + random.nextInt(scenario.hosts()));
            default -> Quorum.ONE;
        };
    }

    private SimulatedHost randomHost() {
        return simulation.host(random.nextInt(scenario.hosts()));
    }

    private void inject(Fault fault, SimulatedHost host) {
        SimulatedHost other = randomHost();
        switch (fault) {
            case KILL -> host.kill();
            case POWER_OFF -> host.powerOff();
            case STOP -> host.stop();
            case PAUSE -> host.pause(Duration.ofMillis(random.nextInt(random.nextInt(5) == 0 ? 20_000 : 2_000)));
            case CHANGE_CLOCK -> setClockOffset(host, randomClockOffset());
            case PARTITION -> changePartition();
            case STALL -> simulation.stall(host, other, Duration.ofMillis(random.nextInt(5_000)));
            case LIMIT_BANDWIDTH ->
                simulation.limitBandwidth(host, other, random.nextInt(3) == 0 ? 0 : 1_000 + random.nextInt(50_000));
            case RESET_CONNECTION -> resetConnection();
            case CORRUPT_DISK -> corruptDisk(host);
            case FILL_DISK -> {
                if (host.isDiskFull()) {
                    host.freeDisk();
                } else {
                    host.fillDisk();
                }
            }
            case CHANGE_DISK_SPEED -> host.setSyncDelay(Delay.uniform(Duration.ZERO, randomSyncDelay()));
            case LOSE_DISK -> replaceDisk(host, new SimulatedDisk(true), "an empty one");
            case RESTORE_DISK -> replaceDisk(host, host.disk().copy(random.nextDouble(), false), "an older copy");
            case RESTORE_DISK_DETECTED ->
                replaceDisk(host, host.disk().copy(random.nextDouble(), true), "an older copy, which the node detects");
            case CLONE -> {
                if (host.settings() == null || !host.settings().isEphemeral()) {
                    clones.start(host);
                }
            }
            case LEAVE -> host.leave(Duration.ofMillis(random.nextInt(2_000)));
            case EVICT -> {
                if (host != other) {
                    host.evict(other, random.nextBoolean());
                }
            }
        }
    }

    private void setClockOffset(SimulatedHost host, Duration offset) {
        long before = host.wallMillis();
        host.setClockOffset(offset);
        if (keys != null && host.wallMillis() < before) {
            keys.clockSetBack();
        }
    }

    private Duration randomClockOffset() {
        int maxSeconds = random.nextInt(4) == 0 ? MAX_CLOCK_OFFSET_SECONDS : 3_600;
        return Duration.ofSeconds(random.nextInt(2 * maxSeconds) - maxSeconds);
    }

    private Duration randomSyncDelay() {
        return Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 10 : 2_000));
    }

    private void changePartition() {
        Partition.Shape shape = Partition.Shape.values()[random.nextInt(Partition.Shape.values().length)];
        if (random.nextInt(3) == 0) {
            simulation.healPartition();
        } else {
            simulation.partition(shape.create(scenario.hosts(), random), "partition " + shape);
        }
    }

    private void resetConnection() {
        List<SimulatedConnection> connections = simulation.network().connections();
        if (!connections.isEmpty()) {
            connections.get(random.nextInt(connections.size())).reset();
        }
    }

    private void replaceDisk(SimulatedHost host, SimulatedDisk disk, String description) {
        if (!host.isUp()) {
            host.replaceDisk(disk, description);
            host.start();
        }
    }

    /// Damages a random run. Unless the scenario can lose records, another member must have a copy.
    private void corruptDisk(SimulatedHost host) {
        List<Origin> origins = host.disk().origins();
        if (origins.isEmpty()) {
            return;
        }
        List<Run> runs = host.disk().runs(origins.get(random.nextInt(origins.size())));
        if (runs.isEmpty()) {
            return;
        }
        Run run = runs.get(random.nextInt(runs.size()));
        boolean hasCopy = simulation.hosts().stream()
                .anyMatch(other -> other != host && other.disk().isReadable(run));
        if (hasCopy || scenario.canLoseRecords()) {
            host.corruptDisk(run);
        }
    }

    // --- repair

    /// Restarts nodes that stop, as a process supervisor does. After a partition, a node can still detect that
    /// it was evicted or that another process has its name, and stop.
    private void restartStoppedNodes() {
        simulation.observe(new SimulationObserver() {
            @Override
            public void processEnded(SimulatedHost host, String reason) {
                if (!clones.contains(host) && !outages.keepsDown(host)) {
                    simulation.scheduleAfter(SECOND, host::start);
                }
            }
        });
    }

    private void repairEverything() {
        simulation.changeNetwork(NetworkConditions.GOOD);
        outages.repair();
        clones.repair();
        simulation.hosts().stream().filter(SimulatedHost::isPaused).forEach(SimulatedHost::resume);
        simulation.hosts().forEach(SimulatedHost::freeDisk);
        simulation.run(Duration.ofMillis(1));
        for (SimulatedHost host : simulation.hosts()) {
            setClockOffset(host, Duration.ZERO);
            host.setSyncDelay(Delay.constant(Duration.ofMillis(1)));
            host.endReadStalls();
            simulation.hosts().forEach(other -> simulation.limitBandwidth(host, other, 0));
            host.start();
            if (scenario.usesConnections() && host.number() > 0) {
                // Members that have evicted each other only find each other again through a common seed.
                host.addSeed(simulation.host(0));
            }
        }
        simulation.network().resetSlowConnections(SECOND.multipliedBy(5));
    }
}
