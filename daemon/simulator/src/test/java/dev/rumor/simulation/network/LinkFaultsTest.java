package dev.rumor.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkFaultsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Simulation simulation = new Simulation(SimulationOptions.of(2, 1));
    private final SimulatedHost one = simulation.host(0);
    private final SimulatedHost other = simulation.host(1);

    private SimulatedConnection connect() {
        simulation.start();
        simulation.run(SECOND.multipliedBy(3));
        return one.connections().getFirst();
    }

    private static void startSilent(SimulatedHost host, SimulatedHost... seeds) {
        host.start(
                (event, now) -> List.of(),
                List.of(seeds).stream().map(SimulatedHost::name).toList());
    }

    @Test
    void aConnectionIsNotGoodWhileOneDirectionIsBrokenEvenIfItIsIdle() {
        SimulatedConnection connection = connect();
        long before = simulation.now();
        assertThat(connection.isGoodSince(before)).isTrue();

        simulation.loseMessages(one, other, 1);
        assertThat(connection.isGoodSince(simulation.now())).isFalse();
        simulation.run(Duration.ofMillis(1));
        simulation.repairLinks();
        simulation.run(SECOND);

        assertThat(connection.isGoodSince(before)).isFalse();
        assertThat(connection.isGoodSince(simulation.now())).isTrue();
    }

    @Test
    void lossInOneDirectionDelaysOnlyThatDirection() {
        SimulatedConnection connection = connect();
        long before = simulation.now();
        List<SimulatedHost> lateSenders = new ArrayList<>();
        simulation.observe(new SimulationObserver() {
            @Override
            public void messageArrived(SimulatedHost from, SimulatedHost to, long delayNanos, boolean canAnswer) {
                if (delayNanos > SimulatedConnection.PROMPT.toNanos()) {
                    lateSenders.add(from);
                }
            }
        });

        simulation.loseMessages(one, other, 0.3);
        for (int k = 0; k < 20; k++) {
            connection.send(one, new Message.Ping(0), 8);
        }
        simulation.run(SECOND.multipliedBy(5));

        assertThat(lateSenders).containsOnly(one);
        assertThat(connection.isGoodSince(before)).isFalse();
        assertThat(simulation.network().steadySince()).isEqualTo(simulation.now());
    }

    @Test
    void aHostThatOnlyDialsOutAcceptsNoConnections() {
        simulation.allowOnlyDialling(other);
        startSilent(one, other);
        startSilent(other, one);

        simulation.run(SECOND);

        assertThat(simulation.network().connections())
                .extracting(SimulatedConnection::dialler)
                .containsExactly(other);
    }

    @Test
    void aDialToAHostWithoutPowerWaitsForItsTimeout() {
        other.powerOff();
        startSilent(one, other);
        simulation.run(Duration.ofMillis(200));

        startSilent(other);

        simulation.run(Duration.ofMillis(2_700));
        assertThat(one.connections()).isEmpty();
        simulation.run(Duration.ofMillis(2_500));
        assertThat(one.connections()).hasSize(1);
    }

    @Test
    void aLateLoopHandlesEventsOnlyAfterEachDelay() {
        List<Long> handledAt = new ArrayList<>();
        startSilent(other);
        one.start(
                (event, now) -> {
                    handledAt.add(now / 1_000_000);
                    return List.of();
                },
                List.of());
        handledAt.clear();

        one.setLoopDelay(Delay.constant(SECOND));
        for (int k = 0; k < 2; k++) {
            simulation.run(Duration.ofMillis(700));
            one.handle(new Event.AlarmExpired());
        }
        one.setLoopDelay(Delay.NONE);
        simulation.run(SECOND);

        assertThat(handledAt).containsExactly(1_000L, 2_005L);
        assertThat(one.isPaused()).isFalse();
    }
}
