package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The results of all consumers for one record.
@NullMarked
public final class Handling extends WrappedResult<Contents.OfHandling> {

    Handling(Contents.OfHandling content) {
        super(content);
    }

    public RecordId id() {
        return content.id();
    }

    /// Sorted by host and name.
    public List<ConsumerResult> consumers() {
        return content.consumers();
    }

    /// Whether there is a consumer, and each one has handled the record.
    public boolean isHandled() {
        return areHandled(content.consumers());
    }

    /// Returns this result if it [#isHandled].
    ///
    /// @throws RumorException that names the other hosts. The record is stored, so do not send it again
    public Handling orThrow() {
        if (isHandled()) {
            return this;
        }
        List<String> reasons = unhandled().stream()
                .map(each -> (each.host().isEmpty() ? "" : each.host() + " " + each.name() + " ") + each.description())
                .distinct()
                .toList();
        throw RumorException.waitNotReached(content.id() + " is stored, but "
                + (content.consumers().isEmpty()
                        ? "no program uses it"
                        : "handled on only " + handledHosts() + " of " + hosts() + " hosts: "
                                + String.join("; ", reasons)));
    }

    /// Like [#isHandled], for the results of [RumorClient#awaitJobs].
    public static boolean areHandled(List<ConsumerResult> results) {
        return !results.isEmpty() && unhandled(results).isEmpty();
    }

    public List<ConsumerResult> unhandled() {
        return unhandled(content.consumers());
    }

    public static List<ConsumerResult> unhandled(List<ConsumerResult> results) {
        return results.stream()
                .filter(each -> each.state() != ConsumerResult.State.HANDLED)
                .toList();
    }

    /// The number of hosts that have a consumer of the record.
    public int hosts() {
        return hosts(content.consumers());
    }

    public static int hosts(List<ConsumerResult> results) {
        return (int) results.stream()
                .map(ConsumerResult::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .count();
    }

    /// The number of consumers and jobs that have handled the record. Each process of a temporary one counts.
    public static int handledProcesses(List<ConsumerResult> results) {
        return results.stream().mapToInt(ConsumerResult::processes).sum();
    }

    /// The number of hosts on which each consumer has handled the record.
    public int handledHosts() {
        return handledHosts(content.consumers());
    }

    public static int handledHosts(List<ConsumerResult> results) {
        return hosts(results) - hosts(unhandled(results));
    }
}
