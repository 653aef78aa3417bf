package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.wire.frame.MalformedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.NullMarked;

/// Combines the results of the topics of a batch. Each topic has a wait of its own, because consumers begin, change
/// and end by topic.
@NullMarked
public final class BatchResults {

    /// Each topic needs a question to the members.
    public static final int MAX_TOPICS = 64;

    /// The topics can have different processes, so the largest number counts.
    private static final Comparator<ConsumerResult> WORST_FIRST =
            Comparator.comparingInt(BatchResults::rank).thenComparingInt(each -> -each.processes());

    private BatchResults() {}

    /// Returns the worst result of each consumer. They are all handled only if this is true for each topic.
    public static List<ConsumerResult> combine(SortedMap<String, List<ConsumerResult>> byTopic) {
        List<ConsumerResult> all = new ArrayList<>();
        byTopic.values().forEach(all::addAll);
        if (byTopic.size() == 1 || all.isEmpty()) {
            return all;
        }
        byTopic.forEach((topic, results) -> {
            if (results.isEmpty()) {
                String text = "unknown: the topic " + MalformedException.quote(topic) + " has no consumer";
                all.add(ConsumerResults.result("", "", State.UNKNOWN, text));
            }
        });
        Map<ConsumerResult, ConsumerResult> worst = new TreeMap<>(Comparator.comparing(ConsumerResult::host)
                .thenComparing(each -> each.host().isEmpty() ? each.description() : each.name()));
        all.forEach(each -> worst.merge(each, each, BinaryOperator.minBy(WORST_FIRST)));
        return List.copyOf(worst.values());
    }

    private static int rank(ConsumerResult result) {
        return result.state() == State.HANDLED ? 2 : result.state().isFinal() ? 0 : 1;
    }
}
