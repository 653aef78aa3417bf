package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Draft;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One member has a full or hanging disk.
@NullMarked
@Tag("simulations")
class DiskFaultScenarioTest {

    private static SimulationOptions smallLogs(int hosts, Settings.WhenFull mode, int minMembers) {
        return SimulationOptions.of(hosts, 1)
                .withSettings(
                        settings -> settings.withRetention(new Settings.Retention(10_000, 50_000, Duration.ZERO, mode))
                                .withTree(new Settings.Tree(minMembers, 2)));
    }

    private static String detail(SimulatedHost observer, SimulatedHost of, String name) {
        return observer.status().members().stream()
                .filter(each -> each.member().name().equals(of.name()) && each.isReached())
                .findFirst()
                .orElseThrow()
                .member()
                .details()
                .get(name);
    }

    @Test
    void aHangingDiskIsAnnouncedAndRefusesWritesUntilItContinues() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(3, 1));
        cluster.run(10);
        SimulatedHost sick = cluster.host(1);
        sick.setSyncDelay(Delay.constant(Duration.ofDays(1)));
        long since = sick.wallMillis();
        sick.broadcast(1, 1);
        cluster.run(60);
        assertThat(detail(cluster.host(0), sick, Details.DISK)).isEqualTo("hanging");
        assertThat(Long.parseLong(detail(cluster.host(0), sick, Details.BEHIND)))
                .isBetween(since, since + 1_100);
        assertThat(cluster.rejection(sick.broadcast(1, 1))).startsWith("the disk of this node hangs");
        sick.setSyncDelay(Delay.NONE);
        cluster.run(1);
        assertThat(detail(cluster.host(0), sick, Details.DISK)).isEmpty();
        sick.broadcast(1, 1);
        cluster.run(15);
        assertThat(detail(cluster.host(0), sick, Details.BEHIND)).isEmpty();
        cluster.assertAllHave(2);
    }

    @Test
    void aRestartDoesNotHideTheLag() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(2, 1));
        cluster.run(10);
        SimulatedHost sick = cluster.host(1);
        sick.fillDisk();
        long since = sick.wallMillis();
        cluster.host(0).broadcast(1, 1);
        cluster.run(60);
        sick.kill();
        sick.start();
        while (sick.origin() == null) {
            cluster.simulation.run(Duration.ofNanos(10_000));
        }
        sick.fillDisk();
        cluster.run(10);
        assertThat(detail(cluster.host(0), sick, Details.BEHIND)).isEqualTo(Long.toString(since));
    }

    @Test
    void aPauseDuringAWriteIsNoDiskFault() {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(1, 1));
        cluster.host(0).setSyncDelay(Delay.constant(Duration.ofSeconds(2)));
        cluster.host(0).broadcast(1, 1);
        cluster.host(0).pause(Duration.ofSeconds(30));
        cluster.run(40);
        assertThat(cluster.effects(Effect.Warn.class)).isEmpty();
    }

    /// Each member has the fault in turn, so it hits the root, the inner nodes, the entry of the zone and the detour.
    @ParameterizedTest
    @CsvSource({"tree, 9, 2", "zones, 9, 2", "zones, 6, 72", "detour, 5, 72"})
    void theOtherMembersAreNotDelayed(String shape, int hosts, int minMembers) {
        TestCluster cluster = new TestCluster(smallLogs(hosts, Settings.WhenFull.MAJORITY, minMembers));
        SimulatedHost writer = cluster.host(hosts - 1);
        if (shape.equals("zones")) {
            cluster.simulation.hosts().forEach(host -> host.setZone("zone" + host.number() % 2));
        }
        cluster.simulation.start();
        cluster.run(10);
        if (shape.equals("detour")) {
            cluster.disconnect(0, writer.number());
        }
        for (SimulatedHost sick : cluster.simulation.hosts().subList(0, Sample.orFull(2, hosts - 1))) {
            cluster.run(60);
            sick.fillDisk();
            cluster.run(5);
            // These records exceed all that the sick member keeps in memory.
            for (int k = 1; k <= 100; k++) {
                long before = TestCluster.lastOwnNumber(writer);
                long request = writer.broadcast(1, 2_000, Quorum.MAJORITY);
                cluster.simulation.run(Duration.ofMillis(150));
                assertThat(cluster.simulation.hosts())
                        .as("record %d while %s is full", k, sick)
                        .allMatch(host -> host == sick
                                || host.disk().storedUpTo(writer.origin()).number() > before);
                cluster.simulation.run(Duration.ofMillis(350));
                assertThat(cluster.confirmedAfter(request)).isNotNull();
            }
            sick.freeDisk();
        }
        cluster.simulation.healPartition();
        cluster.awaitConvergence();
    }

    @ParameterizedTest
    @CsvSource({"3, REFUSE", "2, MAJORITY"})
    void aFullLogKeepsThePromiseOfItsSetting(int hosts, Settings.WhenFull mode) {
        TestCluster cluster = TestCluster.started(smallLogs(hosts, mode, 72));
        cluster.run(10);
        cluster.host(1).fillDisk();
        cluster.broadcastEach(cluster.host(0), 500, Quorum.ONE);
        cluster.run(20);
        assertThat(cluster.effects(Effect.Reject.class)).isNotEmpty();
        cluster.host(1).freeDisk();
        cluster.awaitConvergence();
        assertThat(cluster.effects(Effect.Skip.class)).isEmpty();
    }

    @Test
    void allMembersOfATreeLearnAtOnceThatOneHasRecovered() {
        TestCluster cluster = TestCluster.started(smallLogs(12, Settings.WhenFull.MAJORITY, 2));
        for (SimulatedHost sick : cluster.simulation.hosts()) {
            cluster.run(60);
            sick.fillDisk();
            cluster.run(20);
            sick.freeDisk();
            for (int k = 0; k < 300 && !detail(sick, sick, Details.BEHIND).isEmpty(); k++) {
                cluster.simulation.run(Duration.ofMillis(100));
            }

            cluster.run(1);

            assertThat(cluster.simulation.hosts())
                    .as("after the recovery of %s", sick)
                    .allMatch(host -> detail(host, sick, Details.BEHIND).isEmpty());
        }
    }

    private static KeyCluster fullMaps(int hosts) {
        return new KeyCluster(SimulationOptions.of(hosts, 1), KeyCluster.TIGHT).start();
    }

    @Test
    void tombstonesDoNotFillTheMapsOfTheOthers() {
        KeyCluster cluster = fullMaps(3);
        cluster.write(0, KeyCluster.put("old", "1"));
        cluster.run(10);
        cluster.host(1).fillDisk();
        cluster.write(0, Draft.delete("old"));
        for (int k = 0; k < 10; k++) {
            cluster.write(0, KeyCluster.put("key" + k, "1"));
            cluster.write(0, Draft.delete("key" + k));
            cluster.run(30);
        }
        assertThat(cluster.map(0).entries().size()).isLessThan(3);
        assertThat(cluster.host(1).replica().isReady()).isTrue();
        cluster.restart(1);
        cluster.run(60);
        cluster.assertAllHave("old", null);
    }

    @Test
    void aDeletionIsKnownUntilTheOlderWritesOfAFaultyMemberHaveArrived() {
        KeyCluster cluster = fullMaps(2);
        cluster.write(0, KeyCluster.put("a", "1"), KeyCluster.put("b", "1"));
        cluster.run(10);
        cluster.simulation.limitBandwidth(cluster.host(1), cluster.host(0), 500_000);
        for (int k = 0; k < 200; k++) {
            cluster.host(1).broadcast(1, 100_000);
            cluster.runMillis(10);
        }
        cluster.write(1, KeyCluster.put("a", "older"));
        cluster.runMillis(100);
        cluster.host(1).fillDisk();
        cluster.write(0, Draft.delete("a"));

        cluster.run(25);

        assertThat(detail(cluster.host(0), cluster.host(1), Details.DISK)).isEqualTo("full");
        assertThat(cluster.map(0).deletions().find("a")).isNotNull();
        cluster.host(1).freeDisk();
        cluster.run(60);
        cluster.assertAllHave("a", null);
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "hanging"})
    void anUnfinishedWriteLosesAgainstADeletionAndKeepsNoOtherTombstone(String fault) {
        KeyCluster cluster = fullMaps(2);
        cluster.write(0, KeyCluster.put("a", "1"), KeyCluster.put("b", "1"));
        cluster.run(10);
        SimulatedHost sick = cluster.host(1);
        sick.setSyncDelay(Delay.constant(fault.equals("full") ? Duration.ofMillis(50) : Duration.ofDays(1)));
        cluster.write(1, KeyCluster.put("a", "older"));
        cluster.runMillis(10);
        if (fault.equals("full")) {
            sick.fillDisk();
        }
        cluster.runMillis(100);
        cluster.write(0, Draft.delete("a"), Draft.delete("b"));

        cluster.run(60);

        assertThat(detail(cluster.host(0), sick, Details.DISK)).isEqualTo(fault);
        assertThat(cluster.map(0).find("b")).as("the other tombstone").isNull();
        assertThat(cluster.map(0).deletions().find("a")).isNotNull();
        sick.setSyncDelay(Delay.NONE);
        sick.freeDisk();
        cluster.run(60);
        cluster.assertAllHave("a", null);
    }

    /// Each change moves the version of the entry further ahead of the clock, and the other member sees only the last.
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theMemberListsAreEqualAfterAFaultHasComeAndGoneOften(int number) {
        TestCluster cluster = TestCluster.started(SimulationOptions.of(2, 1));
        cluster.run(10);
        SimulatedHost sick = cluster.host(number);
        cluster.host(1 - number).kill();
        for (int k = 0; k < 40; k++) {
            sick.fillDisk();
            cluster.simulation.run(Duration.ofNanos(100_000));
            sick.freeDisk();
            cluster.simulation.run(Duration.ofMillis(200));
        }
        cluster.host(1 - number).start();
        cluster.run(60);

        assertThat(sick.status().members()).anyMatch(each -> each.member().version() > sick.wallMillis() + 120_000);
        assertThat(cluster.sentWithin(120)).doesNotHaveAnyElementsOfTypes(Message.Entries.class);
    }

    @Test
    void aStoreOfKeysThatFailsOrHangsIsAnnounced() {
        KeyCluster cluster = KeyCluster.started(3, KeyCluster.ROOMY);
        cluster.host(1).refuseCommits(Duration.ofSeconds(60));
        cluster.host(2).setCommitDelay(Delay.constant(Duration.ofDays(1)));
        cluster.write(0, KeyCluster.put("key", "1"));
        cluster.run(50);
        assertThat(detail(cluster.host(0), cluster.host(1), Details.DISK)).isEqualTo("full");
        assertThat(detail(cluster.host(0), cluster.host(2), Details.DISK)).isEqualTo("hanging");
        cluster.write(1, KeyCluster.put("key", "2"));
        cluster.assertAllHave("key", "2");
        cluster.host(2).setCommitDelay(Delay.NONE);
        cluster.run(40);
        assertThat(cluster.simulation.hosts())
                .allMatch(host -> detail(cluster.host(0), host, Details.BEHIND).isEmpty());
    }
}
