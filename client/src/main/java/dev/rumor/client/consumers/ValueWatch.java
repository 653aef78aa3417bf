package dev.rumor.client.consumers;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Outcome;
import dev.rumor.client.RumorException;
import dev.rumor.client.WatchedValues;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Collects the changes of a watch with a name, and shows them together when the application has accepted them.
@NullMarked
public final class ValueWatch extends ReopeningThread<ValueWatch.KeySource> implements WatchedValues {

    /// The keys from a daemon or from an embedded node, beginning with all values.
    public interface KeySource {

        /// Waits for the next event; empty after the end.
        Optional<KeyEvent> next();

        /// @param refusal empty if the application has accepted the values at this cursor
        void acknowledge(String cursor, String refusal);

        boolean isConnected();

        void close();
    }

    private final String prefix;
    private final Function<Consumer<String>, KeySource> opener;
    private final Consumer<Map<String, KeyValue>> onChange;
    private final CountDownLatch accepted = new CountDownLatch(1);
    private volatile Map<String, KeyValue> shown = Map.of();
    private volatile String refusal = "";

    /// Whether the present source has sent all values.
    private volatile boolean isComplete;

    private ValueWatch(
            String prefix,
            String name,
            Function<Consumer<String>, KeySource> opener,
            Consumer<Map<String, KeyValue>> onChange) {
        super("the watch " + ConsumerOptions.checkName(name, "a watch"));
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.opener = opener;
        this.onChange = Objects.requireNonNull(onChange, "onChange");
    }

    /// Waits for values that the application accepts, because a rollout withdraws refused ones within moments.
    ///
    /// @param opener gets the log
    public static WatchedValues start(
            String prefix,
            String name,
            Function<Consumer<String>, KeySource> opener,
            Consumer<Map<String, KeyValue>> onChange,
            Duration timeout) {
        ValueWatch watch = new ValueWatch(prefix, name, opener, onChange);
        watch.start();
        try {
            if (watch.accepted.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                return watch;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            watch.close();
            throw RumorException.failed("interrupted while waiting for the values");
        }
        watch.close();
        throw watch.refusal.isEmpty()
                ? RumorException.of(
                        ErrorCode.NOT_READY,
                        "the watch " + name + " has not got its values within " + Quantity.format(timeout))
                : RumorException.of(
                        ErrorCode.INVALID, "the watch " + name + " has refused the current values: " + watch.refusal);
    }

    @Override
    KeySource open() {
        isComplete = false;
        return opener.apply(this::log);
    }

    @Override
    void read(KeySource source, boolean isFirst) {
        Map<String, KeyValue> received = new TreeMap<>();
        boolean hasChanged = true;
        for (Optional<KeyEvent> next = source.next(); next.isPresent(); next = source.next()) {
            if (next.get() instanceof KeyEvent.Changed changed) {
                KeyValue value = changed.value();
                received.compute(
                        value.key().substring(prefix.length()), (name, old) -> value.isDeleted() ? null : value);
                hasChanged = true;
            } else if (next.get() instanceof KeyEvent.Reset) {
                received.clear();
                hasChanged = true;
            } else if (next.get() instanceof KeyEvent.Live live) {
                refusal = hasChanged ? offer(received) : refusal;
                hasChanged = false;
                source.acknowledge(live.cursor(), refusal);
                isComplete = true;
                if (refusal.isEmpty()) {
                    accepted.countDown();
                }
            }
        }
    }

    /// Returns the refusal, or an empty string.
    private String offer(Map<String, KeyValue> received) {
        if (accepted.getCount() == 0 && received.equals(shown)) {
            return "";
        }
        Map<String, KeyValue> values = Collections.unmodifiableMap(new TreeMap<>(received));
        Optional<String> failure = call(() -> onChange.accept(values));
        shown = failure.isEmpty() ? values : shown;
        return failure.map(reason ->
                        Outcome.failed(reason.isEmpty() ? "refused" : reason).text())
                .orElse("");
    }

    @Override
    void close(KeySource source) {
        source.close();
    }

    @Override
    public Map<String, KeyValue> values() {
        return shown;
    }

    @Override
    public boolean isConnected() {
        return source().filter(KeySource::isConnected).isPresent() && isComplete;
    }
}
