package dev.rumor.state.map;

import java.util.Collections;
import java.util.SortedSet;
import org.jspecify.annotations.NullMarked;

/// Describes the values that clients see in a map. A value can end without a record, so a version vector does not
/// determine them.
///
/// @param timestamp the highest timestamp that the map has seen
/// @param permanentHash of the values without a lifetime
/// @param temporaryHash of the values with a lifetime; 0 if there are none
/// @param nextExpiry when the next value expires, or [Lifetime#NEVER]
/// @param oldestExpiring the lowest timestamp of a value that expires, or [Long#MAX_VALUE]
/// @param whileUpTags the [tags][CursorMarks#tag] of the origins that have values for clients with
///     [Lifetime#isWhileUp]
@NullMarked
record ViewSummary(
        long timestamp,
        long permanentHash,
        long temporaryHash,
        long nextExpiry,
        long oldestExpiring,
        SortedSet<Integer> whileUpTags) {

    ViewSummary withoutWhileUpTags() {
        return new ViewSummary(
                timestamp, permanentHash, temporaryHash, nextExpiry, oldestExpiring, Collections.emptySortedSet());
    }

    boolean hasSameValues(ViewSummary other) {
        return permanentHash == other.permanentHash && temporaryHash == other.temporaryHash;
    }
}
