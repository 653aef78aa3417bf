package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.HiddenValues;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reports a problem of an input with its place.
@NullMarked
final class InputError {

    private InputError() {}

    /// @param line counts from 1; 0 if the line is not known
    static RumorException at(int line, String problem) {
        return RumorException.failed(place(line) + problem);
    }

    /// The message of a library that parses this format.
    static RumorException ofParser(int line, String format, @Nullable String problem) {
        String start = "invalid " + format + ": ";
        return quoting(line, start + problem, start + HiddenValues.DETAILS);
    }

    /// A parser can quote its input before the key is known, as for the password `*abc`, which is an alias in YAML.
    static RumorException quoting(int line, String problem, String withoutInput) {
        return at(line, problem).quoting(HiddenValues.UNKNOWN_KEY, place(line) + withoutInput);
    }

    private static String place(int line) {
        return line > 0 ? "line " + line + ": " : "";
    }
}
