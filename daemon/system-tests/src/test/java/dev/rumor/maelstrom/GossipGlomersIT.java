package dev.rumor.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.workbench.RunResult;
import dev.rumor.workbench.Scheduler;
import dev.rumor.workbench.Workbench;
import dev.rumor.workbench.WorkbenchSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the Gossip Glomers challenges with Rumor's Maelstrom host in virtual time.
@Tag("trials")
class GossipGlomersIT {

    private static RunResult run(String options, long budgetMillis, long seed) {
        RunResult result = Workbench.run(
                WorkbenchSettings.of(options),
                seed,
                Scheduler.virtual(),
                InProcessNode.nodes(List.of("--delivery-budget", budgetMillis + "ms"), seed));
        assertThat(result.errors()).as(result.toString()).isEmpty();
        return result;
    }

    @ParameterizedTest
    @CsvSource({"echo", "unique-ids"})
    void echoAndUniqueIdsNeedNoMessagesBetweenNodes(String workload) {
        RunResult result = run("--workload " + workload + " --nodes 3 --rate 1000 --nemesis partition", 0, 1);
        assertThat(result.serverMessages()).isZero();
        assertThat(result.availability()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        // Delivery budget in ms, messages per operation, median and maximum latency in ms.
        "0, 12.0, 110, 150",
        "600, 1.14, 400, 600",
        "2000, 0.44, 1000, 2000"
    })
    void broadcastKeepsItsBudgetWithFewMessages(long budgetMillis, double maxMessages, long median, long maximum) {
        for (String blocking : new String[] {"", " --no-blocking"}) {
            RunResult result = run("--nodes 25 --rate 100 --latency 100" + blocking, budgetMillis, 1);
            assertThat(result.messagesPerOperation()).isLessThanOrEqualTo(maxMessages);
            assertThat(result.latencyMillis(0.5)).isLessThan(median);
            assertThat(result.latencyMillis(1)).isLessThan(maximum);
        }
    }

    /// On a busy machine, messages take longer than the nodes assume.
    @ParameterizedTest
    @CsvSource({"600, 1.14", "2000, 0.44"})
    void slowMessagesCauseNoAdditionalMessages(long budgetMillis, double maxMessages) {
        RunResult result = run("--nodes 25 --rate 100 --latency 135", budgetMillis, 1);
        assertThat(result.messagesPerOperation()).isLessThanOrEqualTo(maxMessages);
        assertThat(result.latencyMillis(1)).isLessThan(budgetMillis);
    }

    /// Maelstrom's blocking hides a part of the latency, so this test runs without it.
    @ParameterizedTest
    @CsvSource({"600, 110", "2000, 150"})
    void theBudgetHasAMarginForSlowMessages(long budgetMillis, int latencyMillis) {
        RunResult result = run("--nodes 25 --rate 100 --no-blocking --latency " + latencyMillis, budgetMillis, 1);
        assertThat(result.latencyMillis(1)).isLessThan(budgetMillis);
    }

    @ParameterizedTest
    @CsvSource({"0", "600", "2000"})
    void broadcastSurvivesPartitions(long budgetMillis) {
        for (long seed = 1; seed <= 3; seed++) {
            RunResult result = run(
                    "--nodes 25 --rate 100 --latency 100 --nemesis partition --nemesis-interval 5", budgetMillis, seed);
            assertThat(result.recoveryTime())
                    .hasValueSatisfying(time -> assertThat(time).isLessThan(Duration.ofSeconds(7)));
        }
    }

    /// With 3 % of the CPU, the hub is just too slow. With 1 %, it can hardly follow as an ordinary member.
    @ParameterizedTest
    @CsvSource({"600, 3", "600, 2", "600, 1", "2000, 1"})
    void aSlowHubAnswersItsClientsAndCausesFewMessages(long budgetMillis, int percent) {
        RunResult result =
                run("--nodes 25 --rate 100 --latency 100 --slow-hub 18 --hub-cpu " + percent, budgetMillis, 1);
        assertThat(result.availability()).isEqualTo(1);
        assertThat(result.messagesPerOperation()).isLessThan(2);
        assertRecoversFromSlowHub(result);
    }

    /// A reply to a client that has timed out in the meantime would make the run invalid.
    @Test
    void aStoppedHubIsNotIgnoredAfterwards() {
        for (long seed = 1; seed <= 12; seed++) {
            assertRecoversFromSlowHub(run("--nodes 25 --rate 100 --latency 100 --slow-hub 12 --hub-cpu 0", 600, seed));
        }
    }

    private static void assertRecoversFromSlowHub(RunResult result) {
        assertThat(result.hubRecoveryTime())
                .hasValueSatisfying(time -> assertThat(time).isLessThan(Duration.ofSeconds(5)));
    }

    @Test
    void faultTolerantBroadcastNeedsFewMessages() {
        RunResult result = run("--nodes 5 --rate 10 --nemesis partition", 0, 1);
        assertThat(result.messagesPerOperation()).isLessThanOrEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"g-set", "g-counter", "pn-counter"})
    void setsAndCountersNeedFewMessages(String workload) {
        RunResult result = run("--workload " + workload + " --nodes 3 --rate 100 --nemesis partition", 2_000, 1);
        assertThat(result.messagesPerOperation()).isLessThanOrEqualTo(0.3);
    }

    /// Challenge 5. A partition separates nodes from the owners of logs, so some messages cannot be sent.
    @ParameterizedTest
    @CsvSource({"1, ''", "2, ''", "5, --nemesis partition --nemesis-interval 3"})
    void logsHaveTheSameMessagesOnAllNodes(int nodes, String nemesis) {
        run("--workload kafka --rate 100 --latency 20 --nodes " + nodes + " " + nemesis, 0, 1);
    }

    /// Challenges 6a to 6c. The checks include those of the consistency model read-committed.
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "2, 600", "5, 2000"})
    void transactionsAreReadCommittedAndAlwaysAvailable(int nodes, long budgetMillis) {
        String options = "--workload txn-rw-register --rate 300 --latency 20 --availability 1 --nodes " + nodes;
        run(options, budgetMillis, 1);
        run(options + " --nemesis partition --nemesis-interval 3", budgetMillis, 1);
    }

    @ParameterizedTest
    @CsvSource({"0", "600", "2000"})
    void reorderedLostAndDuplicatedMessagesAreTolerated(long budgetMillis) {
        run("--nodes 25 --rate 100 --latency 100 --latency-dist exponential --loss 5 --duplication 5", budgetMillis, 1);
    }
}
