package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.TestCluster.records;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.benchmark.WritersBenchmark;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.experiment.ZoneTraffic;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Records and receipts take short ways around dead hosts and missing links, and enter each zone once.
@Tag("simulations")
class RouteScenarioTest {

    private static final Duration HOP = Duration.ofMillis(10);

    private static SimulationOptions options(int hosts) {
        return SimulationOptions.of(hosts, 1).withNetwork(NetworkConditions.GOOD.withDelay(Delay.constant(HOP)));
    }

    /// A tree from 19 members on, and a mesh up to 16.
    private static SimulationOptions smallTree(int hosts) {
        return options(hosts).withSettings(settings -> settings.withTree(new Settings.Tree(18, 4)));
    }

    private static TestCluster settled(SimulationOptions options) {
        return settled(options, false);
    }

    private static TestCluster settled(SimulationOptions options, boolean hasSecurity) {
        TestCluster cluster = new TestCluster(options);
        if (hasSecurity) {
            cluster.simulation.useSecurity();
        }
        cluster.simulation.start();
        cluster.run(10);
        return cluster;
    }

    private static List<SimulatedHost> hosts(TestCluster cluster, int first, int end) {
        return cluster.simulation.hosts().subList(first, end);
    }

    /// Broadcasts a record, and returns the time until all these hosts have stored it.
    private static Duration delivery(TestCluster cluster, SimulatedHost writer, List<SimulatedHost> readers) {
        int before = records(writer).size();
        writer.broadcast(1, 100);
        Duration time = Duration.ZERO;
        while (readers.stream().anyMatch(each -> records(each).size() <= before)) {
            assertThat(time).isLessThan(Duration.ofSeconds(5));
            cluster.simulation.run(Duration.ofMillis(5));
            time = time.plusMillis(5);
        }
        return time;
    }

    private static Duration confirmation(TestCluster cluster, SimulatedHost writer, Quorum quorum) {
        long request = writer.broadcast(1, 100, quorum);
        cluster.run(2);
        assertThat(cluster.confirmedAfter(request))
                .as("confirmation of %s", quorum)
                .isNotNull();
        return cluster.confirmedAfter(request);
    }

    // --- the tree

    /// @param oldest how many of the 30 hosts are the oldest ones; the others are random
    @ParameterizedTest
    @ValueSource(ints = {0, 9, 30})
    void theLatencyIsNormalSoonAfterThirtyPercentHaveLostPower(int oldest) {
        TestCluster cluster = settled(options(100));
        List<SimulatedHost> running = new ArrayList<>(cluster.simulation.hosts());
        SplittableRandom random = new SplittableRandom(oldest);
        for (int k = 0; k < 30; k++) {
            running.remove(k < oldest ? 0 : random.nextInt(running.size())).powerOff();
        }
        cluster.run(6 + 5);

        assertThat(delivery(cluster, running.getLast(), running)).isLessThan(HOP.multipliedBy(7));
        assertThat(confirmation(cluster, running.getLast(), Quorum.MAJORITY)).isLessThan(HOP.multipliedBy(14));
    }

    /// While the root is cut off, the other member of its zone takes a parent in another zone.
    @Test
    void anOldRecordReturnsToItsZoneIfAMemberThereLacksIt() {
        TestCluster cluster = settled(options(3)
                .withZones(Zones.of(2, Delay.constant(HOP)))
                .withSettings(settings -> settings.withTree(new Settings.Tree(2, 4))));
        cluster.simulation.partition((from, to) -> from != 0 && to != 0, "the root is cut off");
        cluster.run(10);
        cluster.host(0).broadcast(1, 100);
        cluster.run(5);
        cluster.simulation.partition((from, to) -> from == 1 || to == 1, "the root reaches only the other zone");
        for (int step = 0; step < 1_000 && records(cluster.host(1)).isEmpty(); step++) {
            cluster.simulation.run(HOP);
        }
        cluster.simulation.run(HOP.multipliedBy(5));

        assertThat(records(cluster.host(2))).hasSize(1);
    }

    /// The comparisons of a member whose clock is ahead include the records that are still being collected.
    @Test
    void aMemberDoesNotRequestRecordsWithinTheDeliveryBudget() {
        TestCluster cluster = new TestCluster(
                options(3).withSettings(settings -> settings.withDeliveryBudget(Duration.ofSeconds(5))));
        cluster.host(2).setClockOffset(Duration.ofSeconds(30));
        cluster.simulation.hosts().forEach(SimulatedHost::start);
        cluster.run(20);
        AtomicInteger requests = new AtomicInteger();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                requests.addAndGet(message instanceof Message.Fetch ? 1 : 0);
            }
        });
        for (int k = 0; k < 10; k++) {
            cluster.host(1).broadcast(1, 100);
            cluster.run(7);
        }

        cluster.assertAllHave(10);
        assertThat(requests).hasValue(0);
    }

    @Test
    void aMemberThatReturnsDoesNotWaitForTheDeliveryBudget() {
        TestCluster cluster =
                settled(options(3).withSettings(settings -> settings.withDeliveryBudget(Duration.ofSeconds(30))));
        cluster.host(2).kill();
        cluster.host(1).broadcast(1, 100);
        cluster.run(40);
        cluster.host(2).start();
        cluster.run(3);

        cluster.assertAllHave(1);
    }

    @Test
    void aTreeThatBecomesAMeshDoesNotRepeatAllReceiptsForEachNewLink() {
        int members = 36;
        TestCluster cluster = settled(SimulationOptions.of(members + 6, 1)
                .withNetwork(NetworkConditions.GOOD.withDelay(Delay.uniform(HOP, HOP.multipliedBy(9))))
                .withSettings(settings -> settings.withTree(new Settings.Tree(41, 4))));
        hosts(cluster, 0, members).forEach(host -> host.broadcast(1, 100));
        cluster.run(5);
        AtomicInteger receipts = new AtomicInteger();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                receipts.addAndGet(message instanceof Message.Receipts && !isLeaving(to) ? 1 : 0);
            }

            private boolean isLeaving(SimulatedHost host) {
                return hosts(cluster, members, members + 6).contains(host);
            }
        });

        cluster.checker.allowStops("left"::equals);
        hosts(cluster, members, members + 6).forEach(host -> host.leave(Duration.ofSeconds(10)));
        cluster.run(20);

        assertThat(cluster.host(members - 1).status().members())
                .hasSize(members)
                .noneMatch(each -> each.reachability() == Status.Reachability.INDIRECT);
        assertThat(receipts.get()).isLessThan(members * members);
    }

    @Test
    void eachSideOfAPartitionHasATreeButOnlyTheMajorityRemovesMembers() {
        TestCluster cluster =
                settled(options(80).withSettings(it -> it.withForgetAfter(false, Duration.ofSeconds(20))));
        cluster.simulation.partition(Partition.sites(57), "57 and 23");
        cluster.run(15);

        assertThat(delivery(cluster, cluster.host(79), hosts(cluster, 57, 80))).isLessThan(HOP.multipliedBy(7));
        assertThat(delivery(cluster, cluster.host(56), hosts(cluster, 0, 57))).isLessThan(HOP.multipliedBy(7));
        confirmation(cluster, cluster.host(79), Quorum.of(23));
        cluster.run(45);
        assertThat(cluster.removed(Removal.Reason.ABSENT)).hasSize(23);
        assertThat(hosts(cluster, 57, 80))
                .allSatisfy(host -> assertThat(TestCluster.members(host)).hasSize(80));
    }

    @Test
    void theOldestMembersCanBeBehindNat() {
        TestCluster cluster = new TestCluster(smallTree(30));
        hosts(cluster, 0, 8).forEach(cluster.simulation::allowOnlyDialling);
        cluster.simulation.start();
        cluster.run(25);

        assertThat(delivery(cluster, cluster.host(0), cluster.simulation.hosts()))
                .isLessThan(HOP.multipliedBy(12));
        assertThat(confirmation(cluster, cluster.host(5), Quorum.ALL)).isLessThan(HOP.multipliedBy(24));
    }

    @Test
    void aTreeUsesTheYoungestMemberIfItIsTheOnlyGateway() {
        TestCluster cluster = settled(smallTree(30));
        cluster.simulation.partition(Partition.sites(15).withGateway(29), "two sites");
        cluster.run(40);

        assertThat(confirmation(cluster, cluster.host(20), Quorum.ALL)).isLessThan(HOP.multipliedBy(24));
    }

    /// At this size, the other members can use either topology.
    @Test
    void aMemberThatStartsBetweenTheTwoLimitsUsesTheTreeOfTheOthers() {
        TestCluster cluster = settled(smallTree(19));
        cluster.host(18).kill();
        cluster.host(0).evict(cluster.host(18), false);
        cluster.run(2);
        cluster.host(10).kill();
        cluster.host(10).start();
        cluster.run(5);

        assertThat(delivery(cluster, cluster.host(17), hosts(cluster, 0, 18))).isLessThan(HOP.multipliedBy(8));
        assertThat(confirmation(cluster, cluster.host(10), Quorum.ALL)).isLessThan(HOP.multipliedBy(14));
    }

    @Test
    void aSeedKeepsOnlyTheLinksThatItUses() {
        TestCluster cluster = new TestCluster(smallTree(50).joining());
        cluster.simulation.start(Duration.ofMillis(100));
        cluster.run(22);

        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(host.connections()).hasSizeLessThan(30));
    }

    @Test
    void aFleetThatStartsSlowlyDeliversOnDetoursAndThenBuildsItsTree() {
        TestCluster cluster = settled(smallTree(40));
        cluster.simulation.hosts().forEach(SimulatedHost::kill);
        for (SimulatedHost host : cluster.simulation.hosts().reversed()) {
            host.start();
            cluster.simulation.run(Duration.ofMillis(500));
        }
        cluster.run(4);
        confirmation(cluster, cluster.host(39), Quorum.ALL);
        cluster.run(60);

        assertThat(delivery(cluster, cluster.host(39), cluster.simulation.hosts()))
                .isLessThan(HOP.multipliedBy(8));
    }

    // --- detours

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsAndReceiptsTakeADetourAroundAMissingLink(boolean hasSecurity) {
        TestCluster cluster = new TestCluster(options(5));
        if (hasSecurity) {
            cluster.simulation.useSecurity();
        }
        cluster.disconnect(1, 3);
        cluster.simulation.start();
        cluster.run(10);

        Duration direct = delivery(cluster, cluster.host(0), List.of(cluster.host(3)));
        cluster.run(1);
        assertThat(delivery(cluster, cluster.host(1), List.of(cluster.host(3)))).isLessThan(direct.multipliedBy(2));
        assertThat(confirmation(cluster, cluster.host(1), Quorum.ALL)).isLessThan(HOP.multipliedBy(6));
        cluster.run(6);
        assertAllIsCommitted(cluster.simulation.hosts());
    }

    /// Each node then collects the receipts for this log itself, and one of them needs a detour.
    @Test
    void theRecordsOfARemovedMemberAreCommittedAcrossAMissingLink() {
        TestCluster cluster = new TestCluster(options(5));
        cluster.simulation.useSecurity();
        cluster.disconnect(1, 3);
        cluster.simulation.start();
        cluster.run(5);
        cluster.host(4).broadcast(1, 100);
        cluster.run(1);
        cluster.host(4).kill();
        cluster.host(0).evict(cluster.host(4), false);
        cluster.run(30);

        assertAllIsCommitted(hosts(cluster, 0, 4));
    }

    /// A node reports a gap only after it has asked all members, including those to which it has no link.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostRecordDoesNotBlockItsLogAcrossAMissingLink(boolean hasSecurity) {
        TestCluster cluster = settled(options(3), hasSecurity);
        cluster.host(2).kill();
        cluster.disconnect(0, 2);
        cluster.broadcastEach(cluster.host(0), 2, Quorum.ONE);
        cluster.run(1);
        Run first = cluster.host(0).disk().runs(cluster.host(0).origin()).getFirst();
        hosts(cluster, 0, 2).forEach(host -> host.corruptDisk(first));
        cluster.host(2).start();
        cluster.run(60);

        assertThat(records(cluster.host(2))).hasSize(1);
    }

    /// The hub cannot forward a record that it has skipped, and no node may skip a record that a member retains.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNodeWaitsForALinkToTheOnlyHolderOfARecord(boolean hasSecurity) {
        TestCluster cluster = settled(options(4).withDiskHistory(), hasSecurity);
        cluster.host(3).kill();
        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        cluster.broadcastEach(cluster.host(0), 2, Quorum.ONE);
        cluster.run(5);
        SimulatedDisk backup = cluster.host(2).disk().copy(1, false);
        Run first = cluster.host(0).disk().runs(cluster.host(0).origin()).getFirst();
        hosts(cluster, 0, 3).forEach(host -> host.corruptDisk(first));
        cluster.host(3).start();
        cluster.run(60);
        cluster.host(2).kill();
        cluster.host(2).replaceDisk(backup, "a backup");
        cluster.host(2).start();
        cluster.host(3).kill();
        cluster.host(3).replaceDisk(new SimulatedDisk(false), "an empty one");
        cluster.host(3).addSeed(cluster.host(1));
        cluster.host(3).start();
        cluster.run(60);

        assertThat(records(cluster.host(3))).isEmpty();

        cluster.simulation.healPartition();
        cluster.run(60);
        assertThat(records(cluster.host(3))).hasSize(2);
    }

    /// With security, the hub alone cannot confirm the gap, and the writer still has the records.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatTheDetourHasTrimmedDoNotBlockTheirLog(boolean hasSecurity) {
        Settings.Retention small = new Settings.Retention(10_000, 50_000, Duration.ZERO, Settings.WhenFull.MAJORITY);
        TestCluster cluster = settled(
                options(4).withSettings(each -> each.name().equals("n2") ? each.withRetention(small) : each),
                hasSecurity);
        cluster.host(3).kill();
        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        cluster.run(30);
        cluster.broadcastEach(cluster.host(0), 1_000, Quorum.ONE);
        cluster.run(10);
        cluster.host(3).start();
        cluster.run(90);

        assertThat(records(cluster.host(3))).contains(1_000L).hasSizeLessThan(1_000);
    }

    /// The hub has skipped the records that the others have trimmed, and reports them like lost ones.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsThatTheMembersBehindTheDetourHaveTrimmedDoNotBlockTheirLog(boolean hasSecurity) {
        Settings.Retention small = new Settings.Retention(10_000, 50_000, Duration.ZERO, Settings.WhenFull.TRIM);
        TestCluster cluster = settled(
                options(4).withSettings(each -> each.name().equals("n2") ? each : each.withRetention(small)),
                hasSecurity);
        cluster.host(1).kill();
        cluster.host(3).kill();
        cluster.broadcastEach(cluster.host(0), 1_000, Quorum.ONE);
        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        cluster.host(1).start();
        cluster.run(30);
        cluster.host(3).start();
        cluster.run(90);

        assertThat(records(cluster.host(3))).contains(1_000L);
    }

    @Test
    void aNodeAsksAgainForDamagedRecordsThatItsOnlyPeerHasReceivedLater() {
        TestCluster cluster = settled(options(3));
        cluster.host(1).kill();
        cluster.broadcastEach(cluster.host(0), 2, Quorum.ONE);
        cluster.run(5);
        Origin writer = cluster.host(0).origin();
        hosts(cluster, 0, 3).forEach(SimulatedHost::kill);
        cluster.host(2).corruptDisk(cluster.host(2).disk().runs(writer).getFirst());
        cluster.simulation.partition(Partition.hub(1), "hub and spokes");
        hosts(cluster, 1, 3).forEach(SimulatedHost::start);
        cluster.run(30);
        cluster.host(0).start();
        cluster.run(60);

        assertThat(records(cluster.host(2))).hasSize(2);
    }

    /// A node cancels a dial when it finds a parent. If this counted as a failure, it would move twice more.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aTreeInARingSettlesWithinAMinute(int seed) {
        TestCluster cluster = new TestCluster(
                SimulationOptions.of(10, seed).withSettings(each -> each.withTree(new Settings.Tree(5, 4))));
        cluster.simulation.start();
        cluster.run(40);
        cluster.simulation.partition((from, to) -> Math.abs(Math.floorMod(3 * (from - to), 10) - 5) >= 2, "ring");
        cluster.run(60);

        assertThat(cluster.sentWithin(60)).doesNotHaveAnyElementsOfTypes(Message.Attach.class);
    }

    /// Only members count as witnesses of a removal.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void securedNodesThatHaveAllRemovedEachOtherJoinAgain(int hosts) {
        TestCluster cluster =
                settled(options(hosts).withSettings(each -> each.withForgetAfter(true, Duration.ofSeconds(15))), true);
        cluster.simulation.partition((_, _) -> false, "all isolated");
        cluster.run(150);
        assertThat(cluster.removed(Removal.Reason.ABSENT)).hasSize(hosts);

        cluster.simulation.healPartition();
        hosts(cluster, 1, hosts).forEach(each -> each.addSeed(cluster.host(0)));
        cluster.run(120);

        assertAllAreMembers(cluster);
    }

    private static TestCluster securedWithEphemeralLastHost(int treeMembers) {
        return settled(
                options(5)
                        .withSettings(each -> each.withTree(new Settings.Tree(treeMembers, 3))
                                .withForgetAfter(each.name().equals("n5"), Duration.ofSeconds(15))),
                true);
    }

    private static void assertAllAreMembers(TestCluster cluster) {
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        List<Origin> origins = hosts.stream().map(SimulatedHost::origin).toList();
        for (int second = 0; second < 10; second++) {
            for (SimulatedHost host : hosts) {
                assertThat(host.status().members())
                        .as("members at %s", host)
                        .extracting(each -> each.member().origin())
                        .containsExactlyInAnyOrderElementsOf(origins);
            }
            cluster.run(1);
        }
    }

    /// It needs two witnesses, and only one of them has a link to it.
    @ParameterizedTest
    @ValueSource(ints = {2, 18})
    void aMemberWithOneLinkLearnsOfItsRemoval(int treeMembers) {
        TestCluster cluster = securedWithEphemeralLastHost(treeMembers);
        Origin removed = cluster.host(0).origin();
        cluster.isolate(0);
        cluster.run(40);
        cluster.simulation.partition(Partition.hub(3), "hub and spokes");
        cluster.run(60);

        assertThat(cluster.host(0).origin()).isNotEqualTo(removed);
        assertAllAreMembers(cluster);
    }

    /// A minority can remove an ephemeral member.
    @ParameterizedTest
    @ValueSource(ints = {2, 18})
    void aNodeUndoesItsLoneRemovalOfAMemberToWhichItHasNoLink(int treeMembers) {
        TestCluster cluster = securedWithEphemeralLastHost(treeMembers);
        Origin ephemeral = cluster.host(4).origin();
        cluster.isolate(0);
        cluster.run(40);
        assertThat(TestCluster.members(cluster.host(0))).doesNotContain("n5");
        cluster.disconnect(0, 4);
        cluster.run(60);

        assertThat(cluster.host(4).origin()).isEqualTo(ephemeral);
        assertAllAreMembers(cluster);
    }

    private static void assertAllIsCommitted(List<SimulatedHost> hosts) {
        for (SimulatedHost host : hosts) {
            List<Status.LogStatus> logs = host.status().logs();
            assertThat(logs)
                    .as("logs of %s", host)
                    .isNotEmpty()
                    .allMatch(log -> log.committed() == log.stored().number());
        }
    }

    // --- zones

    @Test
    void aClockThatIsAheadDelaysNoRecordOnItsDetourThroughAnotherZone() {
        TestCluster cluster = new TestCluster(options(4)
                .withZones(Zones.of(2, Delay.constant(HOP)))
                .withSettings(settings -> settings.withTree(new Settings.Tree(2, 2))));
        cluster.host(0).setClockOffset(Duration.ofSeconds(10));
        cluster.disconnect(1, 3);
        cluster.simulation.start();
        cluster.run(90);

        assertThat(cluster.host(1).zone()).isEqualTo(cluster.host(3).zone());
        assertThat(delivery(cluster, cluster.host(3), hosts(cluster, 0, 4))).isLessThan(HOP.multipliedBy(5));
    }

    /// A record needs eight seconds to cross, so gossip shows it long before it arrives.
    @ParameterizedTest
    @ValueSource(ints = {6, 30})
    void aLargeRecordEntersEachZoneOnceOnASlowLink(int hosts) {
        TestCluster cluster = settled(smallTree(hosts)
                .withZones(Zones.of(2, Delay.constant(Duration.ofMillis(40))).withBandwidth(125_000)));
        ZoneTraffic traffic = ZoneTraffic.of(cluster.simulation);
        long request = cluster.host(hosts - 1).broadcast(1, 1_000_000, Quorum.ALL);
        cluster.run(12);

        assertThat(cluster.confirmedAfter(request)).isGreaterThan(Duration.ofSeconds(8));
        assertThat(traffic.result()).extracting(ZoneTraffic.Zone::copies).containsExactly(1L, 0L);
        assertThat(traffic.result().getFirst().receivedBytes()).isLessThan(1_200_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 30})
    void aZoneThatWasCutOffCatchesUpWithOneCopy(int hosts) {
        TestCluster cluster = settled(smallTree(hosts).withZones(Zones.of(3, Delay.constant(Duration.ofMillis(40)))));
        ZoneTraffic traffic = ZoneTraffic.of(cluster.simulation);
        cluster.simulation.setZoneCutOff("z2", true);
        cluster.run(25);
        cluster.broadcastEach(cluster.host(0), 20, Quorum.ONE);
        cluster.run(5);
        cluster.simulation.setZoneCutOff("z2", false);
        cluster.run(15);

        cluster.assertAllHave(20);
        assertThat(traffic.result()).extracting(ZoneTraffic.Zone::copies).containsExactly(0L, 20L, 20L);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5})
    void aZoneDoesNotDependOnOneOfItsMembers(int dead) {
        TestCluster cluster =
                settled(options(6).withZones(Zones.of(List.of("a", "a", "a", "b", "b", "b"), Delay.constant(HOP))));
        cluster.host(dead).powerOff();
        cluster.run(4);
        List<SimulatedHost> running =
                cluster.simulation.hosts().stream().filter(SimulatedHost::isUp).toList();

        for (SimulatedHost writer : running) {
            assertThat(delivery(cluster, writer, running)).isLessThan(HOP.multipliedBy(3));
        }
    }

    // --- the cost of receipts

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noMemberReceivesMuchMoreThanTheOthersIfAllWrite(boolean hasDeadMember) {
        WritersBenchmark.Result result = WritersBenchmark.run(SimulationOptions.of(100, 1), hasDeadMember);

        assertThat(result.writes().received().ratio()).isLessThan(3);
        assertThat(result.removal().received().ratio()).isLessThan(3);
    }

    /// No client waits, so the members confirm the record only through checkpoints.
    @Test
    void theStatusCountsAMemberThatHasDiedAfterItHadStoredTheRecord() {
        TestCluster cluster = settled(smallTree(30));
        List<Message.StatusAnswer> answers = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                effects.stream()
                        .filter(Effect.ReportStatus.class::isInstance)
                        .forEach(each -> answers.add(((Effect.ReportStatus) each).status()));
            }
        });
        SimulatedHost writer = cluster.host(29);
        cluster.host(20).kill();
        writer.broadcast(1, 100);
        cluster.simulation.run(Duration.ofMillis(100));
        long number = TestCluster.lastOwnNumber(writer);
        cluster.host(28).requestStatus(writer.origin(), number);
        cluster.run(2);
        cluster.host(21).kill();
        cluster.broadcastEach(writer, 500, Quorum.ONE);
        cluster.host(28).requestStatus(writer.origin(), number);
        cluster.run(2);

        assertThat(answers).hasSize(2).allSatisfy(answer -> {
            assertThat(answer.stored()).isEqualTo(29);
            assertThat(answer.missing()).containsExactly(cluster.host(20).name());
        });
        cluster.host(20).start();
        cluster.run(20);
        assertThat(writer.status().logs().getFirst().committed()).isEqualTo(number);
    }
}
