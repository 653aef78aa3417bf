package dev.rumor.client.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Finds text that is damaged on its way from or to the operating system.
///
/// Java converts arguments, variables and paths with the character set of the locale, and reports no failure. An
/// invalid byte becomes U+FFFD, and a character that the set lacks becomes `?`.
@NullMarked
public final class HostText {

    private static final Charset CHARSET = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    private static final String REPLACEMENT = "\uFFFD";
    private static final String ADVICE = "set LC_ALL to a UTF-8 locale that 'locale -a' lists";

    /// With a damaged name of a parent, these commands would create another directory. The others report a missing
    /// file.
    private static final Set<String> CREATE_DIRECTORIES =
            Set.of("apply", "cluster", "consul", "daemon", "data", "export", "init", "restore", "watch");

    private static final Set<String> PARENTS = Set.of("HOME", "STATE_DIRECTORY", "XDG_STATE_HOME");

    private HostText() {}

    /// Returns a message if Java has damaged an argument of this process, or a variable or directory that it uses.
    public static Optional<String> findDamage(String[] arguments) {
        for (int k = 0; k < arguments.length; k++) {
            if (isDamaged(arguments[k])) {
                return invalid("argument " + (k + 1));
            }
        }
        boolean createsDirectories = arguments.length > 0 && CREATE_DIRECTORIES.contains(arguments[0]);
        for (Map.Entry<String, String> each : System.getenv().entrySet()) {
            String name = each.getKey();
            boolean isUsed = name.startsWith("RUMOR_") || createsDirectories && PARENTS.contains(name);
            if (isUsed && isDamaged(each.getValue())) {
                return invalid("the variable " + name);
            }
        }
        return createsDirectories && isDamaged(System.getProperty("user.dir"))
                ? invalid("the name of the working directory")
                : Optional.empty();
    }

    private static Optional<String> invalid(String source) {
        return Optional.of(source + " is not valid " + CHARSET + ", the character set of the locale; "
                + (CHARSET.equals(UTF_8) ? "convert it, and remove the character U+FFFD" : ADVICE));
    }

    /// Java does not show whether a user has typed U+FFFD, so it counts as an invalid byte.
    private static boolean isDamaged(String text) {
        return text.contains(REPLACEMENT);
    }

    public static boolean isEncodable(String text) {
        return CHARSET.newEncoder().canEncode(text);
    }

    /// Writes NUL, and each character that the locale lacks, as a backslash, `u` and four hexadecimal digits.
    public static String escapeForVariable(String text) {
        StringBuilder escaped = new StringBuilder();
        for (int point : text.codePoints().toArray()) {
            String each = Character.toString(point);
            if (point != 0 && isEncodable(each)) {
                escaped.append(each);
            } else {
                each.chars()
                        .forEach(unit ->
                                escaped.append("\\u").append(HexFormat.of().toHexDigits((char) unit)));
            }
        }
        return escaped.toString();
    }

    /// Call this before you start a process whose arguments or variables contain text of a user.
    ///
    /// @throws IOException if the process would receive other text
    public static void checkEncodable(ProcessBuilder process) throws IOException {
        checkEncodable(process, CHARSET);
    }

    static void checkEncodable(ProcessBuilder process, Charset charset) throws IOException {
        for (String argument : process.command()) {
            checkEncodable(argument, "the command", charset);
        }
        for (Map.Entry<String, String> each : process.environment().entrySet()) {
            // An inherited variable keeps its bytes.
            if (!each.getValue().equals(System.getenv(each.getKey()))) {
                checkEncodable(each.getValue(), "the variable " + each.getKey(), charset);
            }
        }
    }

    private static void checkEncodable(String text, String target, Charset charset) throws IOException {
        if (!charset.newEncoder().canEncode(text)) {
            throw new IOException(
                    target + " has a character outside " + charset + ", the character set of the locale; " + ADVICE);
        }
    }
}
