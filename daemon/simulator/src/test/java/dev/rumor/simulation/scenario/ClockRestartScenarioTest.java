package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The clock of a host is set while its daemon is stopped. The parameters are its offsets in minutes.
class ClockRestartScenarioTest {

    private final TestCluster cluster = new TestCluster(SimulationOptions.of(3, 1));

    private SimulatedHost host() {
        return cluster.host(2);
    }

    private void start(int offset) {
        cluster.simulation.useKeys();
        cluster.simulation.start();
        cluster.run(10);
        host().setClockOffset(Duration.ofMinutes(offset));
        cluster.run(10);
        set(host(), "expired", 5);
        set(cluster.host(0), "alive", 600);
        cluster.run(6);
    }

    private static void set(SimulatedHost writer, String key, int seconds) {
        Lifetime lifetime = Lifetime.until(writer.replica().clusterMillis() + seconds * 1_000L);
        writer.write(List.of(Draft.put(key, new byte[1]).with(lifetime)));
    }

    private void restart(int offset) {
        host().kill();
        host().setClockOffset(Duration.ofMinutes(offset));
        host().start();
    }

    /// The different lists of keys that clients get during the next five seconds.
    private Set<List<String>> answers() {
        Set<List<String>> answers = new HashSet<>();
        for (int k = 0; k < 5_000; k++) {
            cluster.simulation.run(Duration.ofMillis(1));
            if (host().replica().isReady()) {
                answers.add(host().replica().map().stream("").map(KeyEntry::key).toList());
            }
        }
        return answers;
    }

    @ParameterizedTest
    @CsvSource({"-60, 0", "-60, -30", "-60, -60", "60, 0", "60, 60"})
    void aRepairChangesNoAnswerOfANodeThatReachesItsCluster(int before, int after) {
        start(before);
        restart(after);
        assertThat(answers()).containsExactly(List.of("alive"));
        cluster.run(580);
        assertThat(answers()).containsExactly(List.of("alive"));
        cluster.run(5);
        assertThat(answers()).containsExactly(List.of());
    }

    @ParameterizedTest
    @CsvSource({"60, 0", "60, 60", "-60, -60"})
    void anExpiredValueDoesNotReappearOnANodeThatIsAlone(int before, int after) {
        start(before);
        cluster.isolate(2);
        restart(after);
        assertThat(answers()).containsExactly(List.of("alive"));
        cluster.run(600);
        restart(0);
        assertThat(answers()).containsExactly(List.of());
    }

    @ParameterizedTest
    @CsvSource({"-60, 0", "0, 60"})
    void aClockThatNoMemberHasConfirmedDeletesNoValue(int before, int after) {
        start(before);
        cluster.isolate(2);
        for (int k = 0; k < 2; k++) {
            restart(after);
            cluster.run(100);
        }
        cluster.simulation.healPartition();
        cluster.run(100);
        assertThat(cluster.simulation.hosts())
                .allMatch(each -> each.replica().map().get("alive") != null);
        assertThat(answers()).containsExactly(List.of("alive"));
    }

    @ParameterizedTest
    @CsvSource({"0", "60"})
    void aNodeThatIsAloneFreesTheValuesThatItWrites(int offset) {
        start(offset);
        cluster.isolate(2);
        restart(offset);
        cluster.run(5);
        set(host(), "new", 5);
        cluster.run(6);
        assertThat(host().replica().map().find("new").value()).isNull();
    }
}
