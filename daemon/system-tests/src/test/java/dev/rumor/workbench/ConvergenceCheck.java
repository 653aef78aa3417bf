package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/// Reads the nodes every 100 ms after a fault has ended, until they have recovered. These reads are not operations of
/// the run.
final class ConvergenceCheck {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final Scheduler scheduler;
    private final WorkbenchSettings settings;
    private final Set<String> acknowledged = new HashSet<>();
    private final List<WorkbenchClient> clients = new ArrayList<>();

    ConvergenceCheck(
            Scheduler scheduler,
            WorkbenchSettings settings,
            List<Operation> history,
            Supplier<WorkbenchClient> newClient) {
        this.scheduler = scheduler;
        this.settings = settings;
        List<Operation> writes =
                history.stream().filter(each -> !each.request().isRead()).toList();
        if (settings.workload.isSet()) {
            writes.stream()
                    .filter(Operation::isOk)
                    .forEach(write -> acknowledged.add(write.request().value().toString()));
        } else if (settings.workload.isCounter() && writes.stream().allMatch(Operation::isOk)) {
            acknowledged.add(String.valueOf(writes.stream()
                    .mapToLong(write -> write.request().value().asLong())
                    .sum()));
        }
        for (int k = 0; k < settings.nodes; k++) {
            clients.add(newClient.get());
        }
    }

    /// @param callback receives the start time of the first reads that returned the same values
    void start(LongConsumer callback) {
        long startedAt = scheduler.now();
        List<Set<String>> answers = new ArrayList<>();
        for (int k = 0; k < clients.size(); k++) {
            read(k, answer -> {
                answers.add(answer);
                if (answers.size() == clients.size()) {
                    if (areEqual(answers)) {
                        callback.accept(startedAt);
                    } else {
                        scheduler.after(PERIOD, () -> start(callback));
                    }
                }
            });
        }
    }

    /// Calls back when each node has returned all values that were acknowledged before this check. Unlike [#start],
    /// this works while clients write.
    void awaitAcknowledged(Runnable callback) {
        Set<Integer> complete = new HashSet<>();
        for (int k = 0; k < clients.size(); k++) {
            awaitAcknowledged(k, complete, callback);
        }
    }

    private void awaitAcknowledged(int node, Set<Integer> complete, Runnable callback) {
        read(node, answer -> {
            if (!answer.containsAll(acknowledged)) {
                scheduler.after(PERIOD, () -> awaitAcknowledged(node, complete, callback));
            } else if (complete.add(node) && complete.size() == clients.size()) {
                callback.run();
            }
        });
    }

    private void read(int node, Consumer<Set<String>> callback) {
        TestWorkload.Request read = settings.workload.read();
        clients.get(node).request("n" + node, read.body(), settings.replyTimeout(), reply -> {
            callback.accept(
                    reply.map(body -> values(body.path(read.replyField()))).orElse(Set.of("no answer")));
        });
    }

    private boolean areEqual(List<Set<String>> answers) {
        return answers.stream().distinct().count() == 1 && answers.getFirst().containsAll(acknowledged);
    }

    private static Set<String> values(JsonNode answer) {
        Set<String> values = new HashSet<>();
        if (answer.isArray()) {
            answer.forEach(value -> values.add(value.toString()));
        } else {
            values.add(answer.toString());
        }
        return values;
    }
}
