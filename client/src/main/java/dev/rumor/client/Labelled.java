package dev.rumor.client;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// An enum whose constants also occur in JSON, in the output of commands and in the client protocol.
@NullMarked
public interface Labelled {

    String name();

    /// The name in lower case, for example `not_ready`.
    default String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
