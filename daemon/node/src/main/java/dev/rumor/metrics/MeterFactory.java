package dev.rumor.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;

/// Registers meters whose names begin with `rumor`.
///
/// Units are plural, for example `bytes`. An empty string means that the meter has no unit. Tags are alternating
/// keys and values.
final class MeterFactory {

    private static final String PREFIX = "rumor.";

    private final MeterRegistry registry;

    /// Keeps the counters reachable, because a registry has only weak references to them.
    private final List<LongSupplier> counters = new ArrayList<>();

    MeterFactory(MeterRegistry registry) {
        this.registry = registry;
    }

    EventCounter counter(String name, String description, String... tags) {
        EventCounter counter = new EventCounter();
        counter(name, "", description, counter, tags);
        return counter;
    }

    void counter(String name, String unit, String description, LongSupplier count, String... tags) {
        counters.add(count);
        FunctionCounter.builder(PREFIX + name, count, LongSupplier::getAsLong)
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .register(registry);
    }

    Timer histogram(String name, String description, Duration[] buckets, String... tags) {
        return Timer.builder(PREFIX + name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(buckets)
                .register(registry);
    }

    void gauge(String name, String unit, String description, DoubleSupplier value, String... tags) {
        Gauge.builder(PREFIX + name, value::getAsDouble)
                .description(description)
                .baseUnit(unit.isEmpty() ? null : unit)
                .tags(tags)
                .strongReference(true)
                .register(registry);
    }

    /// A gauge whose tags can change.
    MultiGauge multiGauge(String name, String description) {
        return MultiGauge.builder(PREFIX + name).description(description).register(registry);
    }

    /// The name of a constant in the form of a tag value.
    static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
