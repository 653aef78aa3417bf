package dev.rumor.client;

import org.jspecify.annotations.NullMarked;

/// Selects a [HistoryPage].
///
/// @param key a key, or a prefix, which may be empty
/// @param limit the largest number of entries, from 1 to [#MAX_LIMIT]. A page with large values has fewer
/// @param page empty for the newest entries; otherwise [HistoryPage#next] from the same node
@NullMarked
public record HistoryQuery(String key, boolean isPrefix, int limit, String page) {

    public static final int DEFAULT_LIMIT = 100;
    public static final int MAX_LIMIT = 1_000;

    public HistoryQuery {
        Arguments.required(key, "key");
        Arguments.required(page, "page");
    }

    public static HistoryQuery ofKey(String key) {
        return new HistoryQuery(key, false, DEFAULT_LIMIT, "");
    }

    public static HistoryQuery ofPrefix(String prefix) {
        return new HistoryQuery(prefix, true, DEFAULT_LIMIT, "");
    }

    public HistoryQuery limit(int newLimit) {
        return new HistoryQuery(key, isPrefix, newLimit, page);
    }

    public HistoryQuery page(String newPage) {
        return new HistoryQuery(key, isPrefix, limit, newPage);
    }
}
