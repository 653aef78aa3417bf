package dev.rumor.workbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.workbench.NetworkPartition.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the network, its topologies and its partitions.
@Tag("processes")
class NetworkTest {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Scheduler scheduler = Scheduler.virtual();
    private final RandomGenerator random = new SplittableRandom(1);
    private final List<String> arrivals = new ArrayList<>();
    private Network network;

    @Test
    void aRequestWaitsBehindAMessageInTransit() throws MaelstromMessage.InvalidMessageException {
        start("--latency 100");
        send("n0", "n1");
        scheduler.runUntil(30 * NANOS_PER_MILLI);
        send("c0", "n1");
        scheduler.runUntil(200 * NANOS_PER_MILLI);
        assertThat(arrivals).containsExactly("n0 to n1 at 100", "c0 to n1 at 100");
    }

    @Test
    void withoutBlockingARequestIsNotDelayed() throws MaelstromMessage.InvalidMessageException {
        start("--latency 100 --no-blocking");
        send("n0", "n1");
        scheduler.runUntil(30 * NANOS_PER_MILLI);
        send("c0", "n1");
        scheduler.runUntil(200 * NANOS_PER_MILLI);
        assertThat(arrivals).containsExactly("c0 to n1 at 30", "n0 to n1 at 100");
    }

    @Test
    void aPartitionDropsMessagesWhenTheReceiverTakesThem() throws MaelstromMessage.InvalidMessageException {
        start("--latency 100");
        send("n2", "n1");
        scheduler.runUntil(50 * NANOS_PER_MILLI);
        send("n0", "n1");
        send("n0", "n1");
        network.partition(new NetworkPartition(
                Kind.ONE, new boolean[][] {{false, false, false}, {true, false, false}, {false, false, false}}));
        scheduler.runUntil(101 * NANOS_PER_MILLI);
        send("n1", "n0");
        send("c0", "n1");
        network.heal();
        send("n0", "n1");
        scheduler.runUntil(300 * NANOS_PER_MILLI);
        assertThat(arrivals)
                .containsExactly("n2 to n1 at 100", "c0 to n1 at 101", "n1 to n0 at 201", "n0 to n1 at 201");
        assertThat(network.dropped()).isEqualTo(2);
        assertThat(network.sentByServers()).isEqualTo(5);
    }

    @Test
    void unknownSendersAndRecipientsAreErrors() {
        start("--latency 100");
        assertThatThrownBy(() -> send("n0", "n9")).hasMessageContaining("'n9'");
        assertThatThrownBy(() -> send("n9", "n0")).hasMessageContaining("'n9'");
        assertThat(network.sentByServers()).isZero();
    }

    @Test
    void lossAndDuplicationHaveTheConfiguredRateAndDoNotAffectClients()
            throws MaelstromMessage.InvalidMessageException {
        start("--loss 20 --duplication 50");
        for (int k = 0; k < 10_000; k++) {
            send("n0", "n1");
            send("c0", "n1");
        }
        scheduler.runUntil(1);
        assertThat(arrivals.stream().filter(each -> each.startsWith("n0"))).hasSizeBetween(11_500, 12_500);
        assertThat(arrivals.stream().filter(each -> each.startsWith("c0"))).hasSize(10_000);
        assertThat(network.sentByServers()).isEqualTo(10_000);
    }

    @ParameterizedTest
    @EnumSource(Network.Latency.class)
    void latenciesHaveTheConfiguredMean(Network.Latency latency) {
        double mean = IntStream.range(0, 20_000)
                .mapToLong(k -> latency.sample(100, random))
                .average()
                .orElseThrow();
        assertThat(mean).isBetween(97.0, 102.0);
    }

    @ParameterizedTest
    @CsvSource({
        "LINE, 24, 24",
        "GRID, 40, 8",
        "TOTAL, 300, 1",
        "TREE, 24, 8",
        "TREE2, 24, 8",
        "TREE3, 24, 6",
        "TREE4, 24, 5"
    })
    void topologiesHaveTheExpectedEdgesAndDiameter(Topology topology, int edges, int diameter) {
        List<List<Integer>> neighbours = topology.neighbours(25);
        assertThat(neighbours.stream().mapToInt(List::size).sum()).isEqualTo(2 * edges);
        assertThat(IntStream.range(0, 25)
                        .map(from -> maxDistance(neighbours, from))
                        .max())
                .hasValue(diameter);
    }

    @ParameterizedTest
    @CsvSource({"ONE, 25, 48", "ONE, 5, 8", "MINORITY_THIRD, 25, 272", "MINORITY_THIRD, 3, 0", "MAJORITY, 25, 312"})
    void aPartitionBlocksTheExpectedNumberOfLinks(Kind kind, int nodes, int blockedLinks) {
        assertThat(blockedLinks(NetworkPartition.random(kind, nodes, random))).isEqualTo(blockedLinks);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7, 25})
    void inAMajoritiesRingEveryNodeReceivesFromAMajority(int nodes) {
        NetworkPartition partition = NetworkPartition.random(Kind.MAJORITIES_RING, nodes, random);
        assertThat(blockedLinks(partition)).isPositive();
        for (int to = 0; to < nodes; to++) {
            int self = to;
            assertThat(partition.isBlocked(self, self)).isFalse();
            assertThat(IntStream.range(0, nodes)
                            .filter(from -> !partition.isBlocked(from, self))
                            .count())
                    .isGreaterThan(nodes / 2);
        }
    }

    private static long blockedLinks(NetworkPartition partition) {
        int nodes = partition.blocked().length;
        return IntStream.range(0, nodes * nodes)
                .filter(k -> partition.isBlocked(k / nodes, k % nodes))
                .count();
    }

    private static int maxDistance(List<List<Integer>> neighbours, int from) {
        Set<Integer> reached = new HashSet<>(Set.of(from));
        int hops = 0;
        while (reached.size() < neighbours.size()) {
            Set.copyOf(reached).forEach(each -> reached.addAll(neighbours.get(each)));
            hops++;
        }
        return hops;
    }

    private void start(String options) {
        network = new Network(scheduler, WorkbenchSettings.of(options), random);
        for (int k = 0; k < 3; k++) {
            network.join("n" + k, k, (message, id) -> recordArrival(message));
        }
        network.join("c0", -1, (message, id) -> recordArrival(message));
    }

    private void recordArrival(MaelstromMessage message) {
        arrivals.add(message.src() + " to " + message.dest() + " at " + scheduler.now() / NANOS_PER_MILLI);
    }

    private void send(String src, String dest) throws MaelstromMessage.InvalidMessageException {
        network.send(new MaelstromMessage(src, dest, MaelstromMessage.JSON.objectNode()));
    }
}
