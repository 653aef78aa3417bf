package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/// The traffic and the CPU time of a cluster that nobody uses. The target applies to the mean, because the members of
/// a rack cannot be measured apart. The cell also shows the highest figures of the daemons.
final class IdleRow {

    /// After the last join, the members still exchange receipts and close connections.
    private static final Duration SETTLE = Duration.ofSeconds(15);

    private IdleRow() {}

    static Outcome measure(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        cluster.daemons().forEach(each -> each.setPolling(false));
        try {
            Thread.sleep(SETTLE);
            long start = System.nanoTime();
            List<Cost> before = costs(cluster);
            Thread.sleep(Duration.ofSeconds(effort.seconds()));
            double seconds = Timing.secondsSince(start);
            List<Cost> after = costs(cluster);
            List<Cost> used = IntStream.range(0, after.size())
                    .mapToObj(k -> after.get(k).minus(before.get(k)))
                    .toList();
            return outcome(used, Host.membersOf(cluster.hosts()).size(), seconds)
                    .unless(cluster.lossesSince(start, cluster.hosts()));
        } finally {
            cluster.daemons().forEach(each -> each.setPolling(true));
        }
    }

    /// The daemons come first.
    private static List<Cost> costs(Cluster cluster) throws IOException {
        List<Cost> costs = new ArrayList<>();
        for (Host host : cluster.hosts()) {
            costs.add(Cost.of(List.of(host)));
        }
        return costs;
    }

    private static Outcome outcome(List<Cost> used, int members, double seconds) {
        double traffic = used.stream().mapToDouble(Cost::kilobytes).sum() / members / seconds;
        double cpu = 100 * used.stream().mapToDouble(Cost::cpuSeconds).sum() / members / seconds;
        String text = String.format(
                Locale.ROOT,
                "%.2f kB/s, %.2f %%; daemons up to %.2f kB/s, %.2f %%",
                traffic,
                cpu,
                highestOfDaemons(used, Cost::kilobytes) / seconds,
                100 * highestOfDaemons(used, Cost::cpuSeconds) / seconds);
        return Outcome.correct(text, traffic, cpu);
    }

    private static double highestOfDaemons(List<Cost> used, ToDoubleFunction<Cost> figure) {
        return used.stream().limit(Cluster.DAEMONS).mapToDouble(figure).max().orElseThrow();
    }
}
