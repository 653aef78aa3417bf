package dev.rumor.bench;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// The resources that the process has used since its start, and the traffic of its members.
///
/// @param cpuNanos CPU time of this process and of those of the cluster
/// @param allocated bytes that all threads have allocated in the heap
/// @param delivered records that members have received from others
/// @param sentBytes bytes that the members have sent to each other
record ResourceUsage(long nanos, long cpuNanos, long allocated, long delivered, double sentBytes) {

    private static final OperatingSystemMXBean SYSTEM =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    static ResourceUsage now(BenchCluster cluster, DeliveryChecker deliveries) {
        return new ResourceUsage(
                System.nanoTime(),
                SYSTEM.getProcessCpuTime()
                        + cluster.processes().stream()
                                .mapToLong(ResourceUsage::cpuNanos)
                                .sum(),
                THREADS.getTotalThreadAllocatedBytes(),
                deliveries.fromOthers(),
                cluster.sentBytes());
    }

    static long cpuNanos(Process process) {
        return cpuNanos(process.toHandle());
    }

    static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /// The CPU time in percent of one core.
    double cpuPercent() {
        return 100.0 * cpuNanos / nanos;
    }

    ResourceUsage since(ResourceUsage before) {
        return new ResourceUsage(
                nanos - before.nanos,
                cpuNanos - before.cpuNanos,
                allocated - before.allocated,
                delivered - before.delivered,
                sentBytes - before.sentBytes);
    }
}
