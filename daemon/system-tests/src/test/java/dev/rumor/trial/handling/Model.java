package dev.rumor.trial.handling;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordId;
import dev.rumor.trial.handling.History.Answer;
import dev.rumor.trial.handling.History.Consumer;
import dev.rumor.trial.handling.History.Delivery;
import dev.rumor.trial.handling.History.Sent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Checks a history. It uses no class of the node, and no statement of a daemon about its own state.
final class Model {

    private final History history;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Integer> counts = new TreeMap<>();

    /// No handler may be running, and each consumer must have had the time to acknowledge all records.
    Model(History history) {
        this.history = history;
        violations.addAll(history.errors);
        history.consumers.forEach(this::checkConsumer);
        history.answers.forEach(this::checkAnswer);
    }

    List<String> violations() {
        return violations;
    }

    /// How often each situation has occurred. It has no entry for those that have not.
    Map<String, Integer> counts() {
        return counts;
    }

    private void count(String situation) {
        counts.merge(situation, 1, Integer::sum);
    }

    private void require(boolean condition, String format, Object... values) {
        if (!condition) {
            violations.add(format.formatted(values));
        }
    }

    // --- deliveries

    private void checkConsumer(Consumer consumer) {
        List<Sent> due = history.sent.values().stream()
                .filter(each -> each.id != null && each.requested > consumer.confirmed && consumer.matches(each.topic))
                .toList();
        List<Delivery> all = consumer.deliveries.stream()
                .sorted(Comparator.comparingLong(each -> each.time))
                .toList();
        Map<String, List<Delivery>> byOrigin = new HashMap<>();
        Map<String, Long> old = oldRecords(consumer);
        for (Delivery delivery : all) {
            List<Delivery> earlier = byOrigin.computeIfAbsent(delivery.first.origin(), _ -> new ArrayList<>());
            count(delivery.isGap() ? "gaps" : "records");
            checkOrder(consumer, delivery, earlier, due);
            checkRepeat(consumer, delivery, earlier);
            if (!delivery.isGap()) {
                checkRecord(consumer, delivery, old.getOrDefault(delivery.first.origin(), 0L));
            }
            earlier.add(delivery);
        }
        if (consumer.removalRequested == History.NEVER) {
            due.forEach(each ->
                    require(isAcknowledged(all, each.id, History.NEVER), "lost: %s has never got %s", consumer, each));
        }
    }

    private static boolean isAcknowledged(List<Delivery> deliveries, RecordId id, long before) {
        return deliveries.stream().anyMatch(each -> each.acknowledged < before && each.covers(id));
    }

    private static boolean isDamaged(Consumer consumer, long after, long before) {
        return consumer.damages.stream().anyMatch(time -> after < time && time < before);
    }

    /// A connection can leave out only those records that a handler has acknowledged.
    private void checkOrder(Consumer consumer, Delivery delivery, List<Delivery> earlier, List<Sent> due) {
        long previous = earlier.stream()
                .filter(each -> each.connection == delivery.connection)
                .mapToLong(each -> each.last)
                .max()
                .orElse(0);
        long number = delivery.first.number();
        require(previous < number, "order: %s has got %s after a later record", consumer, delivery);
        for (Sent each : due) {
            RecordId id = each.id;
            if (previous < id.number() && id.number() < number && id.origin().equals(delivery.first.origin())) {
                require(
                        isAcknowledged(earlier, id, delivery.time),
                        "skipped: %s has got %s without acknowledging %s",
                        consumer,
                        delivery,
                        each);
            }
        }
    }

    private void checkRepeat(Consumer consumer, Delivery delivery, List<Delivery> earlier) {
        boolean isRepeat = earlier.stream().anyMatch(each -> each.covers(delivery.first));
        if (isRepeat) {
            count(isDamaged(consumer, 0, delivery.time) ? "repeats after damage" : "repeats");
        }
        for (Delivery each : earlier) {
            if (each.last >= delivery.first.number() && !isDamaged(consumer, each.time, delivery.time)) {
                // An older connection can still return the records in its buffer.
                require(
                        each.flushed > delivery.connection,
                        "repeated: %s has got %s after it has flushed %s",
                        consumer,
                        delivery,
                        each);
                require(
                        isRepeat || delivery.isGap() || isDamaged(consumer, each.connection, delivery.time),
                        "order: %s has first got %s after %s",
                        consumer,
                        delivery,
                        each);
            }
        }
    }

    private void checkRecord(Consumer consumer, Delivery delivery, long oldUpTo) {
        Sent sent = history.sent.get(delivery.label());
        require(
                sent != null
                        && sent.topic.equals(delivery.record.topic())
                        && (sent.id == null || sent.id.equals(delivery.first)),
                "changed: %s has got %s, but the test has sent %s",
                consumer,
                delivery,
                sent);
        require(consumer.matches(delivery.record.topic()), "other topic: %s has got %s", consumer, delivery);
        require(
                delivery.first.number() > oldUpTo || isDamaged(consumer, 0, delivery.time),
                "too old: %s has got %s, which its host had before",
                consumer,
                delivery);
    }

    /// For each origin, the last record that is known to precede the consumer. For a new host, this includes the
    /// records that all other hosts had.
    private Map<String, Long> oldRecords(Consumer consumer) {
        Map<String, Long> old = new HashMap<>();
        history.sent.values().stream()
                .filter(each -> each.confirmed < consumer.requested)
                .filter(each -> each.isEverywhere || each.host.equals(consumer.host))
                .forEach(each -> old.merge(each.id.origin(), each.id.number(), Math::max));
        history.consumers.stream()
                .filter(each -> each.host.equals(consumer.host))
                .flatMap(each -> each.deliveries.stream())
                .filter(each -> each.time < consumer.requested && !each.isGap())
                .forEach(each -> old.merge(each.first.origin(), each.last, Math::max));
        return old;
    }

    // --- results

    private void checkAnswer(Answer answer) {
        List<ConsumerResult> results = answer.handling().consumers();
        results.forEach(result -> checkResult(answer, result));
        boolean isHandled =
                !results.isEmpty() && results.stream().allMatch(each -> each.state() == ConsumerResult.State.HANDLED);
        require(answer.handling().isHandled() == isHandled, "isHandled is wrong for %s", answer.handling());
        if (answer.isWait()) {
            count(isHandled ? "handled waits" : "unhandled waits");
        }
        for (String path : answer.listed()) {
            // After a removal, the sender can have listed an entry that it was about to delete.
            boolean isDue = history.consumers.stream()
                    .filter(each -> each.path().equals(path) && each.requested < answer.time())
                    .allMatch(each -> each.matches(answer.sent().topic) && each.removalRequested > answer.time());
            require(
                    !isDue || results.stream().anyMatch(each -> path(each).equals(path)),
                    "left out: the result of %s lacks %s: %s",
                    answer.sent(),
                    path,
                    results);
        }
    }

    static String path(ConsumerResult result) {
        return result.host() + "/" + result.name();
    }

    private void checkResult(Answer answer, ConsumerResult result) {
        if (result.host().isEmpty()) {
            // The sender says that it may lack consumers. Such a result can only make a wait fail.
            require(
                    result.name().isEmpty() && result.state() == ConsumerResult.State.UNKNOWN,
                    "no host: %s for %s",
                    result,
                    answer.sent());
            return;
        }
        count("results " + result.state().label());
        result.reply().ifPresent(_ -> count("replies"));
        Predicate<Consumer> explains = switch (result.state()) {
            case HANDLED -> hasReported(answer, result, each -> isOutcome(each, Outcome.Kind.HANDLED, result));
            case FAILED ->
                hasReported(answer, result, each -> isOutcome(each, Outcome.Kind.FAILED, result))
                        .or(wasRemovedWhileRetrying(answer, result));
            case SKIPPED -> hasReported(answer, result, each -> isOutcome(each, Outcome.Kind.SKIPPED, result));
            case LOST -> hasReported(answer, result, Delivery::isGap);
            case REMOVED -> consumer -> consumer.removalRequested < answer.time();
            default -> _ -> true;
        };
        require(
                history.consumers.stream()
                        .filter(each -> each.path().equals(path(result)) && each.matches(answer.sent().topic))
                        .anyMatch(explains),
                "false '%s': %s for %s at %d",
                result.state().label(),
                result,
                answer.sent(),
                answer.time());
    }

    private static Predicate<Consumer> hasReported(
            Answer answer, ConsumerResult result, Predicate<Delivery> isExpected) {
        // Only a wait ignores the failures of a removed consumer.
        return consumer -> (consumer.removalConfirmed > answer.requested()
                        || !answer.isWait() && result.state() != ConsumerResult.State.HANDLED)
                && consumer.deliveries.stream()
                        .filter(each -> each.acknowledged < answer.time())
                        .filter(each -> each.covers(answer.handling().id()))
                        .anyMatch(isExpected);
    }

    /// [Handler] gives these reasons for an attempt that it will repeat.
    private static Predicate<Consumer> wasRemovedWhileRetrying(Answer answer, ConsumerResult result) {
        return consumer -> !answer.isWait()
                && consumer.removalRequested < answer.time()
                && result.description().matches("failed: (busy|exit code 2)")
                && consumer.deliveries.stream()
                        .anyMatch(each -> each.covers(answer.handling().id()));
    }

    private static boolean isOutcome(Delivery delivery, Outcome.Kind kind, ConsumerResult result) {
        return !delivery.isGap()
                && delivery.outcome.kind() == kind
                && result.reply().map(delivery.outcome.text()::equals).orElse(true);
    }
}
