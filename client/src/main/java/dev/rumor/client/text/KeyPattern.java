package dev.rumor.client.text;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// See [dev.rumor.client.SchemaRule#pattern].
///
/// @param parts the texts between the wildcards
@NullMarked
public record KeyPattern(List<String> parts) {

    /// Each key of a request is compared with all its patterns.
    private static final int MAX_PATTERNS = 256;

    private static final int MAX_CHARACTERS = 512;

    /// Splits the value of an option at its commas.
    ///
    /// @throws IllegalArgumentException as [#anyOf]
    public static List<String> split(String text) {
        List<String> patterns =
                Stream.of(text.split(",", -1)).map(String::strip).toList();
        check(patterns);
        return patterns;
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static Predicate<String> anyOf(List<String> patterns) {
        check(patterns);
        List<KeyPattern> parsed = patterns.stream().map(KeyPattern::parse).toList();
        return key -> parsed.stream().anyMatch(each -> each.matches(key));
    }

    private static void check(List<String> patterns) {
        if (patterns.size() > MAX_PATTERNS) {
            throw new IllegalArgumentException("the limit is " + MAX_PATTERNS + " patterns; combine them with *");
        }
        if (patterns.stream().anyMatch(each -> each.isEmpty() || each.length() > MAX_CHARACTERS)) {
            throw new IllegalArgumentException(
                    "a pattern must have 1 to " + MAX_CHARACTERS + " characters; '*' matches all keys");
        }
    }

    public static KeyPattern parse(String pattern) {
        return new KeyPattern(List.of((pattern.endsWith("/") ? pattern + "*" : pattern).split("\\*+", -1)));
    }

    /// All matching keys have this prefix.
    public String prefix() {
        return parts.get(0);
    }

    public boolean matches(String key) {
        if (parts.size() == 1 || !key.startsWith(prefix())) {
            return key.equals(prefix());
        }
        int position = prefix().length();
        for (String part : parts.subList(1, parts.size() - 1)) {
            int found = key.indexOf(part, position);
            if (found < 0) {
                return false;
            }
            position = found + part.length();
        }
        String last = parts.get(parts.size() - 1);
        return key.endsWith(last) && key.length() - last.length() >= position;
    }
}
