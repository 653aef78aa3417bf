package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.TIGHT;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.Release02;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecordId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A map has a write that the logs lack, or the other way round.
class LostRecordsScenarioTest {

    private KeyCluster cluster;

    private static final Origin FORMER = new Origin("former", 1);

    @Test
    void aRepairOnOneNodeResetsTheWatchersOfTheOthers() {
        cluster = KeyCluster.started(2, ROOMY);
        cluster.applyWithoutRecord(0, new StateRecordId(FORMER, 1), "key", "value");
        cluster.map(1).skip(FORMER, 1);
        List<SimulatedHost> reset = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void keysChanged(SimulatedHost host, List<StateEvent> events) {
                events.stream().filter(StateEvent.Reset.class::isInstance).forEach(_ -> reset.add(host));
            }
        });

        cluster.run(40);

        cluster.assertAllHave("key", "value");
        assertThat(reset).contains(cluster.host(0));
    }

    @Test
    void aTombstoneWaitsForTheValueThatItHasDeleted() {
        cluster = KeyCluster.started(2, TIGHT);
        cluster.write(0, put("kept", "value"));
        cluster.applyWithoutRecord(0, new StateRecordId(FORMER, 1), "key", "value");

        cluster.write(0, Draft.delete("key"));
        cluster.runUntil(() -> cluster.map(1).find("key") == null);

        assertThat(cluster.map(1).applied(FORMER)).isOne();
    }

    @Test
    void membersReportLostRecordsBeforeTheClusterVersionHasRisen() {
        cluster = new KeyCluster(SimulationOptions.of(3, 1).joining(), ROOMY);
        cluster.host(1).install(Release02.SOFTWARE);
        cluster.host(0).start();
        cluster.host(1).start();
        cluster.run(10);
        cluster.host(1).kill();
        cluster.map(0).giveUp(FORMER, 1);

        cluster.host(2).start();
        cluster.run(10);

        assertThat(cluster.host(0).status().clusterVersion()).isEqualTo(ClusterVersion.V0_2);
        assertThat(cluster.map(2).hasLostRecords()).isTrue();
    }

    @Test
    void aWhileUpValueReturnsAfterItsRecordWasRepaired() {
        cluster = KeyCluster.started(3, ROOMY);
        SimulatedHost writer = cluster.host(2);
        Origin origin = writer.origin();
        cluster.write(2, put("key", "value").with(Lifetime.WHILE_UP));
        writer.kill();
        Run run = writer.disk().runs(origin).getLast();
        writer.corruptDisk(run);
        cluster.host(0).evict(writer, false);
        cluster.run(10);

        // The writer copies the tombstone, and restarts before the others have sent the record.
        List<SimulatedHost> others = List.of(cluster.host(0), cluster.host(1));
        others.forEach(each -> each.setReadDelay(Delay.constant(Duration.ofHours(1))));
        writer.start();
        cluster.runUntil(() -> cluster.map(2).applied(origin) > 0);
        cluster.run(10);
        writer.kill();
        others.forEach(each -> each.setReadDelay(Delay.NONE));
        writer.start();
        cluster.run(30);

        cluster.assertAllHave("key", "value");
    }

    @Test
    void aNodeDoesNotReplaceItsOwnWriteThatWaitsBehindAGap() {
        cluster = KeyCluster.started(2, ROOMY);
        SimulatedHost writer = cluster.host(1);
        Origin origin = writer.origin();
        cluster.host(0).kill();
        cluster.write(1, put("lost", "value"));
        cluster.damageLastRecord(1);
        cluster.write(1, put("key", "first"));
        cluster.restart(1);
        cluster.host(0).start();
        cluster.runUntil(() -> !writer.disk().skipped(origin).isEmpty());
        cluster.cutOff(1);
        cluster.restart(1);
        cluster.runUntil(() -> writer.replica().isReady());

        assertThat(writer.write(List.of(put("key", "second").ifMatch(Draft.ABSENT))))
                .isNegative();

        cluster.reconnect(1);
        cluster.run(90);
        cluster.assertAllHave("key", "first");
        cluster.write(1, put("key", "third"));
        cluster.assertAllHave("key", "third");
    }
}
