package dev.rumor.workbench;

import dev.rumor.workbench.TestWorkload.Operation;
import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/// Checks the history of a run. It finds all errors that Maelstrom finds, and some that Maelstrom misses: values
/// that were returned twice or never written, and nodes that return different values at the end.
final class HistoryChecker {

    private static final int MAX_LISTED = 5;

    private final WorkbenchSettings settings;
    private final List<Operation> history;
    private final List<String> errors = new ArrayList<>();

    private HistoryChecker(WorkbenchSettings settings, List<Operation> history) {
        this.settings = settings;
        this.history = history;
    }

    /// @param set the analysis of the same history; ignored if the workload is not a set
    static List<String> check(WorkbenchSettings settings, List<Operation> history, SetFullChecker set) {
        HistoryChecker checker = new HistoryChecker(settings, history);
        checker.checkEachTypeSucceeded();
        checker.checkAvailability();
        switch (settings.workload) {
            case ECHO -> checker.checkEchoes();
            case UNIQUE_IDS -> checker.checkIds();
            case BROADCAST, G_SET -> checker.checkSet(set);
            case G_COUNTER, PN_COUNTER -> checker.checkCounters();
            case KAFKA -> checker.checkLogs();
            case TXN_RW_REGISTER -> TransactionChecker.check(history).forEach(checker::report);
        }
        return checker.errors;
    }

    private void checkEachTypeSucceeded() {
        Set<String> types =
                history.stream().map(each -> each.request().type()).collect(Collectors.toCollection(TreeSet::new));
        Set<String> succeeded = history.stream()
                .filter(Operation::isOk)
                .map(each -> each.request().type())
                .collect(Collectors.toSet());
        types.removeAll(succeeded);
        types.forEach(type -> errors.add("no " + type + " succeeded"));
    }

    private void checkAvailability() {
        double share = history.stream().filter(Operation::isOk).count() / (double) Math.max(1, history.size());
        if (share < settings.availability) {
            errors.add("only " + share + " of the operations succeeded, not " + settings.availability);
        }
    }

    private void checkEchoes() {
        List<String> unexpected = history.stream()
                .filter(each ->
                        each.isOk() && !each.result().equals(each.request().value()))
                .map(each -> each.result().toString())
                .toList();
        report("wrong echoes", unexpected);
    }

    private void checkIds() {
        Set<String> distinct = new HashSet<>();
        List<String> duplicates = history.stream()
                .filter(Operation::isOk)
                .map(each -> each.result().toString())
                .filter(id -> !distinct.add(id))
                .toList();
        report("duplicate ids", duplicates);
    }

    private void checkSet(SetFullChecker set) {
        report("lost", set.lost());
        report("read but never written", set.unexpected());
        if (set.duplicates() > 0) {
            errors.add(set.duplicates() + " values were returned twice by the same read");
        }
        if (finalSets().distinct().count() > 1) {
            errors.add("the final reads of the nodes differ");
        }
        if (set.latenciesMillis().isEmpty()) {
            errors.add("no value became stable");
        }
    }

    private Stream<Set<JsonNode>> finalSets() {
        return history.stream()
                .filter(each -> each.isFinalRead() && each.isOk())
                .map(read -> {
                    Set<JsonNode> values = new HashSet<>();
                    read.result().forEach(values::add);
                    return values;
                });
    }

    private void checkCounters() {
        Set<Long> expected = possibleSums();
        List<String> unexpected = history.stream()
                .filter(each -> each.isFinalRead() && each.isOk())
                .map(Operation::result)
                .filter(value -> !value.isIntegralNumber() || !expected.contains(value.asLong()))
                .map(JsonNode::toString)
                .toList();
        report(
                "wrong final reads; expected one of "
                        + expected.stream().limit(MAX_LISTED).toList(),
                unexpected);
    }

    /// The possible values of the counter: the sum of all acknowledged deltas, plus any of the deltas with an
    /// unknown outcome.
    private Set<Long> possibleSums() {
        Set<Long> possibleSums = new TreeSet<>(
                Set.of(deltas(Outcome.OK).stream().mapToLong(Long::longValue).sum()));
        for (long unknown : deltas(Outcome.UNKNOWN)) {
            Set<Long> more = new TreeSet<>(possibleSums);
            possibleSums.forEach(sum -> more.add(sum + unknown));
            possibleSums = more;
        }
        return possibleSums;
    }

    private List<Long> deltas(Outcome outcome) {
        return history.stream()
                .filter(each -> !each.request().isRead() && each.outcome() == outcome)
                .map(each -> each.request().value().asLong())
                .toList();
    }

    /// The final polls must return the same logs, with all messages at their offsets. The earlier polls must
    /// return the beginning of each log.
    private void checkLogs() {
        List<JsonNode> finalPolls = history.stream()
                .filter(each -> each.isFinalRead() && each.isOk())
                .map(Operation::result)
                .distinct()
                .toList();
        if (finalPolls.size() != 1) {
            errors.add("the final polls of the nodes differ");
            return;
        }
        JsonNode logs = finalPolls.getFirst();
        List<String> lost = history.stream()
                .filter(each -> each.isOk() && !each.isOkRead() && !isStored(each, logs))
                .map(each -> each.request().value().toString())
                .toList();
        report("lost", lost);
        List<String> different = history.stream()
                .filter(Operation::isOkRead)
                .flatMap(each -> each.result().properties().stream())
                .filter(log -> !isBeginning(log.getValue(), logs.path(log.getKey())))
                .map(Map.Entry::toString)
                .toList();
        report("logs that differ from the final polls", different);
    }

    private static boolean isStored(Operation send, JsonNode logs) {
        JsonNode value = send.request().value();
        JsonNode message =
                logs.path(value.path("key").asString()).path(send.result().asInt(0));
        return message.toString().equals("[" + send.result() + "," + value.path("msg") + "]");
    }

    private static boolean isBeginning(JsonNode polled, JsonNode log) {
        String text = polled.toString();
        return log.toString().startsWith(text.substring(0, text.length() - 1));
    }

    private void report(String problem, List<String> values) {
        if (!values.isEmpty()) {
            String listed = values.stream().limit(MAX_LISTED).collect(Collectors.joining(", "));
            errors.add(values.size() + " " + problem + ": " + listed + (values.size() > MAX_LISTED ? ", …" : ""));
        }
    }
}
