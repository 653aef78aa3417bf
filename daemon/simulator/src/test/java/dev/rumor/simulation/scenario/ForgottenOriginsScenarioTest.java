package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.Sample;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Four hosts lose their disks in turn, and write under many more origins than the maps keep. The fifth host is away
/// during that time, and returns with values that were deleted.
@Tag("simulations")
class ForgottenOriginsScenarioTest {

    private static final int ACTIVE_HOSTS = 4;
    private static final int WRITERS = 190;
    private static final int KEPT_REMOVALS = 24;

    private final Set<String> expected = new TreeSet<>();
    private final Set<String> watched = new TreeSet<>();
    private Map<Origin, Long> cursor = Map.of();
    private TestCluster cluster;
    private Random random;

    static Stream<Arguments> clusters() {
        return Stream.of(Arguments.of(1L, false), Arguments.of(2L, true)).skip(Sample.orFull(1, 0));
    }

    @ParameterizedTest
    @MethodSource("clusters")
    void noValueIsLostAndNoKeyReturns(long seed, boolean hasSecurity) {
        start(seed, hasSecurity);
        Origin early = cluster.host(1).origin();
        for (int k = 0; k < WRITERS; k++) {
            SimulatedHost writer = cluster.host(k % ACTIVE_HOSTS);
            write(writer, k);
            if (k == 12) {
                cluster.host(ACTIVE_HOSTS).kill();
            }
            injectFault(cluster.host(random.nextInt(ACTIVE_HOSTS)));
            writer.kill();
            writer.replaceDisk(new SimulatedDisk(false), "an empty one");
            writer.start();
            cluster.run(10);
            watch(cluster.host(random.nextInt(ACTIVE_HOSTS)));
        }
        cluster.run(120);
        for (int k = 0; k < ACTIVE_HOSTS; k++) {
            Snapshot map = cluster.host(k).replica().map().snapshot();
            assertThat(map.progress().origins()).doesNotContainKey(early).hasSizeLessThan(WRITERS / 2);
            assertThat(map.cursor()).hasSizeLessThan(20);
        }
        assertThat(keys(cluster.host(0))).isEqualTo(expected);

        cluster.host(ACTIVE_HOSTS).start();
        for (int second = 0; second < 180; second++) {
            cluster.run(1);
            assertThat(keys(cluster.host(second % ACTIVE_HOSTS))).isEqualTo(expected);
            watch(cluster.host(random.nextInt(ACTIVE_HOSTS + 1)));
        }
        assertThat(keys(cluster.host(ACTIVE_HOSTS))).isEqualTo(expected);
    }

    private void start(long seed, boolean hasSecurity) {
        random = new Random(seed);
        Settings.Retention retention =
                new Settings.Retention(1 << 20, 2 << 20, Duration.ofSeconds(20), Settings.WhenFull.MAJORITY);
        cluster = new TestCluster(SimulationOptions.of(ACTIVE_HOSTS + 1, seed)
                .withSettings(each ->
                        each.withForgetAfter(false, Duration.ofMinutes(1)).withRetention(retention)));
        if (hasSecurity) {
            cluster.simulation.useSecurity();
        }
        cluster.simulation.useKeys();
        cluster.simulation.setKeptRemovals(KEPT_REMOVALS);
        cluster.simulation.start();
        cluster.run(20);
    }

    /// Every second key is deleted 20 writers later.
    private void write(SimulatedHost writer, int number) {
        String old = number % 2 == 0 ? "k" + (number - 20) : "none";
        assertThat(writer.write(List.of(Draft.put("k" + number, new byte[1]), Draft.delete(old))))
                .isPositive();
        expected.add("k" + number);
        expected.remove(old);
        cluster.run(2);
    }

    private void injectFault(SimulatedHost host) {
        switch (random.nextInt(8)) {
            case 0 -> {
                host.powerOff();
                host.start();
                cluster.run(5);
            }
            case 1 -> {
                cluster.isolate(host.number());
                cluster.simulation.healPartition();
                cluster.run(10);
            }
            case 2 -> host.pause(Duration.ofSeconds(5));
            default -> {}
        }
    }

    private void watch(SimulatedHost host) {
        Snapshot map = host.replica().map().snapshot();
        if (map.canResume(cursor)) {
            for (KeyEntry entry : map.changesSince(cursor, "")) {
                watched.remove(entry.key());
                if (entry.isVisible()) {
                    watched.add(entry.key());
                }
            }
            assertThat(watched).isEqualTo(keys(host));
        } else {
            watched.clear();
            watched.addAll(keys(host));
        }
        cursor = map.cursor();
    }

    private static Set<String> keys(SimulatedHost host) {
        return new TreeSet<>(host.replica().map().stream("").map(KeyEntry::key).toList());
    }
}
