package dev.rumor.wire.records;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;

/// A decoded record of a run.
///
/// @param number the number of the record in the log of its origin, at least 1
/// @param clock the hybrid logical clock of the origin when the record was broadcast: milliseconds since 1970 in
///     the upper 48 bits, and a counter in the lower 16
/// @param kind [#DATA], [#STATE], or a reserved value; nodes store and forward all kinds
/// @param topic at most 255 bytes of UTF-8, may be empty
/// @param payload at most 8 MiB, may be empty; do not change the array
public record StoredRecord(Origin origin, long number, long clock, int kind, String topic, byte[] payload) {

    /// The only kind that readers receive.
    public static final int DATA = 0;

    /// The payload is a [dev.rumor.state.entry.StateRecord].
    public static final int STATE = 1;

    /// When the record was broadcast, in milliseconds since 1970 according to the clock of the origin.
    public long timeMillis() {
        return clock >>> Run.CLOCK_COUNTER_BITS;
    }

    /// The id in the format of [Origin#recordId].
    public String id() {
        return origin.recordId(number);
    }

    @Override
    public String toString() {
        return id() + " " + topic + " (" + payload.length + " B)";
    }
}
