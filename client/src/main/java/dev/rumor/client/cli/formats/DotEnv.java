package dev.rumor.client.cli.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Parses a `.env` file. The library dotenv-java would change values: it keeps single quotes, and ends an
/// unquoted password or URL at `#`. It also refuses `export`.
@NullMarked
final class DotEnv {

    private static final Pattern LINE_END = Pattern.compile("\\h*+(#[^\\n]*+)?(\\n|\\z)");
    private static final Pattern NAME = Pattern.compile("\\h*+(?:export\\h+)?([\\p{L}\\p{N}_./-]++)\\h*+=");
    private static final Pattern QUOTE = Pattern.compile("\\h*+([\"'])");
    private static final Pattern UNQUOTED = Pattern.compile("[^\\n]*?(?=\\h#|\\n|\\z)");
    private static final String ESCAPES = "nrt\"\\$";
    private static final String ESCAPED = "\n\r\t\"\\$";

    private final String text;
    private final Matcher matcher;
    private int position;
    private int line = 1;

    private DotEnv(String text) {
        this.text = text;
        this.matcher = LINE_END.matcher(text);
    }

    /// @param text has LF as its only line end
    static List<InputKey> parse(String text) {
        List<InputKey> keys = new ArrayList<>();
        for (DotEnv parser = new DotEnv(text); parser.position < text.length(); parser.line++) {
            if (!parser.consume(LINE_END)) {
                keys.add(parser.assignment());
            }
        }
        return keys;
    }

    private InputKey assignment() {
        int firstLine = line;
        if (!consume(NAME)) {
            throw InputKey.error(line, "expected NAME=value");
        }
        String name = text.substring(matcher.start(1), matcher.end(1));
        String value;
        if (consume(QUOTE)) {
            value = quoted(text.charAt(position - 1));
        } else {
            consume(UNQUOTED);
            value = matcher.group().strip();
        }
        if (!consume(LINE_END)) {
            throw InputKey.error(line, "unexpected text after the closing quote of " + name);
        }
        return InputKey.set(name, value, firstLine);
    }

    private String quoted(char quote) {
        int firstLine = line;
        StringBuilder value = new StringBuilder();
        while (position < text.length()) {
            char next = text.charAt(position++);
            if (next == quote) {
                return value.toString();
            }
            line += next == '\n' ? 1 : 0;
            boolean mayEscape = quote == '"' && next == '\\' && position < text.length();
            int escape = mayEscape ? ESCAPES.indexOf(text.charAt(position)) : -1;
            value.append(escape < 0 ? next : ESCAPED.charAt(escape));
            position += escape < 0 ? 0 : 1;
        }
        throw InputKey.error(firstLine, "the closing quote is missing");
    }

    private boolean consume(Pattern pattern) {
        boolean found =
                matcher.usePattern(pattern).region(position, text.length()).lookingAt();
        if (found) {
            position = matcher.end();
        }
        return found;
    }
}
