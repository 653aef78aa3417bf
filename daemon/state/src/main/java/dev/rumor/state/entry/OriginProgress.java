package dev.rumor.state.entry;

/// What a map has received from one origin.
///
/// @param number the last record that was applied
/// @param timestamp the highest timestamp of these records. Later records have higher ones
/// @param removed the newest tombstone of this origin that was removed, or 0
public record OriginProgress(long number, long timestamp, long removed) {

    public static final OriginProgress NONE = new OriginProgress(0, 0, 0);

    public OriginProgress merge(OriginProgress other) {
        return new OriginProgress(
                Math.max(number, other.number), Math.max(timestamp, other.timestamp), Math.max(removed, other.removed));
    }

    public OriginProgress min(OriginProgress other) {
        return new OriginProgress(
                Math.min(number, other.number), Math.min(timestamp, other.timestamp), Math.min(removed, other.removed));
    }
}
