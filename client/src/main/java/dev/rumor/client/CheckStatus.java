package dev.rumor.client;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// The result of a health check, from the best to the worst.
@NullMarked
public enum CheckStatus {
    PASSING,
    WARNING,
    CRITICAL;

    /// The name in JSON and in commands, for example `passing`.
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// @throws IllegalArgumentException if the text is not a [#label]
    public static CheckStatus parse(String label) {
        for (CheckStatus status : values()) {
            if (status.label().equals(label)) {
                return status;
            }
        }
        throw new IllegalArgumentException("the status of a check must be passing, warning or critical");
    }

    public CheckStatus worst(CheckStatus other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
