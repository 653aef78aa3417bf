package dev.rumor.wire.entries;

import dev.rumor.proto.entries.v1.RemovalsFile;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Converts `RemovalsFile` in consumers.proto to a list with its one time.
@NullMarked
public final class RemovalsNote {

    private RemovalsNote() {}

    public static byte[] encode(List<Long> time) {
        return ChecksumFrame.wrap(
                RemovalsFile.newBuilder().setConfirmedUntilMs(time.getFirst()).build());
    }

    /// A damaged file confirms no removal.
    public static List<Long> decode(byte[] bytes) {
        try {
            return List.of(RemovalsFile.parseFrom(ChecksumFrame.unwrap(bytes)).getConfirmedUntilMs());
        } catch (IOException damaged) {
            return List.of(0L);
        }
    }
}
