package dev.rumor.state;

/// What a map has received from one origin.
///
/// @param number the last record that was applied
/// @param timestamp the highest timestamp of these records. Later records have higher ones
/// @param removed the newest tombstone of this origin that was removed, or 0
record Progress(long number, long timestamp, long removed) {

    static final Progress NONE = new Progress(0, 0, 0);

    Progress merge(Progress other) {
        return new Progress(
                Math.max(number, other.number), Math.max(timestamp, other.timestamp), Math.max(removed, other.removed));
    }

    Progress min(Progress other) {
        return new Progress(
                Math.min(number, other.number), Math.min(timestamp, other.timestamp), Math.min(removed, other.removed));
    }
}
