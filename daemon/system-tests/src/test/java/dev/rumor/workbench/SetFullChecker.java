package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/// An implementation of Jepsen's checker `set-full`. It measures how long reads still miss a value after the
/// value is known.
///
/// A value is *known* from its acknowledgement, or from the first read that returned it. It is *stable* if the
/// latest read that returned it started after the latest read that missed it. It is *lost* if it was known, and
/// a read that started later and all reads after that one missed it. Otherwise it was *never read*.
///
/// @param latenciesMillis of the stable values, in ascending order
/// @param duplicates how often a read returned a value twice; Jepsen does not detect this
/// @param unexpected values that were read but never written
public record SetFullChecker(
        List<Long> latenciesMillis,
        List<String> lost,
        List<String> neverRead,
        int duplicates,
        List<String> unexpected) {

    private record Read(long invokedNanos, long completedNanos, BitSet values) {}

    static SetFullChecker of(List<Operation> history) {
        return new Calculation(history).calculate();
    }

    /// @param p 0.5 for the median, 1 for the maximum
    long quantileMillis(double p) {
        int size = latenciesMillis.size();
        return size == 0 ? 0 : latenciesMillis.get(Math.min(size - 1, (int) (size * p)));
    }

    private static final class Calculation {
        private final List<Operation> writes;
        private final Map<String, Integer> indexes = new LinkedHashMap<>();
        private final List<Read> reads = new ArrayList<>();
        private final List<String> unexpected = new ArrayList<>();
        private int duplicates;

        Calculation(List<Operation> history) {
            writes = history.stream().filter(each -> !each.request().isRead()).toList();
            writes.forEach(write -> indexes.put(write.request().value().toString(), indexes.size()));
            history.stream()
                    .filter(Operation::isOkRead)
                    .forEach(read ->
                            reads.add(new Read(read.invokedNanos(), read.completedNanos(), values(read.result()))));
            reads.sort(Comparator.comparingLong(Read::invokedNanos).reversed());
        }

        private BitSet values(JsonNode answer) {
            BitSet values = new BitSet();
            for (JsonNode value : answer) {
                Integer index = indexes.get(value.toString());
                if (index == null) {
                    unexpected.add(value.toString());
                } else if (values.get(index)) {
                    duplicates++;
                } else {
                    values.set(index);
                }
            }
            return values;
        }

        SetFullChecker calculate() {
            List<Long> latencies = new ArrayList<>();
            List<String> lost = new ArrayList<>();
            List<String> neverRead = new ArrayList<>();
            for (Operation write : writes) {
                String value = write.request().value().toString();
                int index = indexes.get(value);
                long knownAt = knownAt(write, index);
                Optional<Read> latestWith = latestRead(index, true);
                Optional<Read> latestWithout = latestRead(index, false);
                if (isAfter(latestWith, latestWithout)) {
                    long stable =
                            latestWithout.map(read -> read.invokedNanos() + 1).orElse(0L);
                    latencies.add(Math.max(0, stable - knownAt) / 1_000_000);
                } else if (latestWithout.isPresent() && latestWithout.get().invokedNanos() > knownAt) {
                    lost.add(value);
                } else {
                    neverRead.add(value);
                }
            }
            latencies.sort(null);
            return new SetFullChecker(latencies, lost, neverRead, duplicates, List.copyOf(unexpected));
        }

        /// Returns [Long#MAX_VALUE] if the value was never known.
        private long knownAt(Operation write, int index) {
            long acknowledged = write.isOk() ? write.completedNanos() : Long.MAX_VALUE;
            long read = reads.stream()
                    .filter(each -> each.values().get(index))
                    .mapToLong(Read::completedNanos)
                    .min()
                    .orElse(Long.MAX_VALUE);
            return Math.min(acknowledged, read);
        }

        /// The latest read that returned the value, or that missed it.
        private Optional<Read> latestRead(int index, boolean returned) {
            return reads.stream()
                    .filter(each -> each.values().get(index) == returned)
                    .findFirst();
        }

        private static boolean isAfter(Optional<Read> latestWith, Optional<Read> latestWithout) {
            return latestWith.isPresent()
                    && (latestWithout.isEmpty()
                            || latestWith.get().invokedNanos()
                                    > latestWithout.get().invokedNanos());
        }
    }
}
