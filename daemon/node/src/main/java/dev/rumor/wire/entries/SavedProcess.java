package dev.rumor.wire.entries;

import dev.rumor.proto.entries.v1.ProcessValue;
import org.jspecify.annotations.NullMarked;

/// See `ProcessValue` in consumers.proto.
@NullMarked
public record SavedProcess(long id, String place, String phase, int seconds) {

    /// The process of a file of release 0.6.
    public static final SavedProcess UNKNOWN = new SavedProcess(0, "", "", 0);

    /// Stands for any processes, because a daemon that has crashed has not listed them. Real ids are odd.
    public static final SavedProcess UNLISTED = new SavedProcess(2, "", "lost", 0);

    ProcessValue toProtobuf() {
        return ProcessValue.newBuilder()
                .setId(id)
                .setPlace(place)
                .setPhase(phase)
                .setSeconds(seconds)
                .build();
    }

    static SavedProcess of(ProcessValue value) {
        return new SavedProcess(value.getId(), value.getPlace(), value.getPhase(), value.getSeconds());
    }
}
