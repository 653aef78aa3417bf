package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.SortedMap;

/// What a map has received from all origins.
///
/// @param removedTimestamp the highest timestamp of a tombstone that was removed, or 0
record MapProgress(SortedMap<Origin, OriginProgress> origins, long removedTimestamp) {

    boolean includes(StateRecordId id) {
        return id.number()
                <= origins.getOrDefault(id.origin(), OriginProgress.NONE).number();
    }

    OriginProgress of(Origin origin) {
        return origins.getOrDefault(origin, OriginProgress.NONE);
    }

    /// Whether this map has applied all deletions whose tombstones the other map has removed.
    boolean includesDeletionsOf(MapProgress other) {
        return other.origins.entrySet().stream()
                .allMatch(each -> of(each.getKey()).number() >= each.getValue().removed());
    }
}
