package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.TestCluster.members;
import static dev.rumor.simulation.scenario.TestCluster.records;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Unreachable, removed and returning members.
class MembershipScenarioTest {

    /// A cluster that removes members after one minute.
    private static SimulationOptions options(int hosts) {
        return SimulationOptions.of(hosts, 1)
                .withSettings(settings -> settings.withForgetAfter(false, Duration.ofMinutes(1)));
    }

    /// Case 4.
    @Test
    void aMemberThatAnyOtherMemberReachesIsNotRemoved() {
        TestCluster cluster = TestCluster.started(options(3));
        cluster.disconnect(0, 1);
        List<Message> changes = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                if (message instanceof Message.Entries) {
                    changes.add(message);
                }
            }
        });
        cluster.run(600);
        assertThat(changes).as("a broken link changes no entry").isEmpty();
        cluster.host(0).broadcast(1, 100);
        cluster.run(20);
        cluster.assertAllHave(1);
        assertThat(cluster.removed(Removal.Reason.ABSENT)).isEmpty();
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
    }

    /// Case 5.
    @Test
    void twoHalvesDoNotRemoveEachOther() {
        TestCluster cluster = TestCluster.started(options(4));
        cluster.simulation.partition((from, to) -> from / 2 == to / 2, "halves");
        cluster.run(600);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(members(host)).hasSize(4));
        assertThat(cluster.removed(Removal.Reason.ABSENT)).isEmpty();
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
    }

    @Test
    void aMinorityDoesNotRemoveTheMajority() {
        TestCluster cluster = TestCluster.started(options(5));
        Origin removed = cluster.host(4).origin();
        cluster.isolate(4);
        cluster.run(600);
        assertThat(members(cluster.host(0))).hasSize(4);
        assertThat(members(cluster.host(4))).hasSize(5);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        assertThat(cluster.removed(Removal.Reason.ABSENT)).containsExactly(removed);
    }

    /// Case 6. The process has lost two connections before the pause, and all others during it.
    @Test
    void aProcessThatWasPausedForAnHourDoesNotRemoveTheOthers() {
        TestCluster cluster = TestCluster.started(options(5));
        SimulatedHost paused = cluster.host(0);
        Origin origin = paused.origin();
        cluster.simulation.partition((from, to) -> from + to < 3 || from > 0 && to > 0, "n1 lacks n4 and n5");
        cluster.run(30);
        paused.pause(Duration.ofHours(1));
        cluster.run(3590);
        assertThat(members(cluster.host(1))).hasSize(4);
        cluster.run(20);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        assertThat(cluster.removed(Removal.Reason.ABSENT)).containsExactly(origin);
    }

    /// A host leaves again and again, and returns with a new origin. Another member is away for a part of that
    /// time.
    @Test
    void removedOriginsDisappearFromCursors() {
        TestCluster cluster = new TestCluster(options(4));
        cluster.checker.allowStops("left"::equals);
        cluster.simulation.useKeys();
        cluster.simulation.start();
        cluster.run(20);
        SimulatedHost writer = cluster.host(3);
        Map<Origin, Long> early = Map.of();
        for (int k = 0; k < 40; k++) {
            writer.write(List.of(Draft.put("k" + k, new byte[1]), Draft.delete("k" + (k - 20))));
            cluster.run(1);
            writer.leave(Duration.ofSeconds(5));
            cluster.run(8);
            assertThat(writer.isUp()).as("writer %d is up", k).isFalse();
            writer.replaceDisk(new SimulatedDisk(false), "an empty one");
            writer.start();
            cluster.run(5);
            if (k == 15) {
                cluster.host(2).stop();
            } else if (k == 35) {
                early = cluster.host(1).replica().map().snapshot().cursor();
            }
        }
        cluster.host(2).start();
        cluster.awaitConvergence();
        cluster.run(20);
        for (SimulatedHost host : cluster.simulation.hosts()) {
            Snapshot map = host.replica().map().snapshot();
            assertThat(map.progress().origins()).hasSizeGreaterThan(40);
            assertThat(map.cursor()).hasSizeLessThan(15);
            assertThat(map.contains(early)).isTrue();
            assertThat(map.stream("").map(KeyEntry::key))
                    .containsExactlyElementsOf(
                            IntStream.range(20, 40).mapToObj(k -> "k" + k).toList());
        }
    }

    /// Case 7.
    @Test
    void aRemovedMemberReturnsWithTheRecordsThatTheOthersLack() {
        TestCluster cluster = TestCluster.started(options(3));
        SimulatedHost host = cluster.host(1);
        Origin origin = host.origin();
        cluster.broadcastEach(host, 10, Quorum.ALL);
        cluster.isolate(1);
        cluster.broadcastEach(host, 11, Quorum.ONE);
        cluster.run(120);
        assertThat(members(cluster.host(0))).containsExactly("n1", "n3");
        assertThat(records(cluster.host(0))).hasSize(10);
        long request = cluster.host(0).broadcast(1, 100, Quorum.ALL);
        cluster.run(1);
        assertThat(cluster.confirmedAfter(request)).isNotNull();
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        cluster.assertAllHave(22);
        assertThat(host.origin()).isNotEqualTo(origin);
    }
}
