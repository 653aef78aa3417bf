package dev.rumor.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The settings of a benchmark.
///
/// @param payload bytes of each record, at least [#MIN_PAYLOAD]
/// @param rate records per second of the paced load
/// @param warmUp how long the load runs before each measurement
/// @param duration of each measurement
/// @param rounds that are measured, after one for warming up
/// @param disk whether the nodes of Rumor store their records on disk
/// @param security whether to compare Rumor with a secret to Rumor without security, and not to bare Netty
/// @param processes whether each node of Rumor is a daemon in a separate process
/// @param backlog the number of records that a new member has to fetch
/// @param retainedInMemory the size of the log of a node without a disk, in bytes
public record BenchPlan(
        int nodes,
        int payload,
        int rate,
        Duration warmUp,
        Duration duration,
        int rounds,
        List<LoadType> loads,
        boolean disk,
        boolean security,
        boolean processes,
        int backlog,
        long retainedInMemory) {

    /// Each record begins with its id and the time when it was sent.
    public static final int MIN_PAYLOAD = 16;

    /// A smaller window limits a flood on disk to the speed of the syncs.
    private static final int MAX_WINDOW = 16_384;

    private static final int MAX_WINDOW_BYTES = 4 << 20;
    private static final long MAX_OVERHEAD_BYTES = 150;
    private static final long RETAINED_ON_DISK = 256 << 20;

    /// Lets 25 nodes fit into the heap.
    public static final long SMALL_LOG_BYTES = 16 << 20;

    /// The size of the log that each node of Rumor keeps.
    public long retainBytes() {
        if (loads.equals(List.of(LoadType.CATCH_UP))) {
            return RETAINED_ON_DISK + backlog * (payload + MAX_OVERHEAD_BYTES);
        }
        return disk ? RETAINED_ON_DISK : retainedInMemory;
    }

    /// The settings of a node of Rumor, without its seeds.
    ///
    /// @param directory for the data directories of all nodes
    public Map<String, String> nodeSettings(String name, Supplier<Path> directory) {
        Map<String, String> settings =
                new HashMap<>(Map.of("name", name, "listen", "127.0.0.1:0", "retain-bytes", retainBytes() + "B"));
        if (disk) {
            settings.put("data-dir", directory.get().resolve(name).toString());
        } else {
            settings.put("ephemeral", "true");
        }
        return settings;
    }

    BenchPlan only(LoadType load) {
        return new BenchPlan(
                nodes,
                payload,
                rate,
                warmUp,
                duration,
                rounds,
                List.of(load),
                disk,
                security,
                processes,
                backlog,
                retainedInMemory);
    }

    /// The loads that run on Rumor and on bare Netty.
    List<LoadType> clusterLoads() {
        return loads.stream()
                .filter(each -> each == LoadType.PACED || each == LoadType.QUIET || each == LoadType.FLOOD)
                .toList();
    }

    /// The length of the whole benchmark, without the time for starting and stopping clusters and processes.
    Duration total() {
        Duration clusters = warmUp.plus(duration)
                .multipliedBy(2L * (clusterLoads().size() + (loads.contains(LoadType.CATCH_UP) ? 1 : 0)));
        Duration keys = loads.contains(LoadType.KEYS) ? warmUp.plus(duration).multipliedBy(2) : Duration.ZERO;
        Duration idle = loads.contains(LoadType.IDLE) ? duration.multipliedBy(2) : Duration.ZERO;
        Duration http =
                warmUp.plus(duration).multipliedBy(loads.contains(LoadType.HTTP) ? HttpComparison.MEASUREMENTS : 0);
        return clusters.plus(keys).plus(idle).plus(http).multipliedBy(1L + rounds);
    }

    /// The largest number of records that have been sent and have not reached every member.
    int window() {
        return Math.clamp(MAX_WINDOW_BYTES / payload, 1, MAX_WINDOW);
    }
}
