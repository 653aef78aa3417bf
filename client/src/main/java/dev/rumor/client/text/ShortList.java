package dev.rumor.client.text;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Names the first items of a list and counts the others: `a, b and 3 more`.
@NullMarked
public final class ShortList {

    private ShortList() {}

    /// Names at most `limit` items.
    public static String first(int limit, List<String> all) {
        return of(all.subList(0, Math.min(limit, all.size())), all.size());
    }

    /// @param total includes the named items
    public static String of(List<String> named, long total) {
        return String.join(", ", named) + more(total - named.size());
    }

    /// Begins with a space. Empty if no item is omitted.
    public static String more(long omitted) {
        if (omitted <= 0) {
            return "";
        }
        return " and " + Quantity.number(omitted) + " more";
    }
}
