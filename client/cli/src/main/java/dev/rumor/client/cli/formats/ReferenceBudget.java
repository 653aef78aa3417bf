package dev.rumor.client.cli.formats;

import dev.rumor.client.text.Quantity;
import org.jspecify.annotations.NullMarked;

/// References to references multiply, so a few lines could fill the memory.
@NullMarked
final class ReferenceBudget {

    private static final long MAX_CHARACTERS = 64 << 20;

    private long characters;

    /// Counts the value of a reference, and returns it.
    String spend(String value, int line) {
        characters += value.length();
        if (characters > MAX_CHARACTERS) {
            throw InputError.at(line, "the references expand to more than " + Quantity.bytes(MAX_CHARACTERS));
        }
        return value;
    }
}
