package dev.rumor.simulation.swarm;

import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.detection.DetectorChecker;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.LivenessCheck;
import dev.rumor.simulation.invariant.ReceiptChecker;
import dev.rumor.simulation.keys.DeploymentRun;
import dev.rumor.simulation.keys.KeyWorkload;
import dev.rumor.simulation.keys.RolloutWorkload;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Section;
import dev.rumor.simulation.script.Situation;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.services.SickHostRun;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/// Runs a [Scenario] or a [Script]: the actions of each [Section], and the repairs and checks between them.
final class ScenarioRun {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int READERS = 2;
    private static final int STEPS_PER_OUTAGE = 15;
    static final int MIN_DEPLOYMENT_HOSTS = 6;

    /// Only the generators use it. The [#setup] describes the cluster.
    private final Scenario scenario;

    private final Player player;
    private final Setup setup;
    private final HostActions hosts;
    private final NetworkActions network;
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
        this(scenario, Player.recording(), Risks.of(scenario), observers);
    }

    ScenarioRun(Script script, Function<Simulation, List<SimulationObserver>> observers) {
        this(Scenario.of(script.seed(), Set.of()), Player.replaying(script), Risks.of(script), observers);
    }

    private ScenarioRun(
            Scenario scenario, Player player, Risks risks, Function<Simulation, List<SimulationObserver>> observers) {
        this.scenario = scenario;
        this.player = player;
        this.observers = observers;
        this.random = new SplittableRandom(~scenario.seed());
        scenario.proposeSettings(player);
        player.propose(Verb.START_INTERVAL, Duration.ofMillis(random.nextInt(500)));
        this.setup = new Setup(player.script());
        this.simulation = setup.firstCluster();
        observers.apply(simulation).forEach(simulation::observe);
        this.checker = InvariantChecker.of(simulation);
        simulation.observe(new ReceiptChecker(simulation.exemptions()));
        this.clones = new Clones(simulation);
        this.detectorChecker = has(Verb.DATAGRAMS) ? null : DetectorChecker.of(simulation);
        this.hosts = new HostActions(simulation, player, clones);
        this.network = new NetworkActions(simulation, player);
        this.outageRandom = new SplittableRandom(Long.rotateLeft(~scenario.seed(), 16));
        this.outages = new Outages(simulation, player, outageRandom.split());
        checker.allowStops(_ -> risks.removesMembers() || risks.copiesDisks());
        if (risks.copiesDisks()) {
            checker.allowCopiedDisks();
        }
        SplittableRandom keyRandom = new SplittableRandom(Long.reverse(~scenario.seed()));
        this.rollouts = has(Verb.ROLLOUTS)
                ? new RolloutWorkload(simulation, player, keyRandom, scenario.steps(), scenario.maxStepMillis())
                : null;
        this.keys = has(Verb.KEYS) ? new KeyWorkload(simulation, player, keyRandom.split(), scenario.steps()) : null;
        this.storeFaults = keys == null && rollouts == null ? null : new StoreFaults(simulation, player, scenario);
        this.upgrades = has(Verb.UPGRADES)
                ? new Upgrades(
                        simulation, player, new SplittableRandom(Long.reverseBytes(scenario.seed())), scenario.steps())
                : null;
        if (upgrades != null) {
            simulation.observe(upgrades);
            if (keys != null) {
                keys.writeMessages();
            }
        }
        this.statusRequests =
                new StatusRequests(simulation, player, new SplittableRandom(Long.rotateLeft(scenario.seed(), 32)));
        simulation.observe(statusRequests);
        SplittableRandom readerRandom = new SplittableRandom(Long.reverse(scenario.seed()));
        for (int k = 0; k < READERS; k++) {
            RoamingReader reader =
                    new RoamingReader(simulation, readerRandom.split(), risks.missesRecords(), risks.copiesDisks());
            readers.add(reader);
            simulation.observe(reader);
        }
        player.on(Verb.WAIT, action -> simulation.run(action.time(0)));
        player.on(Verb.CLOCK, action -> setClockOffset(simulation.host(action.host(0)), action.time(1)));
        player.on(Verb.POLL, _ -> poll());
    }

    /// The settings, and the actions up to the end or the failure of this run.
    Script script() {
        return player.script();
    }

    private boolean has(Verb setting) {
        return setup.script().has(setting);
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
            Map<String, Long> situations,
            Map<Exemption, Long> exemptions) {}

    /// @throws dev.rumor.simulation.invariant.Violation if an invariant is violated or the cluster does not
    /// converge
    Result run() {
        StagingCrashes crashes = new StagingCrashes(simulation, new SplittableRandom(-scenario.seed()));
        if (has(Verb.STAGING_CRASHES)) {
            simulation.observe(crashes);
        }
        simulation.start(setup.time(Verb.START_INTERVAL, Duration.ZERO));
        player.play(Section.FAULTS, this::chooseFaults);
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
            player.play(Section.ALONE, keys::chooseLoneRestart);
        }
        runOutagePhase();
        if (has(Verb.SERVICES)) {
            runServices();
        }
        if (has(Verb.DEPLOYMENTS)) {
            runDeployments();
        }
        return new Result(
                simulation.events(),
                checker.checks(),
                recordsRead,
                Duration.ofNanos(simulation.now()),
                outcomes,
                situations,
                simulation.exemptions().counts());
    }

    void runServices() {
        Simulation second = secondCluster(Math.max(3, simulation.hosts().size()));
        new SickHostRun(second, new SplittableRandom(Long.rotateLeft(scenario.seed(), 8))).run();
    }

    void runDeployments() {
        SplittableRandom choices = new SplittableRandom(Long.rotateLeft(scenario.seed(), 24));
        Simulation second = secondCluster(Math.clamp(simulation.hosts().size(), MIN_DEPLOYMENT_HOSTS, 8));
        Consumer<Situation> count = situation -> situations.merge(Values.format(situation), 1L, Long::sum);
        new DeploymentRun(second, choices, setup.situation(), count).run();
    }

    private Simulation secondCluster(int size) {
        Simulation second = setup.secondCluster(size);
        observers.apply(second).forEach(second::observe);
        return second;
    }

    private void runOutagePhase() {
        simulation.healPartition();

        OutagePhase phase = new OutagePhase(simulation, player, network, detectorChecker);
        player.play(Section.OUTAGES, () -> {
            if (scenario.hasOutages()) {
                phase.choose(outageRandom, outages);
            }
        });
        if (script().actions().stream().anyMatch(each -> each.section() == Section.OUTAGES)) {
            repairEverything();
            LivenessCheck.run(simulation, checker);
        }
    }

    // --- faults

    private void chooseFaults() {
        RandomFaults faults = new RandomFaults(simulation, player, scenario, random);
        player.perform(Verb.WAIT, random.nextBoolean() ? Duration.ZERO : SECOND.multipliedBy(5));
        for (int step = 0; step < scenario.steps(); step++) {
            faults.step();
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
            player.perform(Verb.WAIT, Duration.ofMillis(random.nextInt(scenario.maxStepMillis())));
            if (keys != null) {
                keys.moveWatchers();
            }
            player.perform(Verb.POLL);
            statusRequests.step();
            if (keys != null) {
                keys.readHistory();
            }
        }
    }

    private void poll() {
        readers.forEach(RoamingReader::step);
        if (keys != null) {
            keys.poll();
        }
    }

    private void setClockOffset(SimulatedHost host, Duration offset) {
        long before = host.wallMillis();
        host.setClockOffset(offset);
        if (keys != null && host.wallMillis() < before) {
            keys.clockSetBack();
        }
    }

    // --- repair

    /// Restarts nodes that stop, as a process supervisor does. After a partition, a node can still detect that
    /// it was evicted or that another process has its name, and stop.
    private void restartStoppedNodes() {
        simulation.observe(new SimulationObserver() {
            @Override
            public void processEnded(SimulatedHost host, String reason) {
                if (!clones.contains(host) && !hosts.keepsDown(host)) {
                    simulation.scheduleAfter(SECOND, host::start);
                }
            }
        });
    }

    private void repairEverything() {
        simulation.changeNetwork(NetworkConditions.GOOD);
        network.repair();
        hosts.startAll();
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
            if (!has(Verb.DATAGRAMS) && host.number() > 0) {
                // Members that have evicted each other only find each other again through a common seed.
                host.addSeed(simulation.host(0));
            }
        }
        simulation.network().resetSlowConnections(SECOND.multipliedBy(5));
    }
}
