package dev.rumor.client.consumers;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RunningConsumer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Passes the events of a consumer to the application, and acknowledges each one after its call.
@NullMarked
public final class CallbackConsumer extends ReopeningThread<CallbackConsumer.RecordSource> implements RunningConsumer {

    /// The records from a daemon or from an embedded node.
    public interface RecordSource extends RecordConsumer, Source {}

    private static final int MAX_PAUSE_SECONDS = 60;

    private final boolean isTemporary;
    private final Consumer<ReceivedRecord> onRecord;
    private final Runnable onGap;
    private volatile boolean hasGap;

    /// Follows the next failure of a durable consumer.
    private int pauseSeconds = 1;

    private CallbackConsumer(
            ConsumerOptions options,
            Function<Consumer<String>, RecordSource> opener,
            Runnable endProcess,
            Consumer<ReceivedRecord> onRecord,
            Runnable onGap) {
        super("the consumer " + options.name(), opener, endProcess);
        this.isTemporary = options.isTemporary();
        this.onRecord = Objects.requireNonNull(onRecord, "onRecord");
        this.onGap = Objects.requireNonNull(onGap, "onGap");
    }

    /// @param opener gets the log
    /// @param endProcess runs when the application can no longer see a lease
    public static RunningConsumer start(
            ConsumerOptions options,
            Function<Consumer<String>, RecordSource> opener,
            Runnable endProcess,
            Consumer<ReceivedRecord> onRecord,
            Runnable onGap) {
        CallbackConsumer consumer = new CallbackConsumer(options, opener, endProcess, onRecord, onGap);
        consumer.start();
        consumer.awaitLease();
        return consumer;
    }

    /// The daemon can have forgotten an earlier source, and does not know that this one continues it.
    @Override
    void read(RecordSource consumer, boolean isFirst) {
        try {
            if (!isFirst && !passGap(consumer, reason -> {})) {
                return;
            }
            while (consumer.hasNext() && !isClosed()) {
                ReadEvent event = consumer.next();
                if (event instanceof ReadEvent.Received received && isTemporary) {
                    passOnce(consumer, received);
                } else if (event instanceof ReadEvent.Received received) {
                    passUntilHandled(consumer, received);
                } else if (passGap(consumer, reason -> consumer.acknowledge(event, Outcome.retrying(reason)))) {
                    consumer.acknowledge(event);
                }
            }
        } finally {
            hasGap = true;
        }
    }

    /// After a failure, the application can still have the data that the record has outdated.
    private void passOnce(RecordConsumer consumer, ReadEvent.Received event) {
        Optional<String> failure = call(() -> onRecord.accept(event.record()));
        hasGap = failure.isPresent();
        consumer.acknowledge(event, failure.map(Outcome::failed).orElse(Outcome.HANDLED));
        if (failure.isPresent()) {
            passGap(consumer, reason -> {});
        }
    }

    /// Also returns when the connection is lost, because the next one delivers the record again.
    private void passUntilHandled(RecordConsumer consumer, ReadEvent.Received event) {
        Runnable attempt = () -> onRecord.accept(event.record());
        for (Optional<String> failure = call(attempt); failure.isPresent(); failure = call(attempt)) {
            consumer.acknowledge(event, Outcome.retrying(failure.get()));
            int seconds = pauseSeconds;
            pauseSeconds = Math.min(2 * seconds, MAX_PAUSE_SECONDS);
            for (int k = 0; k < seconds; k++) {
                if (!pause() || !consumer.isConnected()) {
                    return;
                }
            }
        }
        pauseSeconds = 1;
        consumer.acknowledge(event);
    }

    /// No later record may count as handled while the application has outdated data. Returns false after [#close].
    private boolean passGap(RecordConsumer consumer, Consumer<String> failures) {
        hasGap = true;
        for (Optional<String> failure = call(onGap); failure.isPresent(); failure = call(onGap)) {
            failures.accept(failure.get());
            if (!pause()) {
                return false;
            }
            consumer.isConnected(); // throws after a takeover or a removal
        }
        hasGap = false;
        return true;
    }

    @Override
    public boolean isConnected() {
        return hasLease() && !hasGap;
    }
}
