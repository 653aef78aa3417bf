package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Settings.WhenFull;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The logs become full while a member is too small for the keys.
class SmallMemberScenarioTest {

    private static final int LARGE = 0;
    private static final int SMALL = 1;
    private static final long MAX_LOG_BYTES = 50_000;
    private static final Limits SMALL_HEAP = new Limits(1_000, 1 << 30, 1 << 20, 2_000, 4_000, List.of());

    private KeyCluster cluster;

    private void create(int hosts, WhenFull mode, String... ephemeral) {
        Settings.Retention retention = new Settings.Retention(10_000, MAX_LOG_BYTES, Duration.ZERO, mode);
        SimulationOptions options = SimulationOptions.of(hosts, 1)
                .joining()
                .withSettings(each -> each.withRetention(retention)
                        .withForgetAfter(List.of(ephemeral).contains(each.name()), each.forgetAfter()));
        List<String> ignored = List.of("n2", "n3");
        cluster = new KeyCluster(options, new Limits(1_000, 1 << 30, 1 << 20, 1 << 20, 2 << 20, ignored));
        small().setKeyLimits(SMALL_HEAP);
    }

    private SimulatedHost small() {
        return cluster.host(SMALL);
    }

    private SimulatedHost large() {
        return cluster.host(LARGE);
    }

    private void startAndOutgrow() {
        cluster.start().run(10);
        cluster.write(LARGE, put("large", "x".repeat(5_000)));
        cluster.run(15);
        assertThat(small().replica().phase().isTooSmall()).isTrue();
    }

    private void broadcast(SimulatedHost host, int kilobytes) {
        for (int k = 0; k < kilobytes; k++) {
            host.broadcast(1, 1_000);
            cluster.runMillis(10);
        }
    }

    private void enlargeSmallMember() {
        small().setKeyLimits(null);
        cluster.restart(SMALL);
        cluster.run(100);
    }

    private void assertSmallMemberFollowsAFlood() {
        broadcast(large(), 300);
        cluster.run(5);
        assertThat(TestCluster.lastOwnNumber(large())).isGreaterThan(300);
        assertThat(small().disk().storedUpTo(large().origin()).number()).isGreaterThan(300);
        assertThat(small().disk().bytes()).isLessThan(MAX_LOG_BYTES);
    }

    @ParameterizedTest
    @EnumSource
    void aSmallMemberKeepsAWriteThatNoOtherMemberHasSaved(WhenFull mode) {
        create(2, mode);
        startAndOutgrow();
        large().setCommitDelay(Delay.constant(Duration.ofHours(1)));
        cluster.write(LARGE, put("last", "copy"));
        broadcast(large(), 45);
        cluster.run(15);

        large().kill();
        enlargeSmallMember();

        cluster.assertAllHave("last", "copy");
    }

    @ParameterizedTest
    @EnumSource
    void aSmallMemberKeepsAWriteThatTheOtherMemberHasJustLost(WhenFull mode) {
        create(2, mode);
        startAndOutgrow();
        cluster.write(LARGE, put("last", "copy"));
        cluster.run(10);

        large().powerOff();
        large().replaceDisk(new SimulatedDisk(false), "an empty one");
        large().powerOff();
        broadcast(small(), 45);
        cluster.run(15);
        enlargeSmallMember();
        large().start();
        cluster.run(60);

        cluster.assertAllHave("last", "copy");
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, MAJORITY", "0.8.0, REFUSE", "0.8.0, TRIM", "0.7.0, MAJORITY"})
    void aSmallMemberDoesNotStopTheWriters(String softwareOfWriter, WhenFull mode) {
        create(2, mode);
        large().install(softwareOfWriter);
        startAndOutgrow();
        assertSmallMemberFollowsAFlood();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSmallMemberTrimsAlthoughItsOnlyNeighbourSavesNoKeys(boolean isEphemeral) {
        create(3, WhenFull.MAJORITY, isEphemeral ? "n3" : "");
        cluster.host(2).setKeyLimits(isEphemeral ? null : SMALL_HEAP);
        startAndOutgrow();
        cluster.simulation.breakLink(large(), small());
        cluster.run(30);
        assertSmallMemberFollowsAFlood();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void aSmallMemberAsksAnotherMemberIfOneCannotSave(int faulty) {
        create(5, WhenFull.MAJORITY);
        startAndOutgrow();
        cluster.simulation.breakLink(large(), small());
        cluster.run(30);
        cluster.host(faulty).refuseCommits(Duration.ofHours(1));
        assertSmallMemberFollowsAFlood();
    }

    /// Only a few members state that they have all keys.
    @Test
    void ephemeralMembersDoNotHideTheOnlyMemberThatSavesTheKeys() {
        create(5, WhenFull.MAJORITY, "n1", "n3", "n4");
        startAndOutgrow();
        assertSmallMemberFollowsAFlood();
    }

    @Test
    void aSmallMemberKeepsTheLastCopyOfItsOwnWrite() {
        create(2, WhenFull.TRIM);
        startAndOutgrow();
        cluster.cutOff(SMALL);
        small().setCommitDelay(Delay.constant(Duration.ofHours(1)));
        cluster.write(SMALL, put("last", "copy"));
        broadcast(small(), 60);
        cluster.run(10);

        small().kill();
        small().setCommitDelay(null);
        cluster.simulation.scheduleAfter(Duration.ofSeconds(20), () -> cluster.reconnect(SMALL));
        enlargeSmallMember();

        cluster.assertAllHave("last", "copy");
    }

    @Test
    void aSmallMemberDoesNotRelyOnAnEphemeralMember() {
        create(2, WhenFull.TRIM, "n1");
        cluster.start().run(10);
        small().setCommitDelay(Delay.constant(Duration.ofHours(1)));
        cluster.write(LARGE, put("last", "copy"));
        cluster.write(LARGE, put("large", "x".repeat(5_000)));
        broadcast(large(), 20);
        cluster.run(10);

        large().kill();
        small().setCommitDelay(null);
        enlargeSmallMember();

        cluster.assertAllHave("last", "copy");
    }

    @Test
    void aFullLogWaitsForAMemberWhoseDiskHasJustRecovered() {
        create(5, WhenFull.REFUSE);
        startAndOutgrow();
        SimulatedHost recovering = cluster.host(4);
        AtomicInteger gaps = new AtomicInteger();
        cluster.onEffect(4, Effect.Skip.class::isInstance, gaps::incrementAndGet);
        recovering.fillDisk();
        broadcast(large(), 1);
        cluster.run(15);
        broadcast(large(), 60);
        cluster.run(15);

        // The others learn of the recovery before their records arrive.
        recovering.kill();
        cluster.simulation.hosts().stream()
                .filter(each -> each != recovering)
                .forEach(each -> each.setReadDelay(Delay.constant(Duration.ofSeconds(2))));
        recovering.start();
        cluster.run(10);
        cluster.simulation.hosts().forEach(each -> each.setReadDelay(Delay.NONE));
        cluster.run(30);

        assertThat(gaps).hasValue(0);
        assertThat(recovering.disk().storedUpTo(large().origin()).number()).isGreaterThan(20);
    }
}
