package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Partitions the network and heals it, alternately. The first partition starts immediately. The intervals are
/// uniformly distributed between 0 and twice the mean.
final class Nemesis {

    /// Times are in nanoseconds of the scheduler.
    record PartitionPeriod(NetworkPartition partition, long from, long to) {}

    /// A read counts only if the value had at least this time to spread.
    private static final long MIN_SPREAD_NANOS = 2_000_000_000L;

    private final Scheduler scheduler;
    private final Network network;
    private final WorkbenchSettings settings;
    private final RandomGenerator random;
    private final List<PartitionPeriod> periods = new ArrayList<>();
    private NetworkPartition partition;
    private long partitionedAt;
    private boolean isStopped;

    Nemesis(Scheduler scheduler, Network network, WorkbenchSettings settings, RandomGenerator random) {
        this.scheduler = scheduler;
        this.network = network;
        this.settings = settings;
        this.random = random;
    }

    void start() {
        if (!settings.partitionKinds().isEmpty()) {
            step();
        }
    }

    /// Starts no more partitions. The current one lasts until [#heal].
    void stop() {
        isStopped = true;
    }

    /// Measures whether values reach nodes that a partition separates from the writer, over other nodes. Only
    /// the partition majorities-ring allows this. Of each such node, only the last read during the partition
    /// counts.
    ///
    /// @return the share of the values that these reads returned
    RunResult.Share spreadAroundPartitions(List<Operation> history) {
        long returned = 0;
        long pairs = 0;
        for (PartitionPeriod period : periods) {
            if (period.partition().kind() == NetworkPartition.Kind.MAJORITIES_RING) {
                List<Operation> operations = history.stream()
                        .filter(each -> each.isOk() && each.invokedNanos() >= period.from())
                        .filter(each -> each.completedNanos() <= period.to())
                        .toList();
                for (Operation read : lastReads(operations)) {
                    List<String> expected = expected(read, operations, period.partition());
                    Set<String> values = new HashSet<>();
                    read.result().forEach(value -> values.add(value.toString()));
                    pairs += expected.size();
                    returned += expected.stream().filter(values::contains).count();
                }
            }
        }
        return new RunResult.Share(returned, pairs);
    }

    private static Collection<Operation> lastReads(List<Operation> operations) {
        Map<Integer, Operation> last = new TreeMap<>();
        operations.stream().filter(Operation::isOkRead).forEach(read -> last.put(read.node(), read));
        return last.values();
    }

    /// The values that the read could return although its node does not receive messages of the writer.
    private static List<String> expected(Operation read, List<Operation> operations, NetworkPartition partition) {
        return operations.stream()
                .filter(each -> !each.request().isRead() && partition.isBlocked(each.node(), read.node()))
                .filter(write -> read.invokedNanos() - write.completedNanos() > MIN_SPREAD_NANOS)
                .map(write -> write.request().value().toString())
                .toList();
    }

    private void step() {
        if (isStopped) {
            return;
        }
        if (partition == null) {
            List<NetworkPartition.Kind> kinds = settings.partitionKinds();
            partition = NetworkPartition.random(kinds.get(random.nextInt(kinds.size())), settings.nodes, random);
            partitionedAt = scheduler.now();
            network.partition(partition);
        } else {
            heal();
        }
        scheduler.at(
                scheduler.now() + (long) (random.nextDouble() * 2e9 * settings.nemesisIntervalSeconds), this::step);
    }

    void heal() {
        if (partition != null) {
            periods.add(new PartitionPeriod(partition, partitionedAt, scheduler.now()));
            partition = null;
            network.heal();
        }
    }
}
