package dev.rumor.client.consumers;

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

    /// A consumer that learns only after its start whether it has missed records.
    public interface Settling {
        boolean isSettled();
    }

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
        try {
            if (!isFirst && !passGap(reason -> {})) {
                return;
            }
            while (consumer.hasNext()) {
                ReadEvent event = consumer.next();
                if (event instanceof ReadEvent.Received received) {
                    Optional<String> failure = call(() -> onRecord.accept(received.record()));
                    consumer.acknowledge(event, failure.map(Outcome::failed).orElse(Outcome.HANDLED));
                } else if (passGap(reason -> consumer.acknowledge(event, Outcome.retrying(reason)))) {
                    consumer.acknowledge(event);
                }
            }
        } finally {
            hasGap = true;
        }
    }

    /// No later record may count as handled while the application has outdated data. Returns false after [#close].
    private boolean passGap(Consumer<String> failures) {
        hasGap = true;
        for (Optional<String> failure = call(onGap); failure.isPresent(); failure = call(onGap)) {
            failures.accept(failure.get());
            if (!pause()) {
                return false;
            }
        }
        hasGap = false;
        return true;
    }

    @Override
    void close(RecordConsumer consumer) {
        consumer.close();
    }

    @Override
    public boolean isConnected() {
        try {
            return source().filter(RecordConsumer::isConnected)
                            .filter(each -> !(each instanceof Settling remote) || remote.isSettled())
                            .isPresent()
                    && !hasGap
                    && !isOutOfContact;
        } catch (RumorException takenOver) {
            return false;
        }
    }
}
