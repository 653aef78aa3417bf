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
        return line > 0 ? at("line " + line, problem) : RumorException.failed(problem);
    }

    /// The message of a library that parses this format.
    static RumorException ofParser(int line, String format, @Nullable String problem) {
        return line > 0 ? at(line, "invalid " + format + ": " + problem) : at("invalid " + format, problem);
    }

    /// A parser can quote its input before the key is known, as for the password `*abc`, which is an alias in YAML.
    private static RumorException at(String place, @Nullable String problem) {
        return RumorException.failed(place + ": " + problem)
                .quoting(HiddenValues.UNKNOWN_KEY, "cannot parse the input: " + place + ": " + HiddenValues.DETAILS);
    }
}
