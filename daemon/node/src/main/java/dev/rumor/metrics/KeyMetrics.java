package dev.rumor.metrics;

import dev.rumor.client.Health.Keys;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// Gauges for the keys and their limits. Their value is NaN until the first update.
@NullMarked
final class KeyMetrics {

    private final MeterFactory meters;
    private volatile Optional<Keys> keys = Optional.empty();

    /// The keys of a duplicate have a problem that is not their size.
    private volatile boolean isDuplicate;

    KeyMetrics(MeterFactory meters) {
        this.meters = meters;
        add(
                "keys",
                "",
                "Keys on this node, including internal entries such as checks, without deleted ones.",
                Keys::count);
        add("keys.limit", "", "Maximum number of keys (--max-keys).", Keys::maxCount);
        add("keys.size", "bytes", "Size of all keys and values, including recently deleted keys.", Keys::bytes);
        add("keys.size.limit", "bytes", "Maximum size of all keys and values (--max-keys-bytes).", Keys::maxBytes);
        add("keys.memory", "bytes", "Heap that the keys occupy.", Keys::memory);
        add("keys.memory.limit", "bytes", "Capacity that limits the writes of this node.", Keys::capacity);
        add(
                "keys.too.small",
                "",
                "1 while this node cannot hold the keys of its cluster.",
                each -> each.problem().isEmpty() || isDuplicate ? 0 : 1);
    }

    private void add(String name, String unit, String description, ToLongFunction<Keys> value) {
        meters.gauge(
                name,
                unit,
                description,
                () -> keys.map(each -> (double) value.applyAsLong(each)).orElse(Double.NaN));
    }

    void identityRefused() {
        isDuplicate = true;
    }

    void update(Optional<Keys> current) {
        keys = current;
    }
}
