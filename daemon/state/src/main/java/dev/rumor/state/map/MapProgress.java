package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Horizon;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a map has received from all origins.
///
/// @param removedTimestamp the highest timestamp of a tombstone that was removed, or 0
/// @param horizon at most `removedTimestamp`
public record MapProgress(
        SortedMap<Origin, OriginProgress> origins,
        long removedTimestamp,
        ForgottenOrigins forgotten,
        LostRecords lost,
        Horizon horizon) {

    public MapProgress {
        horizon = horizon.min(Horizon.at(removedTimestamp));
    }

    /// Assumes that the map knows no deletion of a removed tombstone.
    public MapProgress(
            SortedMap<Origin, OriginProgress> origins,
            long removedTimestamp,
            ForgottenOrigins forgotten,
            LostRecords lost) {
        this(origins, removedTimestamp, forgotten, lost, Horizon.at(removedTimestamp));
    }

    /// Whether the map has [dev.rumor.state.deletions.Deletions] after its horizon.
    public boolean hasDeletions() {
        return horizon.deleted() < removedTimestamp;
    }

    public MapProgress with(Horizon newHorizon) {
        return new MapProgress(origins, removedTimestamp, forgotten, lost, newHorizon);
    }

    public boolean includes(WriteVersion write) {
        return write.id().number() <= of(write.id().origin()).number() || forgotten.covers(write);
    }

    /// Whether the map has passed the record of this write without giving it up.
    public boolean hasSeen(WriteVersion write) {
        return includes(write) && !lost.contains(write.id());
    }

    /// Whether the map can have applied this write, and then have forgotten the deletion of its key.
    public boolean mayHaveForgotten(WriteVersion write) {
        return hasSeen(write) && write.timestamp() <= horizon.any();
    }

    public OriginProgress of(Origin origin) {
        return origins.getOrDefault(origin, OriginProgress.NONE);
    }

    /// Adds the tombstones that the same map has removed until a later time, as far as this progress covers them.
    public MapProgress withRemovalsOf(MapProgress later) {
        TreeMap<Origin, OriginProgress> merged = new TreeMap<>(origins);
        merged.replaceAll((origin, each) -> each.merge(new OriginProgress(
                0, 0, Math.min(each.number(), later.of(origin).removed()))));
        return new MapProgress(
                merged,
                Math.max(removedTimestamp, later.removedTimestamp),
                forgotten,
                lost,
                horizon.max(later.horizon));
    }

    /// Whether this map has applied all deletions whose tombstones the other map has removed.
    public boolean includesDeletionsOf(MapProgress other) {
        return other.forgotten.timestamp() <= forgotten.timestamp()
                && other.origins.entrySet().stream()
                        .allMatch(each ->
                                of(each.getKey()).number() >= each.getValue().removed()
                                        || hasForgotten(each.getKey(), each.getValue()));
    }

    /// The part of this progress that the other map has reached too, and has forgotten since.
    public SortedMap<Origin, OriginProgress> forgottenBy(MapProgress other) {
        TreeMap<Origin, OriginProgress> part = new TreeMap<>(origins);
        part.entrySet().removeIf(each -> !other.hasForgotten(each.getKey(), each.getValue()));
        return part;
    }

    private boolean hasForgotten(Origin origin, OriginProgress progress) {
        return progress.timestamp() > 0
                && !origins.containsKey(origin)
                && forgotten.covers(
                        new WriteVersion(progress.timestamp(), new StateRecordId(origin, progress.number())));
    }
}
