package dev.rumor.client;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Selects a [HistoryPage].
///
/// @param key a key, or a prefix, which may be empty
/// @param limit the largest number of entries, from 1 to [#MAX_LIMIT]. A page with large values has fewer
/// @param page empty for the newest entries; otherwise [HistoryPage#next] of this query from the same node
/// @param since the time of the earliest write, rounded down to milliseconds
/// @param author the exact [Author#name], verified or not
@NullMarked
public record HistoryQuery(
        String key, boolean isPrefix, int limit, String page, Instant since, Optional<String> author) {

    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    /// @throws IllegalArgumentException if the name of the author is empty
    public HistoryQuery {
        Arguments.required(key, "key");
        Arguments.required(page, "page");
        since = Arguments.required(since, "since").isBefore(Instant.EPOCH)
                ? Instant.EPOCH
                : since.truncatedTo(ChronoUnit.MILLIS);
        if (Arguments.required(author, "author").filter(String::isEmpty).isPresent()) {
            throw new IllegalArgumentException("the author must not be empty");
        }
    }

    public static HistoryQuery ofKey(String key) {
        return new HistoryQuery(key, false, DEFAULT_LIMIT, "", Instant.EPOCH, Optional.empty());
    }

    public static HistoryQuery ofPrefix(String prefix) {
        return new HistoryQuery(prefix, true, DEFAULT_LIMIT, "", Instant.EPOCH, Optional.empty());
    }

    public HistoryQuery limit(int newLimit) {
        return new HistoryQuery(key, isPrefix, newLimit, page, since, author);
    }

    public HistoryQuery page(String newPage) {
        return new HistoryQuery(key, isPrefix, limit, newPage, since, author);
    }

    public HistoryQuery since(Instant time) {
        return new HistoryQuery(key, isPrefix, limit, page, time, author);
    }

    public HistoryQuery author(String name) {
        return new HistoryQuery(key, isPrefix, limit, page, since, Optional.of(Arguments.required(name, "name")));
    }
}
