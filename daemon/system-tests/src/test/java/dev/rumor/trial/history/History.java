package dev.rumor.trial.history;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects the operations of all threads, and counts them for the summary.
final class History {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private final Instant start = Instant.now();
    private final long startNanos = System.nanoTime();
    private final List<Operation> operations = new ArrayList<>();
    private final Map<String, Map<String, Long>> counts = new TreeMap<>();

    /// A monotonic time that can be compared with the logs of the daemons.
    Instant now() {
        return start.plusNanos(System.nanoTime() - startNanos);
    }

    synchronized void add(Operation operation) {
        operations.add(operation);
    }

    void step(String description) {
        add(new Operation.Step(now(), description));
    }

    /// The operations of the current round, ordered by their start.
    synchronized List<Operation> round() {
        return operations.stream()
                .sorted(Comparator.comparing(Operation::start))
                .toList();
    }

    /// Returns the operations of the current round, and starts the next one.
    synchronized List<Operation> endRound() {
        List<Operation> taken = round();
        operations.clear();
        return taken;
    }

    synchronized void count(String group, String name) {
        counts.computeIfAbsent(group, any -> new TreeMap<>()).merge(name, 1L, Long::sum);
    }

    synchronized Map<String, Long> counts(String group) {
        return new TreeMap<>(counts.getOrDefault(group, Map.of()));
    }

    /// One line for each group of counts.
    synchronized List<String> summary() {
        List<String> lines = new ArrayList<>();
        counts.forEach((group, names) -> {
            List<String> parts = new ArrayList<>();
            names.forEach((name, count) -> parts.add("%,d %s".formatted(count, name)));
            lines.add("%-22s %s".formatted(group + ":", String.join(", ", parts)));
        });
        return lines;
    }

    static String line(Operation operation) {
        return format(operation.start()) + " " + operation.text();
    }

    static String format(Instant time) {
        return TIME.format(time);
    }
}
