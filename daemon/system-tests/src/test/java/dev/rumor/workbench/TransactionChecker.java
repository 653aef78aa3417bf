package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/// Checks that transactions on registers are read committed. Each value must be written only once.
///
/// In addition, it finds registers that are empty or different at the end. Maelstrom does not check this, and
/// accepts a node that does nothing.
final class TransactionChecker {

    /// One operation of a transaction, for example `["w",1,6]`. The key and the value are JSON.
    private record Step(boolean isWrite, String key, String value) {

        static List<Step> of(JsonNode transaction) {
            List<Step> steps = new ArrayList<>();
            for (JsonNode each : transaction) {
                steps.add(new Step(
                        each.path(0).asString().equals("w"),
                        each.path(1).toString(),
                        each.path(2).toString()));
            }
            return steps;
        }

        boolean isEmptyRead() {
            return !isWrite && value.equals("null");
        }

        /// Whether this can be the result of the requested operation.
        boolean answers(Step requested) {
            return equals(requested) || !isWrite && requested.equals(new Step(false, key, "null"));
        }
    }

    /// The transaction that has written a value.
    ///
    /// @param isFinal whether the transaction has not replaced the value itself
    private record Source(int transaction, boolean isFinal) {}

    private final List<Operation> history;
    private final Map<Step, Source> sources = new HashMap<>();

    /// For each transaction, the later ones that have read its values.
    private final Map<Integer, Set<Integer>> readers = new HashMap<>();

    private final Map<String, List<String>> errors = new LinkedHashMap<>();

    private TransactionChecker(List<Operation> history) {
        this.history = history;
    }

    /// Returns the wrong operations by problem.
    static Map<String, List<String>> check(List<Operation> history) {
        TransactionChecker checker = new TransactionChecker(history);
        for (int k = 0; k < history.size(); k++) {
            checker.addWrites(k);
        }
        for (int k = 0; k < history.size(); k++) {
            if (history.get(k).isOk()) {
                checker.checkResult(k);
            }
        }
        checker.checkCycles();
        checker.checkFinalReads();
        return checker.errors;
    }

    private void addWrites(int transaction) {
        Set<String> keys = new HashSet<>();
        for (Step each : Step.of(history.get(transaction).request().value()).reversed()) {
            if (each.isWrite) {
                sources.put(each, new Source(transaction, keys.add(each.key)));
            }
        }
    }

    private void checkResult(int transaction) {
        List<Step> requested = Step.of(history.get(transaction).request().value());
        List<Step> results = Step.of(history.get(transaction).result());
        Map<String, String> known = new HashMap<>();
        for (int k = 0; k < requested.size(); k++) {
            if (results.size() != requested.size() || !results.get(k).answers(requested.get(k))) {
                report("replies with other operations", transaction);
                return;
            }
            Step step = results.get(k);
            String before = known.put(step.key, step.value);
            if (!step.isWrite && before == null) {
                checkFirstRead(transaction, step);
            } else if (!step.isWrite && !before.equals(step.value)) {
                report("reads that contradict an earlier operation of their transaction", transaction);
            }
        }
    }

    /// Checks a read of a value that another transaction has written.
    private void checkFirstRead(int transaction, Step read) {
        if (read.isEmptyRead()) {
            return;
        }
        Source source = sources.get(new Step(true, read.key, read.value));
        if (source == null) {
            report("reads of values that were never written", transaction);
        } else if (history.get(source.transaction).outcome() == Outcome.FAILED) {
            report("reads of values of failed transactions", transaction);
        } else if (!source.isFinal) {
            report("reads of intermediate values", transaction);
        } else {
            readers.computeIfAbsent(source.transaction, any -> new HashSet<>()).add(transaction);
        }
    }

    /// Removes all transactions that have read only from removed ones. The remaining ones depend on themselves.
    private void checkCycles() {
        Map<Integer, Integer> dependencies = new HashMap<>();
        readers.values().stream()
                .flatMap(Collection::stream)
                .forEach(reader -> dependencies.merge(reader, 1, Integer::sum));
        Deque<Integer> independent = new ArrayDeque<>(readers.keySet());
        independent.removeIf(dependencies::containsKey);
        while (!independent.isEmpty()) {
            for (int reader : readers.getOrDefault(independent.poll(), Set.of())) {
                if (dependencies.merge(reader, -1, Integer::sum) == 0) {
                    dependencies.remove(reader);
                    independent.add(reader);
                }
            }
        }
        dependencies.keySet().forEach(each -> report("transactions that have read from their own readers", each));
    }

    private void checkFinalReads() {
        Set<String> written = new HashSet<>();
        Set<String> finalReads = new HashSet<>();
        for (int k = 0; k < history.size(); k++) {
            Operation transaction = history.get(k);
            if (transaction.isOk() && !transaction.isFinalRead()) {
                Step.of(transaction.request().value()).stream()
                        .filter(Step::isWrite)
                        .forEach(each -> written.add(each.key));
            } else if (transaction.isOk()) {
                if (Step.of(transaction.result()).stream()
                        .anyMatch(each -> each.isEmptyRead() && written.contains(each.key))) {
                    report("final reads without acknowledged values", k);
                }
                if (finalReads.add(transaction.result().toString()) && finalReads.size() > 1) {
                    report("final reads that differ from the first one", k);
                }
            }
        }
    }

    private void report(String problem, int transaction) {
        errors.computeIfAbsent(problem, any -> new ArrayList<>())
                .add(history.get(transaction).result().toString());
    }
}
