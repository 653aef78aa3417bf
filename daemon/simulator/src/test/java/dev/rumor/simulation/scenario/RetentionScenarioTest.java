package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.TestCluster.records;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.RandomLoad;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Full logs.
@Tag("simulations")
class RetentionScenarioTest {

    private static final Duration ONE_MINUTE = Duration.ofMinutes(1);

    private static SimulationOptions options(int hosts, long seed) {
        return options(hosts, seed, 10_000, 50_000, Settings.WhenFull.MAJORITY);
    }

    private static SimulationOptions options(int hosts, long seed, long bytes, long maxBytes, Settings.WhenFull mode) {
        Settings.Retention retention = new Settings.Retention(bytes, maxBytes, Duration.ZERO, mode);
        return SimulationOptions.of(hosts, seed).withSettings(settings -> settings.withRetention(retention));
    }

    private static void assertAllAcknowledged(TestCluster cluster) {
        assertThat(cluster.effects(Effect.Reject.class)).isEmpty();
        assertThat(cluster.effects(Effect.Acknowledge.class)).hasSize(cluster.broadcasts());
    }

    /// Requests 300 kB at once, which is six times the size of the log.
    private static void burst(SimulatedHost host) {
        for (int k = 0; k < 100; k++) {
            host.broadcast(3, 1_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aBurstOfAllMembersWaitsForRoomAndReachesAllOfThem(Settings.WhenFull mode) {
        TestCluster cluster = TestCluster.started(options(3, 1, 25_000, 50_000, mode));
        cluster.run(10);
        cluster.simulation.hosts().forEach(RetentionScenarioTest::burst);
        cluster.run(20);
        assertAllAcknowledged(cluster);
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 72})
    void aBurstNeedsOnlyAMajority(int minMembers) {
        SimulationOptions options = options(5, 1);
        TestCluster cluster = TestCluster.started(options.withSettings(
                settings -> options.configure().apply(settings).withTree(new Settings.Tree(minMembers, 2))));
        cluster.run(10);
        cluster.host(2).powerOff();
        cluster.run(30);
        burst(cluster.host(4));
        cluster.run(10);
        assertAllAcknowledged(cluster);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 12})
    void aBurstWaitsForAShortPauseOfAMemberButNotForALongOne(int seconds) {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.host(2).pause(Duration.ofSeconds(seconds));
        burst(cluster.host(0));
        cluster.run(8);
        assertAllAcknowledged(cluster);
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class).isEmpty()).isEqualTo(seconds == 2);
    }

    private static TestCluster started(SimulationOptions options) {
        TestCluster cluster = new TestCluster(options);
        cluster.simulation.start();
        cluster.run(10);
        return cluster;
    }

    /// The member stores the records of the first host, but confirms none of them.
    private static void makeTooSmall(TestCluster cluster, int host) {
        cluster.host(host).handle(new Event.ChangesPending(cluster.host(0).origin(), 1, Long.MAX_VALUE));
        cluster.host(host).handle(new Event.DetailChanged(Details.TOO_SMALL, "loaded"));
    }

    @ParameterizedTest
    @CsvSource({"MAJORITY, 3, 2, 72", "REFUSE, 3, 1, 72", "MAJORITY, 5, 3, 2", "REFUSE, 5, 1, 2"})
    void membersThatAreTooSmallDoNotBlockAFullLog(Settings.WhenFull mode, int hosts, int small, int minMembers) {
        SimulationOptions options = options(hosts, 1, 10_000, 50_000, mode);
        TestCluster cluster = started(options.withSettings(
                settings -> options.configure().apply(settings).withTree(new Settings.Tree(minMembers, 2))));
        cluster.host(0).broadcast(1, 1);
        cluster.run(10);
        for (int k = 1; k <= small; k++) {
            makeTooSmall(cluster, k);
        }
        cluster.run(1);
        long all = cluster.broadcastEach(cluster.host(0), 1, Quorum.ALL);
        long majority = cluster.broadcastEach(cluster.host(0), 1, Quorum.MAJORITY);
        cluster.run(1);
        burst(cluster.host(0));
        cluster.run(60);
        assertAllAcknowledged(cluster);
        assertThat(cluster.confirmedAfter(all)).isNull();
        assertThat(cluster.confirmedAfter(majority) == null).isEqualTo(small > hosts / 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLogThatRefusesStillWaitsForAbsentMembersIfOneIsTooSmall(int absent) {
        TestCluster cluster = started(options(4, 1, 10_000, 50_000, Settings.WhenFull.REFUSE));
        cluster.host(0).broadcast(1, 1);
        cluster.run(10);
        makeTooSmall(cluster, 1);
        cluster.run(1);
        cluster.host(absent).powerOff();
        cluster.run(30);
        burst(cluster.host(0));
        cluster.run(20);
        assertThat(cluster.effects(Effect.Reject.class)).isNotEmpty();
    }

    @Test
    void aMemberWithASmallLogWritesWhileAnotherOneFloods() {
        Settings.Retention small = new Settings.Retention(5_000, 10_000, Duration.ZERO, Settings.WhenFull.REFUSE);
        TestCluster cluster = TestCluster.started(SimulationOptions.of(3, 1)
                .withSettings(settings -> settings.name().endsWith("1") ? settings.withRetention(small) : settings));
        cluster.run(10);
        for (int k = 0; k < 1_000; k++) {
            cluster.host(1).broadcast(1, 500);
            if (k % 100 == 50) {
                cluster.host(0).broadcast(1, 100);
            }
            cluster.simulation.run(Duration.ofMillis(20));
        }
        cluster.run(10);
        assertAllAcknowledged(cluster);
    }

    @Test
    void waitingRecordsAreRefusedTogetherIfNoMemberMakesProgress() {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.isolate(0);
        burst(cluster.host(0));
        long small = cluster.host(0).broadcast(1, 1);
        cluster.run(4);
        assertThat(cluster.effects(Effect.Reject.class)).isEmpty();
        cluster.run(2);
        assertThat(cluster.rejection(small)).contains("the log is full");
        assertThat(cluster.host(0).status().waiting()).isZero();

        long later = cluster.host(0).broadcast(1, 1);
        cluster.simulation.run(Duration.ofMillis(1));
        assertThat(cluster.rejection(later)).contains("the log is full");
    }

    /// The retained records leave no room for the request, but they are not too many either.
    @ParameterizedTest
    @ValueSource(ints = {40_000, 50_000})
    void retainedRecordsDoNotBlockLargeRequests(int retainedBytes) {
        TestCluster cluster = TestCluster.started(options(3, 1, retainedBytes, 50_000, Settings.WhenFull.REFUSE));
        cluster.run(10);
        for (int k = 1; k <= 8; k++) {
            cluster.host(0).broadcast(k, 9_000);
            cluster.run(10);
        }
        assertAllAcknowledged(cluster);
    }

    @Test
    void aMemberThatRestartsWithAFullLogLearnsWhatAMajorityHasStored() {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.host(2).powerOff();
        cluster.run(30);
        cluster.host(0).broadcast(30, 1_000);
        cluster.run(10);
        cluster.host(1).stop();
        cluster.run(5);
        cluster.host(1).start();
        cluster.run(10);
        cluster.host(1).broadcast(1, 9_000);
        cluster.run(10);
        assertAllAcknowledged(cluster);
        assertThat(cluster.host(1).disk().runs(cluster.host(0).disk().origin())).isEmpty();
    }

    /// Each half fills all reserves with its own records, and so can store nothing of the other half.
    @ParameterizedTest
    @EnumSource
    void connectedMembersNeverRemainBlocked(Settings.WhenFull mode) {
        TestCluster cluster = TestCluster.started(options(8, 1, 10_000, 20_000, mode));
        cluster.run(10);
        cluster.simulation.partition((from, to) -> false, "all hosts isolated");
        cluster.run(20);
        for (SimulatedHost host : cluster.simulation.hosts()) {
            host.broadcast(1, 100);
            cluster.run(1);
            host.broadcast(4, 16_000);
        }
        cluster.run(10);
        cluster.simulation.partition((from, to) -> from / 4 == to / 4, "two halves");
        cluster.run(30);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        cluster.simulation.hosts().forEach(host -> host.broadcast(1, 100));
        cluster.run(10);
        assertAllAcknowledged(cluster);
        if (mode == Settings.WhenFull.REFUSE) {
            assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
        }
    }

    /// Case 8.
    @Test
    void aDisconnectedOriginKeepsTheRecordsThatNoOtherMemberHas() {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.isolate(0);
        SimulatedHost host = cluster.host(0);
        long last = cluster.broadcastEach(host, 300, Quorum.ONE);
        cluster.run(5);
        assertThat(cluster.rejection(last)).contains("50000 bytes");
        int acknowledged = cluster.effects(Effect.Acknowledge.class).size();
        assertThat(acknowledged).isGreaterThan(100);
        assertThat(records(host)).hasSize(acknowledged);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
        cluster.run(10);
        long request = host.broadcast(1, 100, Quorum.ALL);
        cluster.run(1);
        assertThat(cluster.confirmedAfter(request)).isNotNull();
    }

    @Test
    void oneAbsentMemberDoesNotBlockBroadcasts() {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.host(2).powerOff();
        for (int k = 0; k < 500; k++) {
            cluster.host(k % 2).broadcast(1, 100, Quorum.MAJORITY);
            cluster.simulation.run(Duration.ofMillis(200));
        }
        assertThat(cluster.effects(Effect.Reject.class)).isEmpty();
        assertThat(cluster.host(0).disk().bytes()).isLessThan(50_000);
        assertThat(cluster.effects(Effect.Warn.class))
                .extracting(Effect.Warn::kind)
                .containsOnly(Effect.Warn.Kind.TRIMMED_EARLY);
        cluster.host(2).start();
        cluster.awaitConvergence();
    }

    @Test
    void aMemberThatHasSkippedARecordDoesNotConfirmIt() {
        TestCluster cluster = TestCluster.started(options(3, 1));
        cluster.run(10);
        cluster.host(2).powerOff();
        long request = cluster.host(0).broadcast(1, 100, Quorum.ALL);
        for (int k = 0; k < 500; k++) {
            cluster.host(0).broadcast(1, 100, Quorum.MAJORITY);
            cluster.simulation.run(Duration.ofMillis(200));
        }
        cluster.host(2).start();
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class)).isNotEmpty();
        assertThat(cluster.confirmedAfter(request)).isNull();
    }

    /// Each member fills its log alone. Each half of the cluster then fills the reserves with its own records.
    @Test
    void membersThatAreFullOfDifferentRecordsExchangeThem() {
        TestCluster cluster = TestCluster.started(options(6, 1));
        cluster.run(10);
        cluster.simulation.partition((from, to) -> false, "all hosts isolated");
        cluster.run(20);
        cluster.simulation.hosts().forEach(host -> cluster.broadcastEach(host, 300, Quorum.ONE));
        cluster.simulation.partition((from, to) -> from / 3 == to / 3, "two halves");
        cluster.run(30);
        cluster.simulation.healPartition();
        cluster.run(120);
        long request = cluster.host(5).broadcast(1, 100, Quorum.ALL);
        cluster.run(10);
        assertThat(cluster.rejection(request)).isEmpty();
        assertThat(cluster.confirmedAfter(request)).isNotNull();
    }

    /// Case 9. The first host commits records before it knows the new member, and all members trim them.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aNewMemberReceivesAllRecordsAfterItsSnapshot(long seed) {
        TestCluster cluster = new TestCluster(options(4, seed).joining());
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        hosts.subList(0, 3).forEach(SimulatedHost::start);
        cluster.run(15);
        RandomLoad.start(cluster.simulation, 50, 200, Duration.ofSeconds(15));
        cluster.run(5);
        assertThat(cluster.effects(Effect.Trim.class)).isNotEmpty();
        SimulatedHost joining = hosts.get(3);
        cluster.disconnect(0, 3);
        joining.start();
        cluster.run(10);
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
        for (Origin origin : joining.disk().origins()) {
            List<Run> runs = joining.disk().runs(origin);
            for (int k = 1; k < runs.size(); k++) {
                assertThat(runs.get(k).previous()).isEqualTo(runs.get(k - 1).end());
            }
        }
    }

    /// All members must learn that the new member has stored the old records too.
    @ParameterizedTest
    @ValueSource(ints = {2, 72})
    void oldRecordsAreTrimmedAfterAMemberHasJoined(int minMembers) {
        Settings.Retention retention = new Settings.Retention(1 << 20, 2 << 20, ONE_MINUTE, Settings.WhenFull.MAJORITY);
        TestCluster cluster = new TestCluster(SimulationOptions.of(5, 1)
                .withSettings(settings -> settings.withRetention(retention).withTree(new Settings.Tree(minMembers, 2)))
                .joining());
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        hosts.subList(0, 4).forEach(SimulatedHost::start);
        cluster.run(10);
        hosts.subList(0, 4).forEach(host -> host.broadcast(1, 100));
        cluster.run(20);
        hosts.get(4).start();
        cluster.run(20);
        assertThat(records(hosts.get(4))).hasSize(4);
        cluster.run(200);
        assertThat(cluster.simulation.hosts())
                .allSatisfy(host -> assertThat(records(host)).isEmpty());
    }

    /// 200 containers with random names join, broadcast a record and end. A durable member is down for some time,
    /// and returns with records of containers that the others have forgotten.
    @Test
    void versionVectorsDoNotGrowWithTheNumberOfFormerMembers() {
        SimulationOptions options = options(203, 1).joining();
        TestCluster cluster = new TestCluster(options.withSettings(settings ->
                options.configure().apply(settings).withForgetAfter(!isDurable(settings.name()), ONE_MINUTE)));
        List<Integer> vectorSizes = new ArrayList<>();
        List<Run> received = new ArrayList<>();
        cluster.simulation.observe(new SimulationObserver() {
            @Override
            public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
                if (message instanceof Message.Vector vector) {
                    vectorSizes.add(vector.stored().size());
                }
            }

            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                if (host.number() == 0) {
                    effects.stream()
                            .filter(Effect.Append.class::isInstance)
                            .forEach(append -> received.add(((Effect.Append) append).run()));
                }
            }
        });
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        List<SimulatedHost> durable = hosts.subList(0, 3);
        durable.forEach(SimulatedHost::start);
        cluster.run(15);
        for (SimulatedHost container : hosts.subList(3, hosts.size())) {
            if (container.number() == 50) {
                durable.get(2).powerOff();
            } else if (container.number() == 150) {
                durable.get(2).start();
            }
            container.start();
            cluster.run(3);
            container.broadcast(1, 100);
            durable.get(1).broadcast(1, 1_000);
            cluster.run(3);
            container.kill();
        }
        cluster.run(120);
        vectorSizes.clear();
        durable.get(1).stop();
        cluster.run(20);
        durable.get(1).start();
        cluster.run(20);
        assertThat(vectorSizes).isNotEmpty().allSatisfy(size -> assertThat(size).isLessThan(20));
        assertThat(received).hasSize(400).doesNotHaveDuplicates();
    }

    private static boolean isDurable(String name) {
        return name.compareTo("n003") <= 0;
    }
}
