package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.detection.DetectorChecker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// A simulated cluster that checks the properties of the failure detector, and records each absence, however short.
final class WatchedCluster {

    private static final Duration STEP = Duration.ofMillis(10);
    private static final int SECONDS_TO_START = 22;

    record Absence(String member, String at) {}

    final Simulation simulation;

    private final DetectorChecker checker;
    private final Set<Absence> absences = new LinkedHashSet<>();
    private final Map<SimulatedHost, List<String>> absentAt = new HashMap<>();

    private WatchedCluster(SimulationOptions options) {
        simulation = new TestCluster(options).simulation;
        checker = DetectorChecker.of(simulation);
        simulation.observe(new SimulationObserver() {
            private final Map<SimulatedHost, Long> versions = new HashMap<>();

            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                long version = host.node().membersVersion();
                Long before = versions.put(host, version);
                if (event instanceof Event.Started || before != version) {
                    absentAt.put(host, absentAt(host));
                    absentAt.get(host).forEach(member -> absences.add(new Absence(member, host.name())));
                }
            }
        });
    }

    /// Starts a cluster with the default settings, so 100 hosts form a tree.
    static WatchedCluster started(int hosts) {
        return started(hosts, simulation -> {});
    }

    /// @param prepare injects the faults that exist from the start
    static WatchedCluster started(int hosts, Consumer<Simulation> prepare) {
        return started(SimulationOptions.of(hosts, 1), prepare);
    }

    static WatchedCluster started(SimulationOptions options, Consumer<Simulation> prepare) {
        WatchedCluster cluster = new WatchedCluster(options);
        prepare.accept(cluster.simulation);
        cluster.simulation.start();
        cluster.run(SECONDS_TO_START);
        cluster.absences.clear();
        return cluster;
    }

    /// The checks do not apply, because they know neither other times nor hosts that shut down.
    static WatchedCluster startedWith(int hosts, UnaryOperator<Settings> configure) {
        WatchedCluster cluster = started(SimulationOptions.of(hosts, 1).withSettings(configure), simulation -> {});
        cluster.checker.reportTo((property, text) -> {});
        return cluster;
    }

    SimulatedHost host(int number) {
        return simulation.host(number);
    }

    /// @param end excluded
    List<SimulatedHost> hosts(int first, int end) {
        return simulation.hosts().subList(first, end);
    }

    void run(int seconds) {
        simulation.run(Duration.ofSeconds(seconds));
    }

    /// Runs until the checker has verified the stability and the cost of the idle cluster.
    void runUntilSteady() {
        for (int seconds = 0; !checker.hasCheckedIdleCluster(Duration.ofSeconds(18)); seconds++) {
            assertThat(seconds).as("seconds until a steady state").isLessThan(300);
            run(1);
        }
    }

    /// Cuts the power of these hosts, and returns the time until they are absent at all running hosts.
    Duration powerOff(List<SimulatedHost> hosts) {
        hosts.forEach(SimulatedHost::powerOff);
        return timeUntilAbsent(hosts);
    }

    Duration timeUntilAbsent(List<SimulatedHost> hosts) {
        List<String> names = hosts.stream().map(SimulatedHost::name).toList();
        return timeUntil(() ->
                allRunning(host -> hosts.contains(host) || absentAt.get(host).containsAll(names)));
    }

    Duration timeUntil(BooleanSupplier condition) {
        Duration time = Duration.ZERO;
        while (!condition.getAsBoolean()) {
            assertThat(time).isLessThan(Duration.ofMinutes(3));
            simulation.run(STEP);
            time = time.plus(STEP);
        }
        return time;
    }

    private boolean allRunning(Predicate<SimulatedHost> condition) {
        return simulation.hosts().stream().filter(SimulatedHost::isUp).allMatch(condition);
    }

    /// All absences since the cluster has started.
    List<Absence> absences() {
        return new ArrayList<>(absences);
    }

    /// The absences in which the member and the node that reports it are both among these hosts.
    List<Absence> absencesAmong(List<SimulatedHost> hosts) {
        List<String> names = hosts.stream().map(SimulatedHost::name).toList();
        return absences.stream()
                .filter(each -> names.contains(each.member()) && names.contains(each.at()))
                .toList();
    }

    void assertNobodyIsAbsent() {
        assertThat(simulation.hosts())
                .allSatisfy(host ->
                        assertThat(absentAt(host)).as("absent at %s", host).isEmpty());
    }

    static List<String> absentAt(SimulatedHost host) {
        return host.status().members().stream()
                .filter(each -> each.reachability() == Reachability.ABSENT)
                .map(each -> each.member().name())
                .toList();
    }
}
