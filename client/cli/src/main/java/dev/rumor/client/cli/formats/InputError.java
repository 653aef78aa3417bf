package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import org.jspecify.annotations.NullMarked;

/// Reports a problem of an input with its place.
@NullMarked
final class InputError {

    private InputError() {}

    /// @param line counts from 1; 0 if the line is not known
    static RumorException at(int line, String problem) {
        return RumorException.failed(line > 0 ? "line " + line + ": " + problem : problem);
    }
}
