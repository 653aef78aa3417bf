package dev.rumor.simulation.scenario;

import static dev.rumor.simulation.scenario.KeyCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Clients delete many more keys than the memory of a secured member can hold as tombstones. `ManyDeletionsIT` does
/// the same with real heaps.
class ManyDeletionsScenarioTest {

    private static final int DELETED = 3_000;
    private static final int BATCH = 20;
    private static final int CAPACITY = 100_000;

    /// With a short log, only a copy can bring the deletions to a new member.
    private final KeyCluster cluster = new KeyCluster(
            SimulationOptions.of(2, 1)
                    .joining()
                    .withSettings(settings -> settings.withRetention(
                            new Settings.Retention(20_000, 200_000, Duration.ZERO, Settings.WhenFull.MAJORITY))),
            new Limits(100_000, 1 << 30, 1 << 20, CAPACITY, 2 * CAPACITY, List.of()));

    @Test
    void aMemberWithAFullMapRestartsAndANewMemberGetsTheDeletions() {
        cluster.simulation.useSecurity();
        cluster.host(0).start();
        cluster.run(10);
        cluster.write(0, put("kept", "x"));
        deleteAsFastAsAllowed();
        fill();

        cluster.host(0).stop();
        cluster.run(10);
        cluster.host(0).start();
        cluster.run(10);
        cluster.host(1).start();
        cluster.run(30);

        cluster.assertAllHave("kept", "x");
        cluster.write(1, Draft.delete("kept"));
        cluster.assertAllHave("kept", null);
        for (int host = 0; host < 2; host++) {
            cluster.restart(host);
            cluster.run(1);
            StateMap map = cluster.map(host);
            assertThat(map.get("full/0")).isNotNull();
            assertThat(IntStream.range(0, DELETED)
                            .mapToObj(k -> "job/" + k)
                            .filter(key ->
                                    map.find(key) == null && map.deletions().find(key) == null)
                            .count())
                    .as("forgotten by %s", cluster.host(host))
                    .isZero();
        }
    }

    private void deleteAsFastAsAllowed() {
        int refusals = 0;
        for (int batch = 0; batch < DELETED / BATCH; batch++) {
            while (!write(batch, k -> Draft.delete("job/" + k))) {
                assertThat(++refusals).as("seconds without room").isLessThan(120);
                cluster.run(1);
            }
        }
        assertThat(refusals).as("the tombstones have reached their limit").isPositive();
    }

    /// The tombstones must leave most of the capacity to values.
    private void fill() {
        int batches = 0;
        for (int second = 0; second < 30; second++) {
            batches += write(batches, k -> Draft.put("full/" + k, new byte[500])) ? 1 : 0;
            cluster.run(1);
        }
        assertThat(batches * BATCH * 500).isBetween(CAPACITY * 2 / 3, CAPACITY);
    }

    /// Returns false if the member has no room.
    private boolean write(int batch, IntFunction<Draft> draft) {
        List<Draft> drafts = IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                .mapToObj(draft)
                .toList();
        boolean isAccepted = cluster.host(0).write(drafts) > 0;
        cluster.runMillis(20);
        assertThat(cluster.host(0).replica().phase().isTooSmall()).isFalse();
        return isAccepted;
    }
}
