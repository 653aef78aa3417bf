package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/// Steps that the tests of consumers share.
final class TestConsumers {

    static final Duration MINUTE = Duration.ofMinutes(1);

    private TestConsumers() {}

    static RecordId send(Rumor node, String topic, String text) {
        return node.broadcast(topic, text.getBytes(UTF_8)).join();
    }

    static String text(ReadEvent event) {
        return event instanceof ReadEvent.Received received
                ? received.record().text().orElseThrow()
                : "gap";
    }

    /// Acknowledges the next event, and returns its text.
    static String handle(RecordConsumer consumer, Outcome outcome) {
        ReadEvent event = consumer.next();
        consumer.acknowledge(event, outcome);
        assertThat(consumer.flush()).isTrue();
        return text(event);
    }

    static String handle(RecordConsumer consumer) {
        return handle(consumer, Outcome.HANDLED);
    }

    static void awaitKnown(Rumor node, int consumers) {
        await().until(() -> node.consumers("*").join().size() == consumers);
    }

    /// The only consumer of this node.
    static ConsumerStatus status(Rumor node) {
        List<ConsumerStatus> all = node.consumers("").join();
        assertThat(all).hasSize(1);
        return all.getFirst();
    }

    static List<ConsumerResult.State> states(Rumor node, RecordId id) {
        return node.handling(id).join().consumers().stream()
                .map(ConsumerResult::state)
                .toList();
    }

    static void assertFails(ThrowingCallable request, ErrorCode code, String words) {
        assertThatThrownBy(request).satisfies(thrown -> {
            Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            assertThat(cause).isInstanceOf(RumorException.class).hasMessageContaining(words);
            assertThat(((RumorException) cause).code()).isEqualTo(code);
        });
    }
}
