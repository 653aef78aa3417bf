package dev.rumor.state.entry;

import java.util.function.UnaryOperator;

/// The version of a value. The write with the highest version wins.
///
/// @param timestamp see [StateRecord]
/// @param id the record that contains the write
public record WriteVersion(long timestamp, StateRecordId id) implements Comparable<WriteVersion> {

    @Override
    public int compareTo(WriteVersion other) {
        int byTime = Long.compare(timestamp, other.timestamp);
        return byTime != 0 ? byTime : id.compareTo(other.id);
    }

    /// Also true if only one of two maps has moved the record to a branch.
    public boolean isSameWrite(WriteVersion other) {
        return timestamp == other.timestamp
                && id.number() == other.id.number()
                && id.origin().name().equals(other.id.origin().name());
    }

    WriteVersion rename(UnaryOperator<StateRecordId> ids) {
        return new WriteVersion(timestamp, ids.apply(id));
    }
}
