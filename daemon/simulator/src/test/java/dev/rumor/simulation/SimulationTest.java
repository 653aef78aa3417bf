package dev.rumor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedConnection;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SimulationTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private static Simulation startedCluster(SimulationOptions options) {
        Simulation simulation = new Simulation(options);
        simulation.hosts().forEach(SimulationTest::start);
        simulation.run(SECOND.multipliedBy(2));
        return simulation;
    }

    private static void start(SimulatedHost host) {
        host.start(new FloodingCore(host.name()), List.of());
    }

    /// Returns how many records of `from` the disk of the host contains.
    private static int records(SimulatedHost host, SimulatedHost from) {
        return host.disk().runs(from.disk().origin()).stream()
                .mapToInt(run -> run.count())
                .sum();
    }

    private static List<Event> observeEvents(Simulation simulation, Class<? extends Event> type) {
        List<Event> events = new ArrayList<>();
        simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                if (type.isInstance(event)) {
                    events.add(event);
                }
            }
        });
        return events;
    }

    @Test
    void allHostsOfAnExistingClusterShareOneMemberList() {
        Simulation simulation = new Simulation(SimulationOptions.of(3, 1));
        List<Event> started = observeEvents(simulation, Event.Started.class);
        simulation.hosts().forEach(SimulationTest::start);
        List<Entry> entries = ((Event.Started) started.getFirst()).entries();
        assertThat(entries).extracting(entry -> entry.origin().name()).containsExactly("n1", "n2", "n3");
        assertThat(entries).allMatch(entry -> ((Member) entry).isActive());
        assertThat(started).allMatch(each -> ((Event.Started) each).entries() == entries);
        for (SimulatedHost host : simulation.hosts()) {
            assertThat(host.origin()).isEqualTo(host.disk().origin());
            assertThat(host.disk().entry("member " + host.origin())).isIn(entries);
        }
    }

    @Test
    void aJoiningHostStartsWithAnEmptyDisk() {
        Simulation simulation = new Simulation(SimulationOptions.of(1, 1).joining());
        SimulatedHost host = simulation.host(0);
        assertThat(host.disk().origin()).isNull();
        start(host);
        assertThat(host.origin()).isNull();
        simulation.run(SECOND);
        assertThat(host.origin()).isNotNull().isEqualTo(host.disk().origin());
    }

    @Test
    void recordsReachAllHosts() {
        Simulation simulation = startedCluster(SimulationOptions.of(5, 1));
        RandomLoad.start(simulation, 10, 100, SECOND.multipliedBy(10));
        simulation.run(SECOND.multipliedBy(12));
        int sum = 0;
        for (SimulatedHost from : simulation.hosts()) {
            int sent = records(from, from);
            assertThat(simulation.hosts()).allMatch(host -> records(host, from) == sent);
            sum += sent;
        }
        assertThat(sum).isBetween(60, 150);
    }

    @ParameterizedTest
    @EnumSource
    void aPartitionDelaysMessages(Partition.Shape shape) {
        Simulation simulation = startedCluster(SimulationOptions.of(5, 4));
        simulation.partition(shape.create(5, new SplittableRandom(1)), shape.name());
        simulation.hosts().forEach(host -> host.broadcast(1, 100));
        simulation.run(SECOND);
        assertThat(allHaveAllRecords(simulation)).isFalse();
        simulation.healPartition();
        simulation.run(SECOND);
        assertThat(allHaveAllRecords(simulation)).isTrue();
    }

    private static boolean allHaveAllRecords(Simulation simulation) {
        return simulation.hosts().stream()
                .allMatch(host -> simulation.hosts().stream().allMatch(from -> records(host, from) == 1));
    }

    @Test
    void datagramsCanBeLost() {
        NetworkConditions network = NetworkConditions.GOOD.withLoss(0.5).withDuplication(0.2);
        Simulation simulation =
                new Simulation(SimulationOptions.of(2, 3).withDatagrams().withNetwork(network));
        List<Event> received = observeEvents(simulation, Event.Received.class);
        Core sender = (event, now) -> List.of(
                new Effect.Send(List.of(1L), new Message.Ping(1)), new Effect.Send(List.of(1L), new Message.Ping(2)));
        simulation.host(1).start((event, now) -> List.of(), List.of());
        simulation.host(0).start(sender, List.of());
        for (int k = 0; k < 99; k++) {
            simulation.host(0).broadcast(1, 1);
        }
        simulation.run(SECOND);
        assertThat(received).hasSizeBetween(80, 160);
        // The messages of one event arrive together.
        for (int k = 0; k < received.size(); k++) {
            assertThat(received.get(k)).isEqualTo(new Event.Received(0, new Message.Ping(1 + k % 2)));
        }
    }

    @Test
    void aKilledProcessRestartsWithItsDisk() {
        Simulation simulation = startedCluster(SimulationOptions.of(3, 5));
        SimulatedHost host = simulation.host(0);
        host.broadcast(2, 100);
        simulation.run(SECOND);
        host.kill();
        simulation.run(SECOND);
        assertThat(simulation.host(1).connections()).hasSize(1);
        FloodingCore core = new FloodingCore(host.name());
        host.start(core, List.of());
        simulation.run(SECOND);
        assertThat(core.origins()).isEqualTo(1);
        assertThat(simulation.host(1).connections()).hasSize(2);
        assertThat(host.starts()).isEqualTo(2);
    }

    @Test
    void anEphemeralNodeLosesItsDisk() {
        SimulationOptions options = SimulationOptions.of(2, 5)
                .withSettings(settings -> settings.withForgetAfter(true, Duration.ofMinutes(1)));
        Simulation simulation = new Simulation(options);
        SimulatedHost host = simulation.host(0);
        Origin before = host.disk().origin();
        start(host);
        host.kill();
        assertThat(before).isNotNull();
        assertThat(host.disk().origin()).isNull();
        assertThat(host.disk().entries()).isEmpty();
    }

    @Test
    void aStoppedProcessCompletesItsWritesAndReads() {
        Delay slow = Delay.constant(Duration.ofMillis(100));
        Simulation simulation = startedCluster(SimulationOptions.of(2, 5).withDisks(slow, slow));
        SimulatedHost host = simulation.host(0);
        host.broadcast(1, 100);
        host.stop();
        simulation.run(SECOND);
        assertThat(host.isUp()).isFalse();
        assertThat(records(simulation.host(1), host)).isEqualTo(1);
    }

    @Test
    void peersDetectAPowerFailureByMissingKeepalives() {
        Simulation simulation = startedCluster(SimulationOptions.of(3, 6));
        simulation.host(0).powerOff();
        simulation.run(SECOND.multipliedBy(4));
        assertThat(simulation.host(1).connections()).hasSize(2);
        simulation.run(SECOND.multipliedBy(20));
        assertThat(simulation.host(1).connections()).hasSize(1);
    }

    @Test
    void aConnectionWithoutIdentificationIsClosed() {
        Simulation simulation = new Simulation(SimulationOptions.of(2, 6));
        List<Event> ended = observeEvents(simulation, Event.Disconnected.class);
        simulation.hosts().forEach(host -> host.start((event, now) -> List.of(), List.of()));
        simulation.host(0).addSeed(simulation.host(1));
        simulation.run(SECOND.multipliedBy(3));
        assertThat(ended).isEmpty();
        simulation.run(SECOND.multipliedBy(4));
        assertThat(ended).hasSize(2);
    }

    @Test
    void aPausedProcessHandlesTheMissedEventsLater() {
        Simulation simulation = startedCluster(SimulationOptions.of(3, 7));
        simulation.host(2).pause(SECOND.multipliedBy(3));
        simulation.host(0).broadcast(1, 100);
        simulation.host(2).broadcast(1, 100);
        simulation.run(SECOND);
        assertThat(records(simulation.host(2), simulation.host(0))).isZero();
        assertThat(records(simulation.host(0), simulation.host(2))).isZero();
        simulation.run(SECOND.multipliedBy(3));
        assertThat(records(simulation.host(2), simulation.host(0))).isEqualTo(1);
        assertThat(records(simulation.host(0), simulation.host(2))).isEqualTo(1);
    }

    @Test
    void aSlowConnectionReportsAFullSendBuffer() {
        Simulation simulation =
                startedCluster(SimulationOptions.of(2, 8).withNetwork(NetworkConditions.GOOD.withBandwidth(100_000)));
        List<Event> full = observeEvents(simulation, Event.SendBufferFull.class);
        List<Event> drained = observeEvents(simulation, Event.SendBufferDrained.class);
        simulation.host(0).broadcast(10, 100_000);
        simulation.run(SECOND.multipliedBy(5));
        assertThat(full).hasSize(1);
        assertThat(drained).isEmpty();
        simulation.run(SECOND.multipliedBy(15));
        assertThat(drained).hasSize(1);
        assertThat(records(simulation.host(1), simulation.host(0))).isEqualTo(10);
    }

    @Test
    void aFullDiskKeepsItsWritesUntilItHasSpace() {
        Simulation simulation =
                startedCluster(SimulationOptions.of(2, 9).withDisks(Delay.constant(Duration.ofMillis(20)), Delay.NONE));
        SimulatedHost host = simulation.host(0);
        List<String> stopReasons = new ArrayList<>();
        simulation.observe(new SimulationObserver() {
            @Override
            public void processEnded(SimulatedHost ended, String reason) {
                stopReasons.add(reason);
            }
        });
        host.broadcast(1, 100);
        simulation.run(SECOND);
        host.broadcast(1, 100);
        host.fillDisk();
        simulation.run(SECOND);
        assertThat(stopReasons).isEmpty();
        assertThat(records(host, host)).isEqualTo(1);
        host.freeDisk();
        simulation.run(SECOND);
        assertThat(records(host, host)).isEqualTo(2);
    }

    @Test
    void aClonedProcessWritesOtherRecordsUnderTheSameOrigin() {
        Simulation simulation = startedCluster(SimulationOptions.of(2, 9).withDiskHistory());
        SimulatedHost host = simulation.host(0);
        host.broadcast(1, 100);
        simulation.run(SECOND);
        SimulatedHost clone = host.createClone();
        start(clone);
        assertThat(clone.origin()).isEqualTo(host.origin());
        host.broadcast(1, 100);
        clone.broadcast(1, 100);
        simulation.run(SECOND);
        var runs = host.disk().runs(host.origin());
        var cloned = clone.disk().runs(host.origin());
        assertThat(cloned.getFirst()).isEqualTo(runs.getFirst());
        assertThat(cloned.getLast().first()).isEqualTo(runs.getLast().first());
        assertThat(cloned.getLast().end()).isNotEqualTo(runs.getLast().end());
        assertThat(RecordEncoder.firstNumber(cloned.getLast())).isEqualTo(3);
    }

    @Test
    void theSameSeedGivesTheSameSimulation() {
        assertThat(history(11)).isEqualTo(history(11)).isNotEqualTo(history(12));
    }

    private static List<String> history(long seed) {
        List<String> history = new ArrayList<>();
        NetworkConditions network = new NetworkConditions(
                        NetworkConditions.GOOD.delays(), 1 << 20, 0.05, Duration.ofMillis(200), 0, 1)
                .withDelay(Delay.exponential(Duration.ofMillis(1), Duration.ofMillis(20)));
        Delay disk = Delay.exponential(Duration.ZERO, Duration.ofMillis(2));
        Simulation simulation = new Simulation(
                SimulationOptions.of(4, seed).withNetwork(network).withDisks(disk, disk));
        simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                history.add(simulation.now() + " " + host + " " + event + " " + effects);
            }
        });
        simulation.hosts().forEach(SimulationTest::start);
        RandomLoad.start(simulation, 5, 1_000, SECOND.multipliedBy(5));
        simulation.run(SECOND);
        simulation.network().connections().forEach(SimulatedConnection::reset);
        simulation.run(SECOND.multipliedBy(7));
        return history;
    }
}
