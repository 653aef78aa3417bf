package dev.rumor.state;

/// What a map has received from one origin.
///
/// @param number the last record that was applied
/// @param timestamp the highest timestamp of these records. Later records have higher ones
/// @param removed the newest tombstone of this origin that was removed, or 0
record OriginProgress(long number, long timestamp, long removed) {

    static final OriginProgress NONE = new OriginProgress(0, 0, 0);

    OriginProgress merge(OriginProgress other) {
        return new OriginProgress(
                Math.max(number, other.number), Math.max(timestamp, other.timestamp), Math.max(removed, other.removed));
    }

    OriginProgress min(OriginProgress other) {
        return new OriginProgress(
                Math.min(number, other.number), Math.min(timestamp, other.timestamp), Math.min(removed, other.removed));
    }
}
