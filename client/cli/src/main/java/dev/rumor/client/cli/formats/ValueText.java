package dev.rumor.client.cli.formats;

import dev.rumor.client.cli.formats.ImportDialect.Rule;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The rules for quotes, backslashes and comments that the values of `.env` and INI files share.
///
/// @param escapes a choice of [Rule#ESCAPES]
@NullMarked
record ValueText(ImportDialect dialect, String commentMarks, String escapes) {

    private static final Pattern SPACE = Pattern.compile("\\h");
    private static final String ESCAPES = "nrt\"\\$";
    private static final String ESCAPED = "\n\r\t\"\\$";
    private static final String SHELL_ESCAPES = "\"\\$`\n";

    /// Returns the position of the closing quote, or -1.
    int closingQuote(String text, int opening) {
        char quote = text.charAt(opening);
        boolean hasEscapes = quote == '"' && !escapes.equals("none");
        for (int k = opening + 1; k < text.length(); k += hasEscapes && text.charAt(k) == '\\' ? 2 : 1) {
            if (text.charAt(k) == quote) {
                return k;
            }
        }
        return -1;
    }

    /// Removes the comment and the spaces around an unquoted value.
    String withoutComment(String value, int line) {
        for (int k = 0; k < value.length() && !dialect.is(Rule.INLINE_COMMENTS, "none"); k++) {
            if (commentMarks.indexOf(value.charAt(k)) >= 0) {
                dialect.dependsOn(Rule.INLINE_COMMENTS, line);
                boolean isSpaced =
                        k > 0 && SPACE.matcher(value).region(k - 1, k).matches();
                if (isSpaced || dialect.is(Rule.INLINE_COMMENTS, "all")) {
                    return value.substring(0, isSpaced ? k - 1 : k).strip();
                }
            }
        }
        return value.strip();
    }

    /// Appends the character or escape at a position, and returns the next position.
    ///
    /// @param isQuoted whether the text is in double quotes
    int append(String text, int position, boolean isQuoted, int line, StringBuilder value) {
        if (text.charAt(position) == '\\') {
            dialect.dependsOn(Rule.ESCAPES, line);
            String meaning = position + 1 < text.length() ? meaning(text.charAt(position + 1), isQuoted) : null;
            if (meaning != null) {
                value.append(meaning);
                return position + 2;
            }
        }
        value.append(text.charAt(position));
        return position + 1;
    }

    private @Nullable String meaning(char escape, boolean isQuoted) {
        if (escapes.equals("shell") && (!isQuoted || SHELL_ESCAPES.indexOf(escape) >= 0)) {
            return escape == '\n' ? "" : String.valueOf(escape);
        }
        int index = isQuoted && escapes.equals("quoted") ? ESCAPES.indexOf(escape) : -1;
        return index < 0 ? null : String.valueOf(ESCAPED.charAt(index));
    }
}
