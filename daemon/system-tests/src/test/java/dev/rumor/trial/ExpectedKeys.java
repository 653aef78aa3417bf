package dev.rumor.trial;

import dev.rumor.client.Address;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.node.TestTimeout;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// Writes keys, and checks the values and the history that a node returns for them.
///
/// Each key has one writer and a few writes. The first write without an acknowledgement is the last one of its key,
/// because it may or may not have been stored.
final class ExpectedKeys {

    private static final int WRITES_PER_KEY = 4;
    private static final String DELETED = "(deleted)";
    private static final int MAX_ERRORS = 10;

    /// A node applies a record a moment after it has stored it.
    private static final Duration APPLY_LIMIT = Duration.ofMinutes(1);

    /// @param values the oldest first
    private record Writes(List<String> values, int acknowledged) {

        /// The histories that a node may have.
        List<List<String>> outcomes() {
            return List.of(values.subList(0, acknowledged), values);
        }
    }

    private final Map<String, Writes> writes = new ConcurrentHashMap<>();
    private final AtomicInteger keys = new AtomicInteger();

    int acknowledged() {
        return writes.values().stream().mapToInt(Writes::acknowledged).sum();
    }

    // --- writing

    /// Writes a new key several times. Every third key ends with a deletion.
    void writeKey(RumorClient client, Duration pause) {
        int number = keys.getAndIncrement();
        String key = "trial/" + number;
        List<String> values = new ArrayList<>();
        for (int k = 0; k < WRITES_PER_KEY; k++) {
            boolean deletes = k == WRITES_PER_KEY - 1 && number % 3 == 0;
            values.add(deletes ? DELETED : "WRITE " + k + " OF KEY " + number);
            writes.put(key, new Writes(List.copyOf(values), k));
            if (deletes) {
                client.delete(key);
            } else {
                client.set(key, values.getLast().getBytes(StandardCharsets.UTF_8));
            }
            writes.put(key, new Writes(List.copyOf(values), k + 1));
            BroadcastingClient.sleep(pause);
        }
    }

    /// Writes through each of these nodes, and reconnects after their restarts.
    Writers startWriters(List<NodeReader> nodes, Duration pause) {
        return new Writers(nodes, pause);
    }

    final class Writers implements AutoCloseable {

        private final List<Thread> threads;
        private volatile boolean isClosed;

        private Writers(List<NodeReader> nodes, Duration pause) {
            threads = nodes.stream()
                    .map(node -> Thread.ofVirtual().name("keys " + node.name()).start(() -> run(node, pause)))
                    .toList();
        }

        private void run(NodeReader node, Duration pause) {
            while (!isClosed) {
                try (RumorClient client = connect(node)) {
                    while (!isClosed) {
                        writeKey(client, pause);
                    }
                } catch (RumorException disconnected) {
                    BroadcastingClient.sleep(Duration.ofMillis(50));
                }
            }
        }

        @Override
        public void close() {
            isClosed = true;
            try {
                for (Thread each : threads) {
                    each.join();
                }
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static RumorClient connect(NodeReader node) {
        return RumorClient.connect(Address.parse(node.address()), TestTimeout.LIMIT);
    }

    // --- checking

    /// Waits until the node has each acknowledged write, as a value and in its history, and no other write.
    ///
    /// @return the errors that remain
    List<String> awaitComplete(NodeReader node) {
        long end = System.nanoTime() + APPLY_LIMIT.toNanos();
        List<String> errors = check(node, false);
        while (!errors.isEmpty() && System.nanoTime() < end) {
            BroadcastingClient.sleep(Duration.ofMillis(200));
            errors = check(node, false);
        }
        return errors;
    }

    /// Checks the first answers of a node that had all writes before its store was damaged. It may refuse to answer
    /// for a while, and its history may lack writes if it says so.
    List<String> checkAfterDamage(NodeReader node) {
        return check(node, true);
    }

    private List<String> check(NodeReader node, boolean allowsGaps) {
        long end = System.nanoTime() + APPLY_LIMIT.toNanos();
        while (true) {
            try (RumorClient client = connect(node)) {
                List<String> errors = checkValues(client);
                if (errors.isEmpty()) {
                    errors = checkHistory(client, allowsGaps);
                }
                return errors.stream()
                        .limit(MAX_ERRORS)
                        .map(error -> node.name() + ": " + error)
                        .toList();
            } catch (RumorException refused) {
                if (System.nanoTime() > end) {
                    return List.of(node.name() + ": " + refused.getMessage());
                }
                BroadcastingClient.sleep(Duration.ofMillis(50));
            }
        }
    }

    private List<String> checkValues(RumorClient client) {
        Map<String, String> values = new HashMap<>();
        client.forEachKey("", each -> values.put(each.key(), text(each)));
        List<String> errors = new ArrayList<>();
        for (String key : allKeys(values)) {
            String value = values.getOrDefault(key, DELETED);
            if (of(key).outcomes().stream()
                    .noneMatch(each -> value.equals(each.isEmpty() ? DELETED : each.getLast()))) {
                errors.add(key + " is " + value + " after " + of(key));
            }
        }
        return errors;
    }

    private List<String> checkHistory(RumorClient client, boolean allowsGaps) {
        Map<String, List<String>> histories = new HashMap<>();
        HistoryQuery query = HistoryQuery.ofPrefix("").limit(HistoryQuery.MAX_LIMIT);
        boolean admitsGap = false;
        do {
            HistoryPage page = client.readHistory(query);
            for (HistoryEntry each : page.entries()) {
                histories
                        .computeIfAbsent(each.value().key(), key -> new ArrayList<>())
                        .addFirst(text(each.value()));
            }
            admitsGap |= !page.isComplete();
            query = query.page(page.next());
        } while (!query.page().isEmpty());
        List<String> errors = new ArrayList<>();
        for (String key : allKeys(histories)) {
            List<String> history = histories.getOrDefault(key, List.of());
            boolean isPart =
                    of(key).values.stream().filter(history::contains).toList().equals(history);
            if (!of(key).outcomes().contains(history) && !(allowsGaps && admitsGap && isPart)) {
                errors.add(key + " has the history " + history + (admitsGap ? " with" : " without") + " a gap after "
                        + of(key));
            }
        }
        return errors;
    }

    private TreeSet<String> allKeys(Map<String, ?> returned) {
        TreeSet<String> all = new TreeSet<>(writes.keySet());
        all.addAll(returned.keySet());
        return all;
    }

    private Writes of(String key) {
        return writes.getOrDefault(key, new Writes(List.of(), 0));
    }

    private static String text(KeyValue value) {
        return value.isDeleted() ? DELETED : new String(value.value(), StandardCharsets.UTF_8);
    }
}
