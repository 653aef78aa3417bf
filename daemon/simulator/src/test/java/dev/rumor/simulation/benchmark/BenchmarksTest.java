package dev.rumor.simulation.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.SimulationOptions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BenchmarksTest {

    private static SimulationOptions smallTree(int hosts) {
        return SimulationOptions.of(hosts, 1).withSettings(settings -> settings.withTree(new Settings.Tree(8, 4)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachPhaseOfTheWritersCountsOnlyItsOwnMessages(boolean hasDeadMember) {
        WritersBenchmark.Result result = WritersBenchmark.run(smallTree(20), hasDeadMember);

        assertThat(result.writes().received().median().bytes(Message.Runs.class))
                .isBetween(18 * 100L, 18 * 300L);
        assertThat(result.removal().received().median().messages(Message.Entries.class))
                .isPositive();
        assertThat(result.idle().received().busiest().messages(Message.Runs.class))
                .isZero();
        assertThat(result.writes().received().ratio()).isGreaterThan(1);
    }

    @Test
    void theFleetCountsEachDeliveryOnceAndSeparatesTheCatchUp() {
        FleetBenchmark.Result result = FleetBenchmark.run(smallTree(25), Duration.ofMinutes(4));

        DeliveryTimes times = result.deliveries();
        assertThat(result.failures()).isOne();
        assertThat(times.connected.count() + times.afterRestart.count() + times.afterCut.count())
                .isEqualTo(24L * result.records());
        assertThat(times.connected.percentile(0.5)).isLessThan(Duration.ofSeconds(1));
        assertThat(result.zones()).hasSize(5);
    }

    @Test
    void aPercentileIsTheSmallestDurationThatCoversItsShare() {
        Durations durations = new Durations();
        for (int millis = 200; millis > 0; millis--) {
            durations.add(millis * 1_000_000L);
        }
        assertThat(durations).hasToString("median 100 ms, p99 198 ms, longest 200 ms (200 deliveries)");
    }

    @Test
    void anObjectCountsOnceButAnOriginCountsForEachEntry() {
        long[] array = new long[100];
        Origin origin = new Origin("a", 1);

        assertThat(RetainedSize.of(new Object[] {array, array})).isEqualTo(24 + 816);
        assertThat(RetainedSize.of(List.of(new Absence(origin, 1), new Absence(origin, 2))))
                .isEqualTo(48 + 2 * (24 + RetainedSize.of(origin)));
    }
}
