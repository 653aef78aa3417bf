package dev.rumor.client;

import dev.rumor.client.text.TerminalText;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Selects topics with the patterns of rights: `news` matches one topic, and `cache.*` all that begin with `cache.`.
///
/// @param patterns 1 to 32; they are sorted, and none is repeated
@NullMarked
public record TopicPatterns(List<String> patterns) {

    public static final int MAX_PATTERNS = 32;

    public static final TopicPatterns ALL = of("*");

    /// @throws IllegalArgumentException with a sentence for the user
    public TopicPatterns {
        patterns = List.copyOf(new TreeSet<>(Arguments.allRequired(patterns, "patterns")));
        if (patterns.isEmpty() || patterns.size() > MAX_PATTERNS) {
            throw new IllegalArgumentException(
                    "a reader has 1 to " + MAX_PATTERNS + " topics, not " + patterns.size() + "; * matches all");
        }
        patterns.forEach(TopicPatterns::check);
    }

    public static TopicPatterns of(String... patterns) {
        return new TopicPatterns(Arrays.asList(Arguments.required(patterns, "patterns")));
    }

    private static void check(String pattern) {
        String text = pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : pattern;
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > RumorClient.MAX_TOPIC_BYTES) {
            throw new IllegalArgumentException(
                    "the topic has " + bytes + " bytes, and the limit is " + RumorClient.MAX_TOPIC_BYTES);
        } else if (text.contains("*")) {
            throw new IllegalArgumentException(
                    "* is allowed only at the end of a topic, not as in '" + TerminalText.escape(pattern) + "'");
        }
    }

    public boolean matches(String topic) {
        for (String each : patterns) {
            if (each.endsWith("*") ? topic.regionMatches(0, each, 0, each.length() - 1) : topic.equals(each)) {
                return true;
            }
        }
        return false;
    }
}
