package dev.rumor.doctor;

import static dev.rumor.client.Finding.Severity.WARNING;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.text.Quantity;
import dev.rumor.state.cluster.ClusterClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Compares each clock with the median, as [ClusterClock] does. The result does not depend on the node that measures.
final class ClockComparison {

    private record Reading(long offset, long error) {

        /// A late answer is no evidence of a wrong clock.
        boolean differsFrom(Reading other) {
            return Math.abs(offset - other.offset) - error - other.error >= ClusterClock.WARN_MILLIS;
        }
    }

    private final Map<String, Reading> readings = new TreeMap<>();

    /// @param offsetMillis how far the clock of the member is ahead of the clock of this node
    /// @param errorMillis the largest possible error in either direction
    void add(String member, long offsetMillis, long errorMillis) {
        readings.merge(
                member, new Reading(offsetMillis, errorMillis), (old, next) -> old.error <= next.error ? old : next);
    }

    List<Finding> findings() {
        List<Reading> sorted = readings.values().stream()
                .sorted(Comparator.comparingLong(Reading::offset))
                .toList();
        List<Finding> findings = new ArrayList<>();
        readings.forEach((member, reading) -> {
            Reading lower = sorted.get((sorted.size() - 1) / 2);
            Reading upper = sorted.get(sorted.size() / 2);
            Reading median = reading.differsFrom(lower) ? lower : upper;
            if (reading.differsFrom(median)) {
                long millis = reading.offset - median.offset;
                String others = lower.differsFrom(upper)
                        ? "the other half of the members, and no majority shows which time is right"
                        : "the cluster";
                findings.add(DiagnosisResults.finding(
                        WARNING,
                        "clock",
                        member,
                        "its clock is " + Quantity.number(Math.round(Math.abs(millis) / 1e3))
                                + (millis > 0 ? " s ahead of " : " s behind ") + others,
                        "synchronise the clock of this host with NTP, or an older write can win a conflict"));
            }
        });
        return findings;
    }
}
