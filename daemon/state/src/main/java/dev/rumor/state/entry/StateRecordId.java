package dev.rumor.state.entry;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;

/// The id of a record: its origin, and its number in the log of this origin.
public record StateRecordId(Origin origin, long number) implements Comparable<StateRecordId> {

    @Override
    public int compareTo(StateRecordId other) {
        int byOrigin = origin.compareTo(other.origin);
        return byOrigin != 0 ? byOrigin : Long.compare(number, other.number);
    }

    public long hash() {
        return Hash.combine(Hash.of(origin), number);
    }

    @Override
    public String toString() {
        return origin.recordId(number);
    }
}
