package dev.rumor.client.cli.formats;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Names the characters of web pages and word processors that look like a space, like a quote, or like nothing.
@NullMarked
public final class PastedText {

    private static final Pattern LOOK_ALIKE = Pattern.compile("[\\p{Z}\\p{Cf}\\u2018-\\u201F&&[^ ]]");

    private PastedText() {}

    /// Describes the first such character and its correction.
    public static Optional<String> problem(String text) {
        return LOOK_ALIKE
                .matcher(text)
                .results()
                .findFirst()
                .map(each -> describe(each.group().codePointAt(0)));
    }

    private static String describe(int character) {
        String name = Character.getName(character).toLowerCase(Locale.ROOT);
        String correction = Character.getType(character) == Character.FORMAT
                ? "is invisible; delete it"
                : "must be a plain " + (Character.isSpaceChar(character) ? "space" : "quote");
        return String.format(Locale.ROOT, "the character U+%04X (%s) %s", character, name, correction);
    }
}
