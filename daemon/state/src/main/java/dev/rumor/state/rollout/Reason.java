package dev.rumor.state.rollout;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import org.jspecify.annotations.NullMarked;

/// Why a rollout or one of its members has its state.
///
/// @param summary can name members, gates and keys, but quotes no value
/// @param output that of a failed gate, or empty. It can quote any key that the program of the gate reads
@NullMarked
public record Reason(String summary, String output) {

    public static final Reason NONE = of("");

    private static final String SEPARATOR = ": ";

    public static Reason of(String summary) {
        return new Reason(summary, "");
    }

    /// Contains the output, so only clients that may get all keys can see it, and no log.
    public String text() {
        return output.isEmpty() ? summary : summary + SEPARATOR + output;
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    Reason ofMember(String name) {
        return new Reason(name + SEPARATOR + summary, output);
    }

    Reason shortened(int maxCharacters) {
        StringBuilder text = new StringBuilder();
        text().codePoints().limit(maxCharacters).forEach(text::appendCodePoint);
        return split(text.toString(), Math.min(summary.length(), text.length()));
    }

    /// An entry has the [#text] first, and this division among its last fields.
    void encodeDivision(Encoder encoder) {
        encoder.number(summary.length());
    }

    static Reason decodeDivision(String text, Decoder decoder) throws InvalidStateException {
        return split(text, (int) decoder.number("length of a summary", text.length()));
    }

    static Reason split(String text, int summaryLength) {
        int outputStart = Math.min(text.length(), summaryLength + SEPARATOR.length());
        return new Reason(text.substring(0, summaryLength), text.substring(outputStart));
    }
}
