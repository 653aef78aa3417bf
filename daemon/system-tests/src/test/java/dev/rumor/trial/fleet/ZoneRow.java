package dev.rumor.trial.fleet;

import dev.rumor.client.Wait;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.jspecify.annotations.NullMarked;

/// The traffic between two zones, while a member of the smaller one writes.
@NullMarked
final class ZoneRow {

    private static final int WRITES = 10;
    private static final int LARGE_BYTES = 500_000;

    /// The metric lacks the headers of TLS, TCP and IP, and the acknowledgements of TCP.
    private static final double LEAST_METRIC_SHARE = 0.85;

    private static final String SENT_BYTES = "rumor_cross_zone_bytes_total{direction=\"out\"}";
    private static final Wait ALL = Wait.all(Timing.LIMIT);

    private ZoneRow() {}

    static Outcome measure(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        List<Daemon> near = cluster.daemons().subList(0, Layout.FIRST_ZONE);
        try (Writes writes = new Writes(near.getLast(), List.of())) {
            writes.nanosUntilConfirmed(ALL);
            return largeValues(cluster, near, writes).and(smallValues(near, writes));
        }
    }

    /// Counts whole IP packets in both directions.
    private static Outcome largeValues(Cluster cluster, List<Daemon> near, Writes writes)
            throws IOException, InterruptedException {
        byte[] value = new byte[LARGE_BYTES];
        new SplittableRandom().nextBytes(value);
        cluster.network.count(near, cluster.except(near));
        double before = sum(cluster.daemons(), SENT_BYTES);
        for (int k = 0; k < WRITES; k++) {
            writes.nanosUntilConfirmed(ALL, value);
        }
        double metric = sum(cluster.daemons(), SENT_BYTES) - before;
        double packets = cluster.network.countedBytes();
        double ratio = packets / WRITES / LARGE_BYTES;
        String text = String.format(
                Locale.ROOT,
                "500 kB: %.2f times its bytes, of which the metric has %.0f %%",
                ratio,
                100 * metric / packets);
        boolean isMetricRight = metric <= packets && metric >= LEAST_METRIC_SHARE * packets;
        return new Outcome(text, isMetricRight, List.of(ratio));
    }

    /// Heartbeats would hide the bytes of a small record. Each copy that the writer's zone does not need has crossed.
    private static Outcome smallValues(List<Daemon> near, Writes writes) throws IOException, InterruptedException {
        double before = sum(near, "rumor_records_sent_total");
        for (int k = 0; k < WRITES; k++) {
            writes.nanosUntilConfirmed(ALL);
        }
        double crossings = (sum(near, "rumor_records_sent_total") - before) / WRITES - (near.size() - 1);
        return Outcome.correct(String.format(Locale.ROOT, "1 byte: %.1f crossings", crossings), crossings);
    }

    private static double sum(List<Daemon> daemons, String series) throws IOException {
        double sum = 0;
        for (Daemon each : daemons) {
            sum += each.metric(series);
        }
        return sum;
    }
}
