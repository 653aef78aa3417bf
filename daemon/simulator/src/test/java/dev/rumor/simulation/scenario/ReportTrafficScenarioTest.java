package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How often the reports travel in a tree of 100 members in five zones.
@Tag("simulations")
class ReportTrafficScenarioTest implements SimulationObserver {

    private static final int HOSTS = 100;
    private static final int ZONES = 5;

    private final WatchedCluster cluster = WatchedCluster.started(
            SimulationOptions.of(HOSTS, 1).withZones(Zones.of(ZONES, Delay.constant(Duration.ofMillis(30)))), _ -> {});
    private final Set<Report> reports = new HashSet<>();
    private int copies;
    private int crossings;

    @BeforeEach
    void observeIdleCluster() {
        cluster.run(30);
        cluster.simulation.observe(this);
    }

    @Override
    public void messageReceived(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        if (message instanceof Message.Reports received) {
            reports.addAll(received.reports());
            copies += received.reports().size();
            crossings += from.zone().equals(to.zone()) ? 0 : received.reports().size();
        }
    }

    @Test
    void whileTheTreeWorksEachMemberAndEachZoneGetsOneCopy() {
        cluster.powerOff(List.of(cluster.host(HOSTS - 1)));
        cluster.run(15);

        assertThat(reports).isNotEmpty();
        assertThat(copies).isEqualTo(reports.size() * (HOSTS - 2));
        assertThat(crossings).isEqualTo(reports.size() * (ZONES - 1));
    }

    @Test
    void aPartitionAndItsEndCostFewReportsAndCopies() {
        cluster.simulation.setZoneCutOff("z1", true);
        cluster.run(20);
        cluster.simulation.setZoneCutOff("z1", false);
        cluster.run(30);

        assertThat(reports).hasSizeBetween(HOSTS, 5 * HOSTS);
        assertThat(copies).isLessThan(reports.size() * HOSTS);
    }
}
