package dev.rumor.net;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Escapes the characters that Go and browsers accept in a URL, but [java.net.URI] refuses. A URL that Java accepts
/// does not change.
@NullMarked
public final class CheckUrls {

    /// The scheme with the authority, the path, and the rest. Each part can be empty.
    private static final Pattern PARTS = Pattern.compile("(?s)((?:\\w+:)?//[^/?#]*|)([^?#]*)(.*)");

    /// An IPv6 address needs its brackets, and `%` before its zone.
    private static final Pattern IN_ORIGIN = Pattern.compile("[ \"<>\\\\^`{|}]");

    private static final Pattern IN_QUERY = Pattern.compile(IN_ORIGIN + "|%(?!\\p{XDigit}{2})");
    private static final Pattern IN_PATH = Pattern.compile(IN_QUERY + "|[\\[\\]]");
    private static final Pattern NOT_PRINTABLE = Pattern.compile("[^!-~]");

    private CheckUrls() {}

    /// @param url absolute or relative
    public static String escape(String url) {
        return PARTS.matcher(url)
                .replaceFirst(parts -> Matcher.quoteReplacement(escape(IN_ORIGIN, parts.group(1))
                        + escape(IN_PATH, parts.group(2))
                        + escape(IN_QUERY, parts.group(3))));
    }

    private static String escape(Pattern characters, String text) {
        return characters
                .matcher(text)
                .replaceAll(each -> "%%%02X".formatted(each.group().codePointAt(0)));
    }

    /// @param url has one character for each byte of a header
    static String escapeHeader(String url) {
        return escape(escape(NOT_PRINTABLE, url));
    }
}
