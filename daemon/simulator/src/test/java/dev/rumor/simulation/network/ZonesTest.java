package dev.rumor.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.invariant.InvariantChecker;
import dev.rumor.simulation.invariant.LivenessCheck;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ZonesTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Zones TWO_SITES = Zones.of(List.of("a", "a", "b", "b"), millis(40));
    private static final Message MARKED = new Message.Pong(77);

    private static Delay millis(int count) {
        return Delay.constant(Duration.ofMillis(count));
    }

    private static Simulation started(int hosts, Zones zones) {
        Simulation simulation = new Simulation(SimulationOptions.of(hosts, 1).withZones(zones));
        simulation.start();
        simulation.run(SECOND.multipliedBy(3));
        return simulation;
    }

    private static void send(Simulation simulation, int from, int to, int bytes) {
        SimulatedHost sender = simulation.host(from);
        sender.connections().stream()
                .filter(each -> each.peer(sender) == simulation.host(to))
                .findFirst()
                .orElseThrow()
                .send(sender, MARKED, bytes);
    }

    /// Lists when the marked messages and the parts of all messages arrive, in tenths of a second.
    private static List<String> watchArrivals(Simulation simulation) {
        List<String> arrivals = new ArrayList<>();
        long start = simulation.now();
        simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                boolean isPart = event instanceof Event.Receiving;
                if (isPart || event instanceof Event.Received received && received.message() == MARKED) {
                    arrivals.add(host + (isPart ? " part " : " all ") + (simulation.now() - start) / 100_000_000);
                }
            }
        });
        return arrivals;
    }

    @Test
    void theDelayDependsOnThePairOfZones() {
        Simulation simulation = started(4, Zones.of(3, millis(40)).withDelay("z3", "z1", millis(90)));
        Set<String> delays = new TreeSet<>();
        simulation.observe(new SimulationObserver() {
            @Override
            public void messageArrived(SimulatedHost from, SimulatedHost to, long delayNanos, boolean canAnswer) {
                if (from.number() == 0 || to.number() == 0) {
                    delays.add(from.zone() + ">" + to.zone() + " " + delayNanos / 1_000_000);
                }
            }
        });

        simulation.host(0).broadcast(1, 100);
        simulation.run(SECOND);

        assertThat(delays).containsExactly("z1>z1 1", "z1>z2 40", "z1>z3 90", "z2>z1 40", "z3>z1 90");
    }

    @Test
    void theMembersOfAnExistingClusterAlwaysHaveTheirZone() {
        Simulation simulation = new Simulation(SimulationOptions.of(4, 1).withZones(TWO_SITES));
        InvariantChecker checker = InvariantChecker.of(simulation);
        simulation.start();

        for (int k = 0; k < 200; k++) {
            assertThat(simulation.host(0).status().members())
                    .map(each -> each.member())
                    .map(Member::zone)
                    .containsExactly("a", "a", "b", "b");
            simulation.run(Duration.ofMillis(5));
        }
        LivenessCheck.run(simulation, checker);
    }

    @Test
    void largeMessagesShareTheBandwidthBetweenZonesAndDelayNoOthers() {
        Simulation simulation = started(4, TWO_SITES.withBandwidth(100_000));
        List<String> arrivals = watchArrivals(simulation);

        send(simulation, 0, 2, 50_000);
        send(simulation, 1, 3, 50_000);
        send(simulation, 0, 3, 100);
        send(simulation, 0, 1, 50_000);
        simulation.run(SECOND.multipliedBy(2));

        assertThat(arrivals)
                .filteredOn(each -> each.contains("all"))
                .containsExactly("n2 all 0", "n4 all 0", "n3 all 5", "n4 all 10");
    }

    @Test
    void aSlowMessageArrivesInParts() {
        Simulation simulation = started(2, Zones.NONE);
        List<String> arrivals = watchArrivals(simulation);
        simulation.limitBandwidth(simulation.host(0), simulation.host(1), 10_000);

        send(simulation, 0, 1, 3_500);
        simulation.run(SECOND);

        assertThat(arrivals).containsExactly("n2 part 1", "n2 part 2", "n2 part 3", "n2 all 3");
    }

    @Test
    void aZoneThatIsCutOffKeepsItsInnerLinks() {
        Simulation simulation = started(4, TWO_SITES);
        List<String> arrivals = watchArrivals(simulation);

        simulation.setZoneCutOff("b", true);
        simulation.healPartition();
        send(simulation, 0, 1, 100);
        send(simulation, 2, 3, 100);
        send(simulation, 0, 2, 100);
        send(simulation, 3, 0, 100);
        simulation.run(SECOND);
        assertThat(arrivals).containsExactly("n2 all 0", "n4 all 0");

        simulation.setZoneCutOff("b", false);
        simulation.run(SECOND);
        assertThat(arrivals).map(each -> each.substring(0, 2)).containsExactlyInAnyOrder("n1", "n2", "n3", "n4");
    }
}
