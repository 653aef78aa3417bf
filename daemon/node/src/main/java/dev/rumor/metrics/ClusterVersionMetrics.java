package dev.rumor.metrics;

import dev.rumor.protocol.Status;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Gauges for the cluster version, and for the members that hold it back.
@NullMarked
final class ClusterVersionMetrics {

    /// Every node reports these members, so the number of time series would grow with the square of the cluster.
    private static final int MAX_NAMED = 10;

    private final MultiGauge version;
    private final MultiGauge blockers;

    ClusterVersionMetrics(MeterFactory meters) {
        version = meters.multiGauge("cluster.version", "1 for the release whose features the cluster can use.");
        blockers = meters.multiGauge(
                "cluster.version.blocker",
                "1 for each of the first " + MAX_NAMED + " members that keep the cluster version from rising.");
    }

    void update(Status status) {
        version.register(rows("version", List.of(status.clusterVersion().toString())));
        blockers.register(rows("member", status.heldBackBy()));
    }

    private static List<Row<?>> rows(String label, List<String> values) {
        return values.stream()
                .limit(MAX_NAMED)
                .<Row<?>>map(value -> Row.of(Tags.of(label, value), 1))
                .toList();
    }
}
