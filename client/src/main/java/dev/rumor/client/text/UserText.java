package dev.rumor.client.text;

import java.io.File;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads the values of settings and options as users write them. No shell removes the quotes and comments or
/// expands the `~` in a properties file or in the environment file of a container.
///
/// Never use this class for keys, values and records: their text belongs to the user.
@NullMarked
public final class UserText {

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern COMMENT = Pattern.compile("(^|\\h)#");

    /// `disk #2` is an ordinary name for a directory.
    private static final Pattern COMMENT_AFTER_PATH = Pattern.compile("(^|\\h)#+(\\h|$)");

    /// Removes a byte order mark, surrounding spaces and a pair of quotes.
    public static String value(String text) {
        String value = strip(text);
        return QUOTED.matcher(value).matches() ? value.substring(1, value.length() - 1) : value;
    }

    /// The values of a list that is separated by commas.
    public static Stream<String> list(String text) {
        return Stream.of(value(text).split(",")).map(UserText::value).filter(each -> !each.isEmpty());
    }

    /// Like [#value], and `~` is the home directory. Earlier releases used the text literally and may have stored
    /// data there, so the literal path has priority if it exists.
    public static Path path(String text) {
        String value = value(text);
        if (value.equals("~") || value.startsWith("~/")) {
            String home = System.getenv().getOrDefault("HOME", "");
            value = (home.isEmpty() ? System.getProperty("user.home") : home) + value.substring(1);
        }
        return Path.of(new File(text).exists() ? text : value);
    }

    /// For a value in a file or in the environment.
    public static String withoutComment(String text) {
        return cut(text, COMMENT);
    }

    /// For a path in a file or in the environment. The name of an existing file or directory is not a comment.
    public static String pathWithoutComment(String text) {
        File file = new File(text.strip());
        while (file != null && COMMENT_AFTER_PATH.matcher(file.getPath()).find()) {
            if (file.exists()) {
                return text;
            }
            file = file.getParentFile();
        }
        return cut(text, COMMENT_AFTER_PATH);
    }

    /// The path in an environment variable.
    public static Path pathOfVariable(String text) {
        return path(pathWithoutComment(text));
    }

    private static String cut(String text, Pattern start) {
        String line = strip(text);
        Matcher quoted = QUOTED.matcher(line);
        Matcher comment = (quoted.lookingAt() ? COMMENT : start).matcher(line);
        return comment.find(quoted.lookingAt() ? quoted.end() : 0) ? strip(line.substring(0, comment.start())) : text;
    }

    private static String strip(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isInvisible(text.charAt(start))) {
            start++;
        }
        while (start < end && isInvisible(text.charAt(end - 1))) {
            end--;
        }
        return text.substring(start, end);
    }

    /// Text from a web page often has no-break spaces, which [String#strip] keeps.
    private static boolean isInvisible(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character) || character == '\uFEFF';
    }

    private UserText() {}
}
