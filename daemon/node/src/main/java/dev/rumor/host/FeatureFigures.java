package dev.rumor.host;

import dev.rumor.api.Catalog;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/// What the features of a [RunningNode] contribute to its metrics. Any thread can call the functions. A result is empty
/// or NaN while it is unknown, as before the node is ready.
///
/// @param keyWrites the number of keys that were set or deleted through this node
@NullMarked
public record FeatureFigures(
        Supplier<Optional<Catalog>> catalog,
        LongSupplier keyWrites,
        Supplier<Optional<RolloutCounts>> rollouts,
        Supplier<ConsumerCounts> consumers,
        ToLongFunction<FailedWaits.Kind> failedWaits,
        LongSupplier refusedLeases,
        DoubleSupplier failingWatchers,
        DoubleSupplier invalidFiles,
        DoubleSupplier deletionsRemembered) {

    /// The figures before the start of the node.
    public static final FeatureFigures NONE = new FeatureFigures(
            Optional::empty,
            () -> 0,
            Optional::empty,
            () -> ConsumerCounts.NONE,
            _ -> 0,
            () -> 0,
            () -> Double.NaN,
            () -> Double.NaN,
            () -> Double.NaN);
}
