package dev.rumor.client.text;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Names the first items of a list and counts the others: `a, b and 3 more`. The constants differ only in the format
/// of the count.
@NullMarked
public enum ShortList {
    /// `and 1234 more`
    PLAIN,
    /// `and 1,234 more`
    GROUPED;

    /// Names at most `limit` items.
    public String first(int limit, List<String> all) {
        return of(all.subList(0, Math.min(limit, all.size())), all.size());
    }

    /// @param total includes the named items
    public String of(List<String> named, long total) {
        return String.join(", ", named) + more(total - named.size());
    }

    /// Begins with a space. Empty if no item is omitted.
    public String more(long omitted) {
        if (omitted <= 0) {
            return "";
        }
        return " and " + (this == GROUPED ? Quantity.number(omitted) : String.valueOf(omitted)) + " more";
    }
}
