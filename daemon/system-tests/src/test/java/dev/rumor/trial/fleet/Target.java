package dev.rumor.trial.fleet;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/// The condition of a row. Each target also requires a correct outcome.
///
/// @param reference selects the cell with which the figures are compared, if any
/// @param maxRatio of the first figure to that of the reference
/// @param limits the maximum of each figure
record Target(String text, Optional<UnaryOperator<Table.Cell>> reference, double maxRatio, List<Double> limits) {

    static final Target NO_LOSS = of("no loss");

    /// For the ratios of two medians, and the seconds of the slowest write.
    static final Target NORMAL_LATENCY = of("twice the latency before, never 1 s", 2.0, 2.0, 1.0);

    static Target of(String text, Double... limits) {
        return new Target(text, Optional.empty(), Double.POSITIVE_INFINITY, List.of(limits));
    }

    static Target relative(String text, double ratio, UnaryOperator<Table.Cell> reference, Double... limits) {
        return new Target(text, Optional.of(reference), ratio, List.of(limits));
    }

    /// A missing figure is not within the limits.
    boolean allows(List<Double> figures) {
        return figures.size() >= limits.size()
                && IntStream.range(0, limits.size()).allMatch(k -> figures.get(k) <= limits.get(k));
    }
}
