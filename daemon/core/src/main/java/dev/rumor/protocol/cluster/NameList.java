package dev.rumor.protocol.cluster;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Names the first items of a list and counts the others. The client has its own `ShortList`, because neither module
/// may depend on the other.
@NullMarked
public final class NameList {

    private NameList() {}

    public static String first(int limit, List<String> all) {
        return all.size() <= limit
                ? String.join(", ", all)
                : String.join(", ", all.subList(0, limit)) + " and " + (all.size() - limit) + " more";
    }
}
