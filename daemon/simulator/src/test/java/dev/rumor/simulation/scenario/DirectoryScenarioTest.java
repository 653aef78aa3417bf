package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.TestCluster.lastOwnNumber;
import static dev.rumor.simulation.scenario.TestCluster.records;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.SimulatedConnection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Lost, restored, copied and damaged data directories.
@Tag("simulations")
class DirectoryScenarioTest {

    private static final SimulationOptions OPTIONS = SimulationOptions.of(3, 1).withDiskHistory();

    /// Case 1. Without a new origin, the third host would consider the numbers of the lost records unused.
    @Test
    void recordsFromBeforeADiskLossReachMembersThatWereAbsent() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        SimulatedHost a = cluster.host(0);
        SimulatedHost b = cluster.host(1);
        cluster.broadcastEach(a, 5, Quorum.ALL);
        Origin before = a.origin();
        cluster.isolate(2);
        cluster.broadcastEach(a, 3, Quorum.ONE);
        cluster.run(1);
        b.powerOff();
        a.kill();
        a.replaceDisk(new SimulatedDisk(true), "an empty one");
        cluster.simulation.healPartition();
        a.start();
        cluster.run(5);
        cluster.broadcastEach(a, 1, Quorum.ONE);
        assertThat(a.origin()).isNotEqualTo(before);
        assertThat(records(cluster.host(2))).hasSize(6);
        b.start();
        cluster.awaitConvergence();
        cluster.assertAllHave(9);
    }

    @Test
    void aRestoredBackupNeverReusesRecordNumbers() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        cluster.checker.allowCopiedDisks();
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 20, Quorum.ALL);
        Origin origin = host.origin();
        long last = lastOwnNumber(host);
        host.kill();
        host.replaceDisk(host.disk().copy(0.5, false), "an older copy");
        assertThat(records(host)).hasSizeLessThan(20);
        cluster.isolate(0);
        host.start();
        cluster.run(5);
        cluster.broadcastEach(host, 5, Quorum.ONE);
        assertThat(host.origin()).isEqualTo(origin);
        List<Run> runs = host.disk().runs(origin);
        assertThat(runs.get(runs.size() - 5).first()).isGreaterThan(last);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        cluster.assertAllHave(25);
    }

    @Test
    void aRestoredBackupGetsANewOriginIfAPeerHasNewerRecords() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        cluster.checker.allowCopiedDisks();
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 20, Quorum.ALL);
        Origin origin = host.origin();
        host.kill();
        host.replaceDisk(host.disk().copy(0.5, false), "an older copy");
        host.start();
        cluster.run(5);
        cluster.broadcastEach(host, 5, Quorum.ONE);
        assertThat(host.origin()).isNotEqualTo(origin);
        cluster.awaitConvergence();
        cluster.assertAllHave(25);
    }

    /// Case 2. Only the hash shows that the two records with the same number differ.
    @Test
    void recordsWithTheSameNumberOnTwoClonesAreBothKept() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        cluster.checker.allowCopiedDisks();
        cluster.checker.allowStops(reason -> true);
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 10, Quorum.ALL);
        Origin origin = host.origin();
        host.stop();
        cluster.run(1);
        cluster.isolate(0);
        host.start();
        SimulatedHost clone = host.startClone();
        cluster.run(5);
        host.broadcast(1, 100);
        clone.broadcast(1, 100);
        cluster.run(1);
        assertThat(lastOwnNumber(clone)).isEqualTo(lastOwnNumber(host));
        assertThat(records(clone)).isNotEqualTo(records(host));

        host.kill();
        cluster.simulation.healPartition();
        cluster.run(10);
        clone.kill();
        assertThat(records(cluster.host(1))).isEqualTo(records(clone));
        host.start();
        cluster.awaitConvergence();
        cluster.assertAllHave(12);
        assertThat(host.origin()).isNotEqualTo(origin);
    }

    /// [dev.rumor.simulation.invariant.InvariantChecker] verifies each confirmation.
    @Test
    void clonesDoNotConfirmEachOthersRecords() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        cluster.checker.allowCopiedDisks();
        cluster.checker.allowStops(reason -> true);
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 10, Quorum.ALL);
        host.stop();
        cluster.run(1);
        cluster.isolate(0);
        host.start();
        SimulatedHost clone = host.startClone();
        cluster.run(5);
        long ofHost = host.broadcast(1, 100, Quorum.ALL);
        long ofClone = clone.broadcast(1, 100, Quorum.ALL);
        cluster.run(1);
        cluster.simulation.healPartition();
        cluster.run(20);
        assertThat(host.isUp() && clone.isUp()).isFalse();
        assertThat(cluster.confirmedAfter(ofHost) != null && cluster.confirmedAfter(ofClone) != null)
                .isFalse();
        clone.kill();
        host.start();
        cluster.awaitConvergence();
        assertThat(records(cluster.host(1))).containsAll(records(host));
    }

    @Test
    void restartsLeaveNoTrace() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(5, 1));
        int restarts = Sample.orFull(250, 5_000);
        for (int restart = 0; restart < restarts; restart++) {
            SimulatedHost host = cluster.host(restart % 5);
            host.broadcast(1, 100, Quorum.ONE);
            cluster.simulation.run(Duration.ofMillis(200));
            host.kill();
            host.start();
        }
        cluster.awaitConvergence();
        cluster.assertAllHave(restarts);
        assertThat(cluster.simulation.hosts()).allSatisfy(host -> {
            assertThat(host.status().logs()).hasSize(5);
            assertThat(host.disk().entries()).hasSize(5);
        });
    }

    /// Case 3. Readers and commits continue after the gap.
    @Test
    void aRecordWithoutAnyReadableCopyIsSkipped() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        SimulatedHost host = cluster.host(0);
        cluster.isolate(0);
        cluster.broadcastEach(host, 5, Quorum.ONE);
        Run lost = host.disk().runs(host.origin()).get(2);
        host.corruptDisk(lost);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        cluster.assertAllHave(4);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(each -> assertThat(each.disk().skipped(lost.origin()))
                        .singleElement()
                        .satisfies(gap -> assertThat(gap.upTo()).isEqualTo(lost.end())));
        long request = host.broadcast(1, 100, Quorum.ALL);
        cluster.run(1);
        assertThat(cluster.confirmedAfter(request)).isNotNull();
    }

    @Test
    void aLaterGapOfTheHubDoesNotHideItsRepair() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(3, 1));
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        cluster.broadcastEach(cluster.host(0), 6, Quorum.ONE);
        cluster.run(5);
        List<Run> runs = cluster.host(0).disk().runs(cluster.host(0).origin());
        restartWithDamage(hosts, runs.get(4));
        cluster.run(30);
        cluster.isolate(0);
        restartWithDamage(hosts.subList(1, 3), runs.get(1));
        cluster.run(30);

        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        cluster.run(60);

        cluster.assertAllHave(5);
    }

    private static void restartWithDamage(List<SimulatedHost> hosts, Run run) {
        for (SimulatedHost host : hosts) {
            host.kill();
            host.corruptDisk(run);
            host.start();
        }
    }

    /// The spoke cannot ask the writer, so it must ask the hub again.
    @Test
    void aSpokeGetsARecordAfterItsHubHasRepairedIt() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(3, 1));
        SimulatedHost writer = cluster.host(0);
        SimulatedHost hub = cluster.host(1);
        cluster.isolate(2);
        cluster.broadcastEach(writer, 5, Quorum.ONE);
        cluster.run(5);
        hub.corruptDisk(hub.disk().runs(writer.origin()).get(2));
        cluster.isolate(0);
        cluster.run(30);
        assertThat(TestCluster.records(cluster.host(2))).hasSize(2);

        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        cluster.run(60);

        cluster.assertAllHave(5);
    }

    /// A backup still contains records that all members have skipped. A new member does not get them.
    @Test
    void theLogOfARemovedMemberRemainsClosedAfterTheRestoreOfABackup() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(2, 1).withDiskHistory());
        cluster.checker.allowCopiedDisks();
        SimulatedHost host = cluster.host(0);
        SimulatedHost other = cluster.host(1);
        cluster.broadcastEach(other, 1, Quorum.ALL);
        Origin removed = other.origin();
        SimulatedDisk backup = host.disk().copy(1, false);
        host.corruptDisk(host.disk().runs(removed).getFirst());
        restart(other, new SimulatedDisk(true));
        cluster.run(30);
        assertThat(host.disk().skipped(removed)).hasSize(1);
        restart(host, backup);
        cluster.run(30);
        restart(other, new SimulatedDisk(true));
        cluster.awaitConvergence();
        assertThat(records(host)).hasSize(1);
        assertThat(records(other)).isEmpty();
    }

    private static void restart(SimulatedHost host, SimulatedDisk disk) {
        host.kill();
        host.replaceDisk(disk, "another one");
        host.start();
    }

    @Test
    void aMemberWithManyDamagedRangesStaysConnectedAndRepairsThem() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 200, Quorum.ALL);
        cluster.broadcastEach(cluster.host(1), 200, Quorum.ALL);
        host.stop();
        cluster.run(1);
        damageEveryOtherRun(host);
        host.start();
        cluster.run(5);
        List<SimulatedConnection> connections = host.connections();
        cluster.run(600);
        assertThat(host.connections()).hasSize(2).isEqualTo(connections);
        cluster.awaitConvergence();
        cluster.assertAllHave(400);
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
    }

    private static void damageEveryOtherRun(SimulatedHost host) {
        for (Origin origin : host.disk().origins()) {
            List<Run> runs = host.disk().runs(origin);
            for (int k = 0; k < runs.size(); k += 2) {
                host.corruptDisk(runs.get(k));
            }
        }
    }

    @Test
    void aWrongClockAffectsOnlyTheRecordsOfThatTime() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        SimulatedHost host = cluster.host(0);
        host.setClockOffset(Duration.ofDays(400));
        cluster.broadcastEach(host, 1, Quorum.ALL);
        host.setClockOffset(Duration.ZERO);
        for (SimulatedHost each : cluster.simulation.hosts()) {
            cluster.broadcastEach(each, 1, Quorum.ALL);
            assertThat(millisAhead(each)).isBetween(-100L, 100L);
        }
    }

    @Test
    void timestampsIncreaseAcrossARestartWithASlowClock() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        SimulatedHost host = cluster.host(0);
        cluster.broadcastEach(host, 1, Quorum.ALL);
        host.stop();
        cluster.run(1);
        host.setClockOffset(Duration.ofSeconds(-30));
        host.start();
        cluster.run(5);
        cluster.broadcastEach(host, 1, Quorum.ALL);
        List<Run> runs = host.disk().runs(host.origin());
        assertThat(runs).hasSize(2);
        assertThat(runs.getLast().clock()).isGreaterThan(runs.getFirst().clock());
        cluster.awaitConvergence();
    }

    /// Returns how far the timestamp of the newest record is ahead of the wall clock.
    private static long millisAhead(SimulatedHost host) {
        return (host.disk().runs(host.origin()).getLast().clock() >> 16) - host.wallMillis();
    }

    /// A member cannot increase the version of such an entry any more.
    @Test
    void aMemberListEntryWithTheHighestVersionDoesNotBlockItsName() {
        TestCluster cluster = TestCluster.started(OPTIONS);
        cluster.checker.allowCopiedDisks(); // the entry was not published by its member
        SimulatedHost victim = cluster.host(2);
        Origin before = victim.origin();
        SimulatedHost receiver = cluster.host(0);
        Member member = (Member) receiver.disk().entry("member " + before);
        Member forged = member.withVersion(Member.MAX_VERSION, true);
        long link = receiver.connections().getFirst().number();
        receiver.handle(new Event.Received(link, new Message.Entries(List.of(forged), false)));
        receiver.evict(victim, false);
        cluster.run(5);
        assertThat(cluster.effects(Effect.Complete.class)).hasSize(1);
        receiver.stop();
        cluster.run(1);
        receiver.start();
        cluster.awaitConvergence();
        assertThat(victim.origin()).isNotEqualTo(before);
        assertThat(TestCluster.members(receiver)).containsExactly("n1", "n2", "n3");
    }
}
