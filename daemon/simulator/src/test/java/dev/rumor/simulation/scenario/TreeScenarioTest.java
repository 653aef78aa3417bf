package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.TestCluster.SECOND;
import static dev.rumor.simulation.scenario.TestCluster.records;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.RandomLoad;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Large clusters, in which the members forward records and receipts along a tree.
class TreeScenarioTest {

    private static final int FANOUT = 4;

    /// The parent of each host, as the host has announced it.
    private final Map<SimulatedHost, SimulatedHost> parents = new HashMap<>();

    private int parentChanges;

    /// The number of messages that announce commits.
    private int commits;

    private static SimulationOptions options(int hosts) {
        return options(hosts, 8);
    }

    private static SimulationOptions options(int hosts, int minMembers) {
        return SimulationOptions.of(hosts, 1)
                .withSettings(settings -> settings.withTree(new Settings.Tree(minMembers, FANOUT)));
    }

    private TestCluster start(SimulationOptions options) {
        TestCluster cluster = new TestCluster(options);
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                if (message instanceof Message.Attach attach && attach.use() == Message.TreeLink.CHILD) {
                    parents.put(from, to);
                    parentChanges++;
                }
                commits += message instanceof Message.Commits ? 1 : 0;
            }
        });
        cluster.simulation.start();
        return cluster;
    }

    private TestCluster startedTree(int hosts) {
        TestCluster cluster = start(options(hosts));
        cluster.run(5);
        return cluster;
    }

    /// Returns the member below the root that has the most children.
    private SimulatedHost innerMember(TestCluster cluster) {
        return cluster.simulation.hosts().stream()
                .skip(1)
                .max((one, other) -> Integer.compare(children(one), children(other)))
                .orElseThrow();
    }

    private int children(SimulatedHost host) {
        return Collections.frequency(parents.values(), host);
    }

    // --- receipts

    @Test
    void aRootThatStoresARecordLastCommitsIt() {
        TestCluster cluster = startedTree(12);
        cluster.run(30);
        cluster.host(0).setSyncDelay(Delay.constant(Duration.ofSeconds(3)));
        SimulatedHost writer = cluster.host(11);
        writer.broadcast(1, 100);
        cluster.run(15);
        assertThat(writer.status().logs())
                .singleElement()
                .satisfies(log -> assertThat(log.committed()).isEqualTo(TestCluster.lastOwnNumber(writer)));
    }

    /// Case 10: a member with few records does not hide the receipts of the members below it. Case 13: it still
    /// forwards records.
    @Test
    void aStalledDiskDelaysNeitherTheOtherMembersNorAMajority() {
        TestCluster cluster = startedTree(40);
        SimulatedHost slow = innerMember(cluster);
        assertThat(children(slow)).isGreaterThan(1);
        slow.setSyncDelay(Delay.constant(Duration.ofSeconds(60)));
        cluster.simulation.hosts().stream().filter(host -> host != slow).forEach(host -> {
            host.broadcast(1, 100, Quorum.MAJORITY);
        });
        cluster.run(1);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(records(host)).hasSize(host == slow ? 0 : 39));
        assertThat(cluster.confirmationTimes()).hasSize(39);
        slow.setSyncDelay(Delay.constant(Duration.ofMillis(1)));
        cluster.run(60);
        cluster.awaitConvergence();
    }

    /// Case 10. [dev.rumor.simulation.invariant.InvariantChecker] verifies each confirmation.
    @Test
    void aMemberThatChangesItsParentIsCountedOnce() {
        TestCluster cluster = startedTree(20);
        NetworkConditions good = NetworkConditions.GOOD;
        cluster.simulation.changeNetwork(new NetworkConditions(good.delays(), 0, 0, good.retransmission(), 0, 50));
        RandomLoad.start(cluster.simulation, 10, 100, Quorum.of(17), Duration.ofSeconds(10));
        cluster.run(10);
        assertThat(parentChanges).isGreaterThan(40);
        cluster.simulation.changeNetwork(good);
        cluster.run(20);
        assertThat(cluster.confirmationTimes()).hasSize(cluster.broadcasts());
        cluster.awaitConvergence();
    }

    /// Case 10.
    @Test
    void receiptsRemainValidAfterACrash() {
        TestCluster cluster = startedTree(20);
        SimulatedHost writer = cluster.host(19);
        for (int k = 0; k < 40; k++) {
            SimulatedHost crashing = cluster.host(k * 7 % 19);
            writer.broadcast(1, 100, Quorum.MAJORITY);
            cluster.simulation.run(Duration.ofMillis(20));
            crashing.kill();
            cluster.simulation.run(Duration.ofMillis(480));
            crashing.start();
        }
        cluster.run(5);
        assertThat(cluster.confirmationTimes())
                .hasSize(40)
                .allSatisfy(time -> assertThat(time).isLessThan(SECOND.multipliedBy(5)));
        cluster.awaitConvergence();
    }

    /// The other members get the commits later, together with those of other records.
    @Test
    void aCommitIsSentImmediatelyOnlyToTheMemberThatWaitsForIt() {
        TestCluster cluster = startedTree(40);
        cluster.host(39).broadcast(1, 100, Quorum.ALL);
        cluster.run(1);
        assertThat(cluster.confirmationTimes()).hasSize(1);
        assertThat(commits).isBetween(1, 8);
    }

    // --- links

    /// Case 11. The last host has the highest rank before and after it loses its disk.
    @Test
    void aJoiningMemberDoesNotMoveOtherMembers() {
        TestCluster cluster = start(options(80));
        cluster.run(35);
        SimulatedHost joining = cluster.host(79);
        joining.kill();
        joining.replaceDisk(new SimulatedDisk(false), "an empty one");
        parentChanges = 0;
        joining.start();
        cluster.run(35);
        assertThat(parents.get(joining)).isNotNull();
        assertThat(parentChanges).isBetween(1, 2);
    }

    /// Case 11. The orphans move to different members, and not all to their common grandparent.
    @Test
    void noMemberGetsTooManyChildrenAfterAMassCrash() {
        TestCluster cluster = start(options(80));
        cluster.run(5);
        for (int k = 1; k < 80; k += 3) {
            cluster.host(k).kill();
            parents.remove(cluster.host(k));
        }
        cluster.run(5);
        assertThat(parents.values()).allMatch(SimulatedHost::isUp);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(children(host)).isLessThan(3 * FANOUT));
    }

    /// Case 12. After some time, one of them gets another place in the tree.
    @Test
    void twoRootsThatCannotReachEachOtherBecomeOneTree() {
        TestCluster cluster = new TestCluster(options(20));
        cluster.disconnect(0, 1);
        cluster.simulation.start();
        cluster.run(10);
        cluster.simulation.hosts().forEach(host -> host.broadcast(1, 100, Quorum.MAJORITY));
        cluster.run(5);
        cluster.assertAllHave(20);
        assertThat(cluster.confirmationTimes()).hasSize(20);
        cluster.run(45);
        cluster.simulation.hosts().forEach(host -> host.broadcast(1, 100, Quorum.ALL));
        cluster.run(5);
        cluster.assertAllHave(40);
        assertThat(cluster.confirmationTimes()).hasSize(40);
    }

    @Test
    void theHalvesOfATreeJoinSoonAfterAPartition() {
        TestCluster cluster = startedTree(60);
        cluster.simulation.partition((from, to) -> from % 2 == to % 2, "two halves");
        cluster.run(30);
        cluster.simulation.healPartition();
        cluster.run(6);
        cluster.simulation.hosts().forEach(host -> host.broadcast(1, 100, Quorum.ALL));
        cluster.run(1);
        assertThat(cluster.confirmationTimes()).hasSize(60);
    }

    // --- changing topology

    /// Case 14. The cluster uses the tree above 18 members and stops at 16, and the members do not notice this
    /// at the same time.
    @Test
    void recordsReachAllMembersWhileTheTopologyChanges() {
        TestCluster cluster = new TestCluster(options(20, 18).joining());
        cluster.checker.allowStops(reason -> reason.equals("left"));
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        for (SimulatedHost host : hosts.subList(0, 16)) {
            host.start();
            cluster.simulation.run(Duration.ofMillis(500));
        }
        for (SimulatedHost host : hosts.subList(16, 20)) {
            host.start();
            broadcastFromAll(cluster);
        }
        for (SimulatedHost host : hosts.subList(16, 20)) {
            host.leave(Duration.ofSeconds(10));
            broadcastFromAll(cluster);
        }
        hosts.forEach(SimulatedHost::start);
        cluster.awaitConvergence();
        cluster.assertAllHave(8 * 16);
        assertThat(cluster.confirmationTimes()).hasSize(8 * 16);
    }

    private static void broadcastFromAll(TestCluster cluster) {
        for (SimulatedHost host : cluster.simulation.hosts().subList(0, 16)) {
            host.broadcast(1, 100, Quorum.MAJORITY);
            cluster.simulation.run(Duration.ofMillis(100));
        }
    }

    // --- defects of earlier versions

    @Test
    void anUnstableLinkBetweenTwoSitesLosesNoRecords() {
        TestCluster cluster = startedTree(16);
        RandomLoad.start(cluster.simulation, 10, 100, Duration.ofSeconds(20));
        for (int k = 0; k < 8; k++) {
            cluster.simulation.partition((from, to) -> from % 2 == to % 2, "two sites");
            cluster.simulation.run(Duration.ofMillis(500 + 300 * k));
            cluster.simulation.network().resetSlowConnections(Duration.ZERO);
            cluster.simulation.healPartition();
            cluster.simulation.run(Duration.ofMillis(2_000 - 150 * k));
        }
        cluster.run(10);
        cluster.awaitConvergence();
        cluster.assertAllHave(cluster.broadcasts());
    }
}
