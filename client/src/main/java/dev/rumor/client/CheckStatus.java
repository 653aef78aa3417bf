package dev.rumor.client;

import dev.rumor.client.wire.Labels;
import org.jspecify.annotations.NullMarked;

/// The result of a health check, from the best to the worst.
@NullMarked
public enum CheckStatus implements Labelled {
    PASSING,
    WARNING,
    CRITICAL;

    /// @throws IllegalArgumentException if the text is not a [#label]
    public static CheckStatus parse(String label) {
        return Labels.find(values(), label)
                .orElseThrow(() ->
                        new IllegalArgumentException("the status of a check must be passing, warning or critical"));
    }

    public CheckStatus worst(CheckStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
