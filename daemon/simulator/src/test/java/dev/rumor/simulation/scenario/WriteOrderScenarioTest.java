package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The later of two concurrent writes wins, although a clock is or was wrong. Offsets are in minutes.
class WriteOrderScenarioTest {

    private static final int WRONG = 2;

    private KeyCluster cluster = new KeyCluster(SimulationOptions.of(3, 1), KeyCluster.ROOMY);

    private void setClock(int offset, boolean restarts) {
        if (restarts) {
            cluster.host(WRONG).kill();
        }
        cluster.host(WRONG).setClockOffset(Duration.ofMinutes(offset));
        cluster.host(WRONG).start();
        cluster.run(10);
    }

    /// No member corrects the time of this write, and its record arrives a minute late.
    private void writeAloneAndRepair(int offset, boolean restarts) {
        cluster.write(0, put("first", "x"));
        cluster.cutOff(WRONG);
        setClock(offset, true);
        cluster.write(WRONG, put("wrong", "x"));
        setClock(0, restarts);
        cluster.run(60);
        cluster.reconnect(WRONG);
        cluster.runUntil(() -> cluster.get(0, "wrong") != null);
        cluster.run(6);
    }

    private void separateAll() {
        cluster.simulation.partition((from, to) -> false, "all hosts separated");
    }

    /// The hosts write one key in turn. Each of them is the last writer of one key.
    private void assertLaterWritesWin() {
        separateAll();
        List<SimulatedHost> hosts = cluster.simulation.hosts();
        for (SimulatedHost last : hosts) {
            hosts.stream()
                    .filter(each -> each != last)
                    .forEach(each -> cluster.write(each.number(), put(last.name(), "earlier")));
            cluster.run(1);
            cluster.write(last.number(), put(last.name(), "later"));
        }
        cluster.simulation.healPartition();
        cluster.run(40);
        hosts.forEach(each -> cluster.assertAllHave(each.name(), "later"));
    }

    /// How far the timestamp of a new write is ahead of the correct time.
    private Duration lead(int host) {
        long now = cluster.simulation.wallMillis();
        cluster.write(host, put("probe", "x"));
        return Duration.ofMillis((cluster.map(host).get("probe").timestamp() >> Run.CLOCK_COUNTER_BITS) - now);
    }

    @ParameterizedTest
    @CsvSource({"60, false", "60, true", "-60, false", "-60, true"})
    void theWrongClockOfAConnectedHostDoesNotReachTheTimestamps(int offset, boolean restarts) {
        cluster.start().write(0, put("first", "x"));
        setClock(offset, restarts);
        cluster.write(WRONG, put("wrong", "x"));
        setClock(0, restarts);
        cluster.write(0, put("second", "x"));
        cluster.run(10);
        assertLaterWritesWin();
        assertThat(lead(WRONG)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {60, -60})
    void aClockThatIsStillWrongDecidesNoConflict(int offset) {
        cluster.start();
        setClock(offset, false);
        assertLaterWritesWin();
    }

    @ParameterizedTest
    @CsvSource({"60, false", "60, true", "-60, false", "-60, true"})
    void allMembersContinueFromAWrongTimestamp(int offset, boolean restarts) {
        cluster.start();
        writeAloneAndRepair(offset, restarts);
        cluster.write(0, put("second", "x"));
        cluster.run(10);
        assertLaterWritesWin();
    }

    @Test
    void aMemberWithoutALinkToTheWriterContinuesFromTheSameTime() {
        cluster.start().simulation.breakLink(cluster.host(1), cluster.host(WRONG));
        writeAloneAndRepair(60, false);
        assertLaterWritesWin();
    }

    @Test
    void aMemberThatRestartsAloneCountsTheTimeOfItsStop() {
        cluster.start();
        writeAloneAndRepair(60, false);
        cluster.host(1).kill();
        cluster.run(100);
        separateAll();
        cluster.host(1).start();
        cluster.run(10);
        assertLaterWritesWin();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aNewMemberContinuesFromTheSameTime(boolean isTrimmed) {
        Settings.Retention retention =
                new Settings.Retention(isTrimmed ? 1 : 40_000, 50_000, Duration.ZERO, Settings.WhenFull.MAJORITY);
        cluster = new KeyCluster(
                SimulationOptions.of(4, 1).joining().withSettings(each -> each.withRetention(retention)),
                KeyCluster.ROOMY);
        List.of(0, 1, 2).forEach(each -> cluster.host(each).start());
        cluster.run(10);
        writeAloneAndRepair(60, false);
        cluster.run(100);
        cluster.host(3).start();
        cluster.run(10);
        assertLaterWritesWin();
    }

    /// To such a host, all timestamps seem to be far ahead.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRepairOfASlowClockDoesNotAdvanceTheTimestamps(boolean restarts) {
        cluster.start();
        writeAloneAndRepair(-500_000, restarts);
        assertThat(lead(WRONG)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, -2})
    void aHostThatStartsAloneAfterTheRepairUsesItsOwnClock(int offset) {
        cluster.start();
        setClock(offset, false);
        cluster.host(WRONG).kill();
        cluster.run(200);
        separateAll();
        setClock(0, true);
        assertLaterWritesWin();
    }

    @Test
    void theTimestampsReturnToTheCorrectTime() {
        cluster.start();
        writeAloneAndRepair(1, false);
        for (int k = 0; k < 8; k++) {
            assertThat(lead(k % 3)).isPositive();
            cluster.run(50);
        }
        cluster.run(150);
        assertThat(lead(0)).isZero();
    }
}
