package dev.rumor.simulation.scenario;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/// The times in `docs/internals/liveness.md`, apart from those of [PowerLossScenarioTest].
class AbsenceTimesScenarioTest {

    @Test
    void aCrashedDaemonIsAbsentAfterAboutTwoSeconds() {
        WatchedCluster cluster = WatchedCluster.started(5);

        cluster.host(4).kill();

        assertThat(cluster.timeUntilAbsent(cluster.hosts(4, 5))).isBetween(ofMillis(1_750), ofMillis(2_100));
    }

    @Test
    void aStoppedDaemonIsAbsentAfterFifteenSeconds() {
        WatchedCluster cluster = WatchedCluster.started(5);

        cluster.host(4).stop();
        cluster.run(14);

        assertThat(cluster.absences()).isEmpty();
        assertThat(cluster.timeUntilAbsent(cluster.hosts(4, 5))).isLessThan(ofSeconds(2));
    }

    @Test
    void aHostThatShutsDownIsAbsentAtOnce() {
        WatchedCluster cluster = WatchedCluster.startedWith(20, settings -> settings);

        cluster.host(4).shutDown();

        assertThat(cluster.timeUntilAbsent(cluster.hosts(4, 5))).isLessThan(ofMillis(300));
    }

    @Test
    void aNodeThatLosesAllMembersWaitsLonger() {
        WatchedCluster cluster = WatchedCluster.started(5);
        SimulatedHost isolated = cluster.host(4);

        cluster.simulation.setCutOff(isolated, true);

        assertThat(cluster.timeUntil(() -> !WatchedCluster.absentAt(isolated).isEmpty()))
                .isBetween(ofSeconds(10), ofSeconds(11));
    }

    @Test
    void aFlappingMemberReturnsLaterEachTimeUntilItRestarts() {
        WatchedCluster cluster = WatchedCluster.started(5);
        SimulatedHost flapping = cluster.host(4);
        List<Long> holds = new ArrayList<>();

        for (int k = 0; k < 7; k++) {
            cluster.simulation.setCutOff(flapping, true);
            cluster.run(5);
            cluster.simulation.setCutOff(flapping, false);
            cluster.timeUntil(() -> cluster.host(0).status().members().getLast().isReached());
            holds.add(Math.round(timeUntilAllArePresent(cluster).toMillis() / 1e3));
        }

        assertThat(holds).containsExactly(0L, 2L, 4L, 8L, 16L, 30L, 30L);
        assertThat(cluster.host(0).node().connectivity().flapping()).containsExactly(flapping.origin());

        cluster.powerOff(List.of(flapping));
        flapping.start();

        assertThat(timeUntilAllArePresent(cluster)).isLessThan(ofSeconds(5));
    }

    private static Duration timeUntilAllArePresent(WatchedCluster cluster) {
        return cluster.timeUntil(() -> WatchedCluster.absentAt(cluster.host(0)).isEmpty());
    }

    @Test
    void oneSettingScalesTheTimes() {
        WatchedCluster cluster = WatchedCluster.startedWith(5, settings -> settings.withFailureTimeout(ofSeconds(20)));

        cluster.host(3).pause(ofSeconds(10));
        cluster.run(30);

        assertThat(cluster.absences()).isEmpty();
        assertThat(cluster.powerOff(cluster.hosts(4, 5))).isBetween(ofSeconds(15), ofSeconds(20));
    }

    @Test
    void membersWithDifferentTimeoutsDoNotLoseEachOther() {
        WatchedCluster cluster = WatchedCluster.startedWith(
                5, settings -> settings.name().equals("n1") ? settings.withFailureTimeout(ofSeconds(60)) : settings);

        cluster.run(120);

        assertThat(cluster.absences()).isEmpty();
    }

    // --- the times of other settings

    /// Nodes look for members to remove every five seconds.
    @Test
    void forgetAfterBeginsAfterFifteenSecondsOfSilence() {
        Predicate<SimulatedHost> hasRemoved = host -> host.status().members().size() == 4;

        assertThat(secondsAfterPowerLoss(hasRemoved)).isBetween(75, 80);
    }

    /// Simulated nodes hide values after 30 seconds.
    @Test
    void hideAfterBeginsWithTheAbsence() {
        Predicate<SimulatedHost> hides = host -> {
            KeyEntry entry = host.replica().map().find("up");
            return entry == null || !entry.isVisible();
        };

        assertThat(secondsAfterPowerLoss(hides)).isBetween(30, 35);
    }

    private static int secondsAfterPowerLoss(Predicate<SimulatedHost> condition) {
        Simulation simulation = new Simulation(
                SimulationOptions.of(5, 1).withSettings(settings -> settings.withForgetAfter(false, ofSeconds(60))));
        simulation.useKeys();
        simulation.start();
        simulation.run(ofSeconds(30));
        simulation.host(4).write(List.of(Draft.put("up", new byte[1]).with(Lifetime.WHILE_UP)));
        simulation.run(ofSeconds(2));
        simulation.host(4).powerOff();
        int seconds = 0;
        for (; !condition.test(simulation.host(0)) && seconds < 200; seconds++) {
            simulation.run(ofSeconds(1));
        }
        return seconds;
    }
}
