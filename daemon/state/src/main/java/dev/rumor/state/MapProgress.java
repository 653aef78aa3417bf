package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a map has received from all origins.
///
/// @param removedTimestamp the highest timestamp of a tombstone that was removed, or 0
record MapProgress(SortedMap<Origin, OriginProgress> origins, long removedTimestamp) {

    boolean includes(StateRecordId id) {
        return id.number()
                <= origins.getOrDefault(id.origin(), OriginProgress.NONE).number();
    }

    /// Whether the map can have applied this write, and then have removed the tombstone of its key.
    boolean mayHaveRemoved(WriteVersion write) {
        return includes(write.id()) && write.timestamp() <= removedTimestamp;
    }

    OriginProgress of(Origin origin) {
        return origins.getOrDefault(origin, OriginProgress.NONE);
    }

    /// Adds the tombstones that the same map has removed until a later time, as far as this progress covers them.
    MapProgress withRemovalsOf(MapProgress later) {
        TreeMap<Origin, OriginProgress> merged = new TreeMap<>(origins);
        merged.replaceAll((origin, each) -> each.merge(new OriginProgress(
                0, 0, Math.min(each.number(), later.of(origin).removed()))));
        return new MapProgress(merged, Math.max(removedTimestamp, later.removedTimestamp));
    }

    /// Whether this map has applied all deletions whose tombstones the other map has removed.
    boolean includesDeletionsOf(MapProgress other) {
        return other.origins.entrySet().stream()
                .allMatch(each -> of(each.getKey()).number() >= each.getValue().removed());
    }
}
