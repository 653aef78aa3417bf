package dev.rumor.trial.fleet;

import java.util.List;
import java.util.stream.Stream;

/// A cell of the table.
///
/// @param isCorrect false after a wrong answer or a failed measurement
/// @param figures the times or costs that the [Target] limits
record Outcome(String text, boolean isCorrect, List<Double> figures) {

    static Outcome correct(String text, Double... figures) {
        return new Outcome(text, true, List.of(figures));
    }

    static Outcome wrong(String text) {
        return new Outcome(text, false, List.of());
    }

    Outcome labelled(String label) {
        return new Outcome(label + ": " + text, isCorrect, figures);
    }

    Outcome and(Outcome other) {
        return new Outcome(
                text + "; " + other.text,
                isCorrect && other.isCorrect,
                Stream.concat(figures.stream(), other.figures.stream()).toList());
    }

    /// Mentions the other outcome only if it is wrong.
    Outcome unless(Outcome other) {
        return other.isCorrect ? this : and(other);
    }
}
