package dev.rumor.wire.entries;

import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.proto.entries.v1.LeaseValue;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Says that the processes of an entry can hold leases; see `LeaseValue` in consumers.proto.
@NullMarked
public record LeaseMark(boolean isCache, long term, long serial, long silenceMillis) {

    /// A member can claim any time, and the largest failure timeout needs less.
    private static final long MAX_SILENCE_MILLIS = Duration.ofHours(1).toMillis();

    public Lease kind() {
        return Lease.of(true, isCache);
    }

    LeaseValue toProtobuf() {
        return LeaseValue.newBuilder()
                .setCache(isCache)
                .setTerm(term)
                .setSerial(serial)
                .setSilenceMs(silenceMillis)
                .build();
    }

    static LeaseMark of(LeaseValue value) {
        return new LeaseMark(
                value.getCache(),
                value.getTerm(),
                value.getSerial(),
                Math.clamp(value.getSilenceMs(), 0, MAX_SILENCE_MILLIS));
    }
}
