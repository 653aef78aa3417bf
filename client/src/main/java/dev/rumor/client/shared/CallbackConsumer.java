package dev.rumor.client.shared;

import dev.rumor.client.Outcome;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorException;
import dev.rumor.client.RunningConsumer;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Passes the events of a consumer to the application, and acknowledges each one after its call.
@NullMarked
public final class CallbackConsumer extends ReopeningThread<RecordConsumer> implements RunningConsumer {

    private final Function<Consumer<String>, RecordConsumer> opener;
    private final Consumer<ReceivedRecord> onRecord;
    private final Runnable onGap;
    private volatile boolean hasGap;
    private volatile boolean isOutOfContact;

    private CallbackConsumer(
            String name,
            Function<Consumer<String>, RecordConsumer> opener,
            Consumer<ReceivedRecord> onRecord,
            Runnable onGap) {
        super("the consumer " + name);
        this.opener = opener;
        this.onRecord = Objects.requireNonNull(onRecord, "onRecord");
        this.onGap = Objects.requireNonNull(onGap, "onGap");
    }

    /// @param opener gets the log
    public static RunningConsumer start(
            String name,
            Function<Consumer<String>, RecordConsumer> opener,
            Consumer<ReceivedRecord> onRecord,
            Runnable onGap) {
        CallbackConsumer consumer = new CallbackConsumer(name, opener, onRecord, onGap);
        consumer.start();
        return consumer;
    }

    @Override
    RecordConsumer open() {
        RecordConsumer consumer = opener.apply(this::log);
        isOutOfContact = false;
        consumer.onContactChange(time -> isOutOfContact = time.isPresent());
        return consumer;
    }

    /// The daemon can have forgotten an earlier source, and does not know that this one continues it.
    @Override
    void read(RecordConsumer consumer, boolean isFirst) {
        if (!isFirst && passGap().isPresent()) {
            throw RumorException.failed("the function for gaps has failed");
        }
        try {
            while (consumer.hasNext()) {
                ReadEvent event = consumer.next();
                Optional<String> failure = event instanceof ReadEvent.Received received
                        ? call(() -> onRecord.accept(received.record()))
                        : passGap();
                consumer.acknowledge(event, failure.map(Outcome::failed).orElse(Outcome.HANDLED));
            }
        } finally {
            hasGap = true;
        }
    }

    private Optional<String> passGap() {
        hasGap = true;
        Optional<String> failure = call(onGap);
        hasGap = failure.isPresent();
        return failure;
    }

    @Override
    void close(RecordConsumer consumer) {
        consumer.close();
    }

    @Override
    public boolean isConnected() {
        try {
            return source().filter(RecordConsumer::isConnected).isPresent() && !hasGap && !isOutOfContact;
        } catch (RumorException takenOver) {
            return false;
        }
    }
}
