package dev.rumor.client.wire;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The parts of a definition that release 0.3 understands. It ignores unknown fields, but drops an instance whose tags
/// exceed its limits. The further tags therefore have a field of their own.
@NullMarked
public final class OlderServices {

    private static final int MAX_TAGS = 128;
    private static final int MAX_TAG = 2048;
    private static final int MAX_TOTAL = 16_384;

    private OlderServices() {}

    /// The longest beginning of the tags that release 0.3 accepts.
    public static List<String> firstTags(List<String> tags) {
        int count = 0;
        int total = 0;
        for (String tag : tags) {
            total += tag.length();
            if (count == MAX_TAGS || tag.length() > MAX_TAG || total > MAX_TOTAL) {
                break;
            }
            count++;
        }
        return tags.subList(0, count);
    }

    public static List<String> moreTags(List<String> tags) {
        return tags.subList(firstTags(tags).size(), tags.size());
    }

    public static List<String> allTags(List<String> first, List<String> more) {
        return more.isEmpty()
                ? first
                : Stream.concat(first.stream(), more.stream()).toList();
    }

    /// @param kind the label of a kind of check
    public static boolean knows(String kind) {
        return List.of("http", "tcp", "ttl").contains(kind);
    }
}
