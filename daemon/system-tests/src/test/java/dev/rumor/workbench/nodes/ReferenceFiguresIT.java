package dev.rumor.workbench.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.data.Percentage.withPercentage;

import dev.rumor.workbench.NodeUnderTest;
import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.TestWorkload;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the workbench with simple protocols, for which the number of messages and the latency under Maelstrom
/// are known.
@Tag("trials")
class ReferenceFiguresIT {

    private static final String CHALLENGE = "--nodes 25 --rate 100 --latency 100 ";

    @Test
    void floodingNeeds24MessagesPerBroadcastAndOneLatency() {
        RunResult result = run(CHALLENGE, 1, () -> new FloodingNode(TestWorkload.BROADCAST));
        assertThat(result.errors()).isEmpty();
        assertThat(result.messagesPerWrite()).isEqualTo(24);
        assertThat(result.messagesPerOperation()).isCloseTo(12, withPercentage(8));
        assertThat(result.latencyMillis(0.5)).isCloseTo(82, within(5L));
        assertThat(result.latencyMillis(1)).isBetween(98L, 100L);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 2.06, 175, 199",
        "300, 1.23, 196, 398",
        "380, 1.07, 260, 478",
        "490, 0.95, 326, 588",
        "700, 0.80, 430, 798",
        "1000, 0.71, 570, 1098"
    })
    void aHubWithAWindowHasTheSameFiguresAsUnderMaelstrom(
            long window, double messagesPerOperation, long median, long maximum) {
        RunResult result = run(CHALLENGE, 1, () -> new HubNode(Duration.ofMillis(window)));
        assertThat(result.errors()).isEmpty();
        assertThat(result.messagesPerOperation()).isCloseTo(messagesPerOperation, withPercentage(5));
        assertThat(result.latencyMillis(0.5)).isCloseTo(median, withPercentage(6));
        assertThat(result.latencyMillis(1)).isCloseTo(maximum, within(3L));
    }

    @ParameterizedTest
    @CsvSource({"100", "300", "380", "700", "1000"})
    void withoutBlockingTheLatencyIsTheWindowAndTwoHops(long window) {
        RunResult result = run(CHALLENGE + "--no-blocking", 1, () -> new HubNode(Duration.ofMillis(window)));
        assertThat(result.latencyMillis(1)).isBetween(window + 190, window + 200);
    }

    @Test
    void gossipSurvivesPartitionsAndFloodingDoesNot() {
        String options = CHALLENGE + "--nemesis partition --nemesis-interval 5";
        RunResult gossiping = run(options, 3, () -> new GossipingNode(TestWorkload.BROADCAST));
        assertThat(gossiping.errors()).isEmpty();
        assertThat(gossiping.dropped()).isPositive();
        assertThat(gossiping.recoveryTime()).isPresent();

        RunResult flooding = run(options, 3, () -> new FloodingNode(TestWorkload.BROADCAST));
        assertThat(flooding.lost()).isPositive();
        assertThat(flooding.isValid()).isFalse();
        assertThat(flooding.recoveryTime()).isEmpty();
    }

    @Test
    void valuesThatSpreadAroundAPartitionAreCounted() {
        String options = CHALLENGE + "--nemesis partition --nemesis-interval 10 --partitions majorities-ring";
        RunResult.Share flooding =
                run(options, 1, () -> new FloodingNode(TestWorkload.BROADCAST)).aroundPartitions();
        assertThat(flooding.whole()).isPositive();
        assertThat(flooding.part()).isZero();

        RunResult.Share gossiping =
                run(options, 1, () -> new GossipingNode(TestWorkload.BROADCAST)).aroundPartitions();
        assertThat(gossiping.part()).isPositive();
    }

    @ParameterizedTest
    @EnumSource(
            value = TestWorkload.class,
            names = {"G_SET", "G_COUNTER", "PN_COUNTER", "BROADCAST"})
    void gossipToleratesLossAndDuplicates(TestWorkload workload) {
        String name = workload.name().toLowerCase(Locale.ROOT).replace('_', '-');
        String options =
                "--rate 50 --latency 20 --latency-dist exponential --loss 5 --duplication 5 --workload " + name;
        RunResult result = run(options, 1, () -> new GossipingNode(workload));
        assertThat(result.errors()).isEmpty();
        assertThat(result.dropped()).isPositive();
        assertThat(result.availability()).isEqualTo(1);
    }

    /// Maelstrom does not detect this: its final reads are sequential, and the later one returns the value.
    @Test
    void aValueThatOneNodeLacksAtTheEndIsAnError() {
        RunResult result = run("--loss 5 --rate 20", 1, () -> new FloodingNode(TestWorkload.BROADCAST));
        assertThat(result.errors()).contains("the final reads of the nodes differ");
    }

    @Test
    void theSeedDeterminesTheRun() {
        String options =
                "--rate 20 --latency 50 --latency-dist uniform --loss 10 --nemesis partition --nemesis-interval 3";
        String first =
                run(options, 1, () -> new GossipingNode(TestWorkload.BROADCAST)).toString();
        assertThat(run(options, 1, () -> new GossipingNode(TestWorkload.BROADCAST)))
                .hasToString(first);
        assertThat(run(options, 2, () -> new GossipingNode(TestWorkload.BROADCAST))
                        .toString())
                .isNotEqualTo(first.replace("seed 1", "seed 2"));
    }

    private static RunResult run(String options, long seed, Supplier<NodeUnderTest> node) {
        return Workbench.run(WorkbenchSettings.of(options), seed, Scheduler.virtual(), name -> node.get());
    }
}
