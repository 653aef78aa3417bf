package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The results of all consumers for one record.
///
/// @param consumers sorted by host and name
@NullMarked
public record Handling(RecordId id, List<ConsumerResult> consumers) {

    /// Whether there is a consumer, and each one has handled the record.
    public boolean isHandled() {
        return !consumers.isEmpty() && unhandled().isEmpty();
    }

    public List<ConsumerResult> unhandled() {
        return consumers.stream()
                .filter(each -> each.state() != ConsumerResult.State.HANDLED)
                .toList();
    }

    /// The number of hosts that have a consumer of the record.
    public int hosts() {
        return countHosts(consumers);
    }

    /// The number of hosts on which each consumer has handled the record.
    public int handledHosts() {
        return hosts() - countHosts(unhandled());
    }

    private static int countHosts(List<ConsumerResult> results) {
        return (int) results.stream().map(ConsumerResult::host).distinct().count();
    }
}
