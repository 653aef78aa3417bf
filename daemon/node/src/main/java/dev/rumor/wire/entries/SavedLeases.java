package dev.rumor.wire.entries;

import dev.rumor.proto.entries.v1.LeasesFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// See `LeasesFile` in consumers.proto.
@NullMarked
public record SavedLeases(long confirmedUntil, List<Long> ended) {

    /// The state of a node without the file.
    public static final SavedLeases NONE = new SavedLeases(Long.MAX_VALUE, List.of());

    public byte[] encode() {
        return ChecksumFrame.wrap(LeasesFile.newBuilder()
                .setConfirmedUntilMs(confirmedUntil)
                .addAllEnded(ended)
                .build());
    }

    /// A damaged file confirms no removal.
    public static SavedLeases decode(byte[] bytes) {
        try {
            LeasesFile file = LeasesFile.parseFrom(ChecksumFrame.unwrap(bytes));
            return new SavedLeases(file.getConfirmedUntilMs(), List.copyOf(file.getEndedList()));
        } catch (IOException damaged) {
            return new SavedLeases(0, List.of());
        }
    }
}
