package dev.rumor.consul.index;

import java.time.Instant;
import java.util.function.Predicate;

/// Gives the parts of one result their indexes. `written` is always the time of the newest write in a part.
public interface Numbering {

    /// The hash of a key that has no value.
    long ABSENT = 0;

    /// A hash that matches no content, so the next read gets a new `ModifyIndex` and keeps the `CreateIndex`.
    long UNKNOWN = 1;

    ContentVersion key(String key, long hash, Instant written);

    /// A node, an instance or a check.
    ContentVersion row(long id, long hash, Instant written);

    /// A list. Call it after numbering its keys or rows.
    ///
    /// @param query differs for requests that can get different results at the same moment
    ContentVersion result(long query, long hash, Instant written);

    /// A value that a transaction is about to store.
    default ContentVersion write(String key, long hash, Instant written) {
        return key(key, hash, written);
    }

    /// The transaction has stored the value of a [#write].
    default void stored(String key, ContentVersion version) {}

    /// Notes the deleted keys after the [#result] for a prefix. A key that returns with its old value must get a
    /// new index.
    default void noteDeletions(String prefix, Predicate<String> isDeleted) {}

    /// Keeps the place of the snapshot among the others, for use after [Indexes#inOrder] has returned.
    default void detach() {}
}
