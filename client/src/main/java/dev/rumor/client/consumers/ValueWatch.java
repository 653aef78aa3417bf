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
import java.util.List;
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
    public interface KeySource extends Source {

        /// Waits for the next event; empty after the end.
        Optional<KeyEvent> next();

        /// @param refusal empty if the application has accepted the values at this cursor
        /// @param refusedKeys see [JobReport.Flags#refused]
        void acknowledge(String cursor, String refusal, List<String> refusedKeys);
    }

    /// Accepts values, except for the keys that it returns with their reasons. It refuses all values if it throws.
    interface Listener {
        Map<String, String> accept(Map<String, KeyValue> values);
    }

    private static final Duration START_TIME = Duration.ofSeconds(5);

    private final String prefix;
    private final Listener onChange;
    private final CountDownLatch accepted = new CountDownLatch(1);
    private volatile Map<String, KeyValue> shown = Map.of();
    private volatile String refusal = "";
    private Map<String, String> invalidKeys = Map.of();

    private ValueWatch(
            String prefix,
            String name,
            Function<Consumer<String>, KeySource> opener,
            Runnable endProcess,
            Listener onChange) {
        super("the watch " + ConsumerOptions.checkName(name, "a watch"), opener, endProcess);
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.onChange = onChange;
    }

    /// Waits for values that the application accepts, because a rollout withdraws refused ones within moments.
    ///
    /// @param opener gets the log
    /// @param endProcess runs when the application can no longer see a lease
    public static WatchedValues start(
            String prefix,
            String name,
            Function<Consumer<String>, KeySource> opener,
            Runnable endProcess,
            Consumer<Map<String, KeyValue>> onChange,
            Duration timeout) {
        Objects.requireNonNull(onChange, "onChange");
        ValueWatch watch = new ValueWatch(prefix, name, opener, endProcess, values -> {
            onChange.accept(values);
            return Map.of();
        });
        watch.start();
        try {
            if (watch.accepted.await(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                watch.awaitLease();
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

    /// Returns when the listener has the values, when the first attempt has failed, or after five seconds.
    static ValueWatch startAnyway(
            String prefix,
            String name,
            Function<Consumer<String>, KeySource> opener,
            Runnable endProcess,
            Listener onChange) {
        ValueWatch watch = new ValueWatch(prefix, name, opener, endProcess, onChange);
        watch.startInBackground(watch.accepted::countDown);
        try {
            if (watch.accepted.await(START_TIME.toMillis(), TimeUnit.MILLISECONDS)) {
                watch.awaitLease();
            } else {
                watch.log("no values within " + Quantity.format(START_TIME) + "; using the defaults meanwhile");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return watch;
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
                source.acknowledge(
                        live.cursor(), refusal.isEmpty() ? reasons() : refusal, List.copyOf(invalidKeys.keySet()));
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
        Optional<String> failure = call(() -> noteInvalid(onChange.accept(values)));
        shown = failure.isEmpty() ? values : shown;
        return failure.map(reason ->
                        Outcome.failed(reason.isEmpty() ? "refused" : reason).text())
                .orElse("");
    }

    private void noteInvalid(Map<String, String> keys) {
        keys.forEach((key, reason) -> {
            if (!invalidKeys.containsKey(key)) {
                log(reason + "; keeping its earlier value");
            }
        });
        invalidKeys = keys;
    }

    private String reasons() {
        return Outcome.failed(String.join("; ", invalidKeys.values())).text();
    }

    @Override
    public Map<String, KeyValue> values() {
        return shown;
    }

    @Override
    public boolean isConnected() {
        return hasLease();
    }
}
