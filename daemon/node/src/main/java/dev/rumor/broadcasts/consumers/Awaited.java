package dev.rumor.broadcasts.consumers;

import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.questions.ConsumerCodec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The record or the change of keys for which a [HandlingWait] waits.
public interface Awaited<T> {

    interface Inquiry {
        /// @param holdMillis how long a member may delay its answer until its results are settled
        byte[] encode(Set<String> hosts, int holdMillis);
    }

    Question.Topic topic();

    boolean concerns(T entry);

    /// Prepares the question for these consumers. The future completes on the event loop.
    CompletableFuture<Inquiry> prepare(List<T> entries);

    Optional<ConsumerCodec.Results> decode(byte[] answer);

    /// The time until the next question.
    long pauseMillis(long elapsedMillis, int holdMillis, int openHosts);

    /// Whether the clocks say that the consumer is older than the record.
    default boolean follows(Known<T> consumer) {
        return true;
    }

    /// Whether the wait is a part of a web request. It then ends when only absent members could still answer.
    default boolean isPurge() {
        return false;
    }

    /// The function returns the reason for which the success of one of these programs does not count.
    default Function<T, Optional<String>> objections(List<T> all) {
        return _ -> Optional.empty();
    }

    /// Whether the client may see more than the state.
    default boolean showsDetails(T entry) {
        return true;
    }
}
