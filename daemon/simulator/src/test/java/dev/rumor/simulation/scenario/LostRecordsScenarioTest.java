package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.ROOMY;
import static dev.rumor.simulation.scenario.KeyCluster.TIGHT;
import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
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
        cluster.host(1).install(Simulation.PREVIOUS_SOFTWARE);
        cluster.host(0).start();
        cluster.host(1).start();
        cluster.run(10);
        cluster.host(1).kill();
        cluster.map(0).giveUp(FORMER, 1);

        cluster.host(2).start();
        cluster.run(10);

        assertThat(cluster.host(0).status().clusterVersion()).isEqualTo(ClusterVersion.V0_7);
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

    /// The majority could have the changes, and a watch would get a lease without them after the partition.
    @Test
    void aMinorityGivesUpNoRecords() {
        cluster = KeyCluster.started(4, ROOMY);
        SimulatedHost writer = cluster.host(3);
        Origin origin = writer.origin();
        List<SimulatedHost> others = List.of(cluster.host(0), cluster.host(1), cluster.host(2));
        others.forEach(SimulatedHost::kill);
        cluster.write(3, put("lost", "value"));
        cluster.damageLastRecord(3);
        cluster.write(3, put("key", "value"));
        cluster.restart(3);
        others.forEach(SimulatedHost::start);
        cluster.runUntil(() -> !writer.disk().skipped(origin).isEmpty());
        cluster.host(0).kill();
        cluster.host(1).kill();

        cluster.run(90);
        assertThat(cluster.map(3).hasLostRecords()).isFalse();

        cluster.host(0).start();
        cluster.host(1).start();
        cluster.run(90);
        assertThat(cluster.map(3).hasLostRecords()).isTrue();
        cluster.assertAllHave("key", "value");
    }

    /// A restored directory has continued its log, and only a map still has a write of the other continuation.
    @Test
    void aWriteThatOnlyAMapHasLosesAReportedConflictWithItsOwnOrigin() {
        cluster = KeyCluster.started(2, ROOMY);
        Origin writer = cluster.host(1).origin();
        cluster.write(1, put("common", "value"));
        Change first = new Change("key", new byte[] {1}, Lifetime.PERMANENT, Writes.NONE);
        cluster.map(0)
                .apply(
                        new StateRecordId(writer, cluster.map(0).applied(writer) + 1),
                        1,
                        new StateRecord(cluster.map(0).timestamp(writer) + 1, List.of(first)));
        List<StateEvent> events = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void keysChanged(SimulatedHost host, List<StateEvent> changes) {
                events.addAll(changes);
            }
        });

        cluster.host(1).write(List.of(put("key", "second")));
        cluster.write(1, put("key", "third"));

        assertThat(events).filteredOn(StateEvent.Conflict.class::isInstance).hasSize(1);
        cluster.assertAllHave("key", "third");
    }

    @Test
    void aWhileUpValueSurvivesTwoRejoinsAndACrashWithoutACommit() {
        cluster = KeyCluster.started(3, ROOMY);
        SimulatedHost writer = cluster.host(2);
        writer.refuseCommits(Duration.ofHours(1));
        cluster.host(0).evict(writer, true);
        cluster.run(10);
        cluster.write(2, put("key", "value").with(Lifetime.WHILE_UP));
        assertValueSurvivesRejoinAndCrash(writer);
    }

    @Test
    void aNodeThatIsAloneAfterARejoinRemembersItsOrigin() {
        cluster = KeyCluster.started(2, ROOMY);
        SimulatedHost writer = cluster.host(1);
        Origin first = writer.origin();
        cluster.host(0).evict(writer, true);
        writer.evict(cluster.host(0), true);
        cluster.runUntil(() -> !first.equals(writer.disk().origin()));
        cluster.cutOff(0);
        cluster.run(10);
        assertThat(writer.status().members()).hasSize(1);
        cluster.write(1, put("key", "value").with(Lifetime.WHILE_UP));
        cluster.run(10);

        writer.refuseCommits(Duration.ofHours(1));
        cluster.reconnect(0);
        writer.addSeed(cluster.host(0));
        cluster.restart(0);
        cluster.runUntil(() -> cluster.get(0, "key") != null);
        assertValueSurvivesRejoinAndCrash(writer);
    }

    private void assertValueSurvivesRejoinAndCrash(SimulatedHost writer) {
        Origin second = writer.origin();

        cluster.host(0).evict(writer, true);
        cluster.runUntil(() -> !second.equals(writer.disk().origin()));
        writer.refuseCommits(Duration.ZERO);
        cluster.restart(writer.number());
        cluster.run(30);

        cluster.assertAllHave("key", "value");
    }
}
