package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The result of a run.
///
/// @param errors the reasons why the run is invalid; empty if it is valid
/// @param operations all operations of the clients, including the final reads
/// @param serverMessages messages between nodes, including lost ones
/// @param dropped messages that were dropped by partitions or loss
/// @param set empty if the workload is not broadcast or g-set
/// @param initDuration the time until every node had answered `init`
/// @param recoveryTime the time after the last heal until all nodes returned the same values, including all
///     acknowledged ones; empty if it was not measured or the nodes did not recover in time
/// @param hubRecoveryTime the time after a slow hub had its CPU again until each node had returned all values that
///     were acknowledged before; empty if it was not measured or the nodes did not recover in time
/// @param aroundPartitions see [Nemesis#spreadAroundPartitions]
/// @param residentBytes of the largest node
public record RunResult(
        WorkbenchSettings settings,
        long seed,
        List<String> errors,
        List<TestWorkload.Operation> operations,
        long writes,
        long serverMessages,
        long dropped,
        SetFullChecker set,
        Duration initDuration,
        Optional<Duration> recoveryTime,
        Optional<Duration> hubRecoveryTime,
        Share aroundPartitions,
        long residentBytes) {

    public record Share(long part, long whole) {
        @Override
        public String toString() {
            return whole == 0 ? "-" : Math.round(100.0 * part / whole) + " %";
        }
    }

    public boolean isValid() {
        return errors.isEmpty();
    }

    /// The equivalent of Maelstrom's `:servers :msgs-per-op`.
    public double messagesPerOperation() {
        return serverMessages / (double) Math.max(1, operations.size());
    }

    public double messagesPerWrite() {
        return serverMessages / (double) Math.max(1, writes);
    }

    public double availability() {
        return count(Outcome.OK) / (double) Math.max(1, operations.size());
    }

    /// Operations without a reply count with their timeout.
    public Duration longestReply() {
        return Duration.ofNanos(operations.stream()
                .mapToLong(each -> each.completedNanos() - each.invokedNanos())
                .max()
                .orElse(0));
    }

    /// The equivalent of Maelstrom's `:stable-latencies`.
    /// @param p a quantile: 0.5 is the median and 1 the maximum
    public long latencyMillis(double p) {
        return set.quantileMillis(p);
    }

    public boolean hasRecoveryTime() {
        return !settings.partitionKinds().isEmpty() && settings.workload.hasReads();
    }

    public boolean hasLatencies() {
        return settings.workload.isSet();
    }

    public int lost() {
        return set.lost().size();
    }

    public int duplicates() {
        return set.duplicates();
    }

    private long count(Outcome outcome) {
        return operations.stream().filter(each -> each.outcome() == outcome).count();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        appendLine(text, "%s; seed %d", settings, seed);
        appendLine(text, "%s", isValid() ? "valid" : "INVALID: " + String.join("\n  ", errors));
        appendLine(
                text,
                "operations %d: %d ok, %d failed, %d unknown; availability %.5f; longest reply %d ms",
                operations.size(),
                count(Outcome.OK),
                count(Outcome.FAILED),
                count(Outcome.UNKNOWN),
                availability(),
                longestReply().toMillis());
        appendLine(
                text,
                "messages between nodes %d (%d dropped): %.3f per operation, %.2f per write",
                serverMessages,
                dropped,
                messagesPerOperation(),
                messagesPerWrite());
        if (hasLatencies()) {
            appendLine(
                    text,
                    "stable latencies, ms: 0 %d, 0.5 %d, 0.95 %d, 0.99 %d, 1 %d; lost %d, never read %d, duplicates %d",
                    latencyMillis(0),
                    latencyMillis(0.5),
                    latencyMillis(0.95),
                    latencyMillis(0.99),
                    latencyMillis(1),
                    lost(),
                    set.neverRead().size(),
                    duplicates());
        }
        if (hasRecoveryTime()) {
            appendLine(
                    text,
                    "all nodes equal %s after the last partition; values that spread around partitions: %s",
                    recoveryTime.map(time -> time.toMillis() + " ms").orElse("NOT within 10 s"),
                    aroundPartitions);
        }
        if (settings.slowHubSeconds > 0) {
            appendLine(
                    text,
                    "all reads complete %s after the hub had its CPU again",
                    hubRecoveryTime.map(time -> time.toMillis() + " ms").orElse("NEVER"));
        }
        appendLine(
                text, "init took %d ms; at most %.1f MiB resident", initDuration.toMillis(), residentBytes / 1048576.0);
        return text.toString();
    }

    private static void appendLine(StringBuilder text, String format, Object... values) {
        text.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
