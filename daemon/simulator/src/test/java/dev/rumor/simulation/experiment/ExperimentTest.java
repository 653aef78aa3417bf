package dev.rumor.simulation.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ExperimentTest {

    private static final Experiment.ProgressListener NO_LISTENER = new Experiment.ProgressListener() {};

    private static ExperimentPlan plan(
            int nodes,
            int minTreeMembers,
            List<ExperimentPlan.Span> partitions,
            double crash,
            boolean usesConnections,
            boolean isJoining) {
        return new ExperimentPlan(
                nodes,
                Settings.Gossip.DEFAULT,
                new Settings.Tree(minTreeMembers, 4),
                10,
                100,
                Quorum.MAJORITY,
                0.02,
                Delay.constant(Duration.ofMillis(10)),
                Delay.constant(Duration.ofMillis(1)),
                partitions,
                crash,
                Duration.ofSeconds(10),
                7,
                usesConnections,
                isJoining,
                Zones.NONE,
                Optional.empty());
    }

    private static ExperimentPlan planWithoutFaults(int nodes, int minTreeMembers) {
        return plan(nodes, minTreeMembers, List.of(), 0, true, false);
    }

    private static ExperimentPlan.Span seconds(int from, int to) {
        return new ExperimentPlan.Span(Duration.ofSeconds(from), Duration.ofSeconds(to));
    }

    private static ExperimentResult run(ExperimentPlan plan) {
        return Experiment.run(plan, NO_LISTENER);
    }

    @Test
    void theSamePlanGivesTheSameResult() {
        ExperimentPlan plan = plan(12, 8, List.of(seconds(2, 5)), 0.2, true, false);
        assertThat(run(plan)).isEqualTo(run(plan));
    }

    @Test
    void inASmallClusterEachNodeReceivesMostRecordsOnceAndDirectly() {
        ExperimentResult result = run(planWithoutFaults(10, 64));
        assertThat(result.isComplete()).isTrue();
        assertThat(result.records()).isPositive().isEqualTo(result.recordsOnAllNodes());
        assertThat(result.deliveries()).isEqualTo(9 * result.records());
        // A lost message arrives 200 ms later. By then, the receiver has sometimes requested the record from another
        // node.
        assertThat(result.copiesPerDelivery()).isBetween(1.0, 1.1);
        assertThat(result.hops().mean()).isBetween(1.0, 1.1);
        // A round trip and two syncs.
        assertThat(result.timeToConfirm().medianNanos())
                .isBetween(
                        Duration.ofMillis(20).toNanos(), Duration.ofMillis(30).toNanos());
    }

    @Test
    void nodesForwardRecordsInALargeCluster() {
        ExperimentResult result = run(planWithoutFaults(30, 8));
        assertThat(result.isComplete()).isTrue();
        assertThat(result.copiesPerDelivery()).isBetween(1.0, 1.2);
        assertThat(result.hops().mean()).isGreaterThan(1);
        assertThat(result.timeToReach().all().medianNanos())
                .isGreaterThan(result.timeToReach().half().medianNanos());
    }

    @Test
    void missingRecordsAreRequestedAfterPartitionsAndCrashes() {
        ExperimentResult result = run(plan(20, 8, List.of(seconds(2, 6)), 0.2, true, false));
        assertThat(result.isComplete()).isTrue();
        assertThat(result.crashes()).isEqualTo(4);
        assertThat(result.repaired()).isPositive();
        assertThat(result.timeline().faults())
                .extracting(ExperimentResult.Fault::description)
                .contains("partition into halves", "partition healed");
        assertThat(result.timeline().down()).anyMatch(down -> down > 0);
    }

    @Test
    void recordsInLostDatagramsAreRequested() {
        ExperimentResult result = run(plan(10, 64, List.of(), 0, false, false));
        assertThat(result.isComplete()).isTrue();
        assertThat(result.repaired()).isPositive();
    }

    @Test
    void aJoiningClusterFormsBeforeTheFirstBroadcast() {
        ExperimentResult result = run(plan(20, 8, List.of(), 0, true, true));
        assertThat(result.isComplete()).isTrue();
        assertThat(result.deliveries()).isEqualTo(19 * result.records());
    }

    @Test
    void theListenerGetsEachCompleteRecordOnce() {
        List<Integer> numbers = new ArrayList<>();
        ExperimentResult result = Experiment.run(planWithoutFaults(5, 64), new Experiment.ProgressListener() {
            @Override
            public void recordReachedAllNodes(int number, long afterNanos) {
                assertThat(afterNanos).isPositive();
                numbers.add(number);
            }
        });
        assertThat(numbers).doesNotHaveDuplicates().hasSize((int) result.records());
    }

    @Test
    void validationErrorsNameTheLimit() {
        assertThat(plan(66, 64, List.of(), 0, false, false).validationError())
                .get()
                .asString()
                .contains("at most 65 nodes, not 66");
        assertThat(plan(10, 64, List.of(), 0, false, true).validationError())
                .get()
                .asString()
                .contains("--join and --no-links cannot be combined");
        assertThat(plan(10, 64, List.of(seconds(5, 11)), 0, true, false).validationError())
                .get()
                .asString()
                .contains("10 s", "11.0 s");
        assertThat(planWithoutFaults(10, 64).validationError()).isEmpty();
    }
}
