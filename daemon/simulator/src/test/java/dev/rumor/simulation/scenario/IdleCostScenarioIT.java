package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulations")
class IdleCostScenarioIT {

    /// The sampling noise: each measurement contains some thousand comparisons with random members.
    private static final double TOLERANCE = 1.02;

    @Test
    void anIdleMemberSendsNoMoreInALargerCluster() {
        double small = bytesPerMemberAndSecond(100, 64);
        double large = bytesPerMemberAndSecond(Sample.orFull(250, 1_000), 16);

        assertThat(small).isLessThanOrEqualTo(2_000);
        assertThat(large).isLessThanOrEqualTo(small * TOLERANCE);
    }

    /// @param seconds a multiple of the 8 s between two comparisons of an idle member
    private static double bytesPerMemberAndSecond(int hosts, int seconds) {
        Simulation simulation = new Simulation(SimulationOptions.of(hosts, 1));
        simulation.start();
        simulation.run(Duration.ofSeconds(40));
        assertThat(simulation.hosts())
                .allMatch(host -> host.disk().clusterVersion().equals(ClusterVersion.supportedBy(Simulation.SOFTWARE)));
        LongAdder sent = new LongAdder();
        simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                sent.add(bytes);
            }
        });
        simulation.run(Duration.ofSeconds(seconds));
        return sent.doubleValue() / hosts / seconds;
    }
}
