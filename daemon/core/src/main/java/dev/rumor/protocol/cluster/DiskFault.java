package dev.rumor.protocol.cluster;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Why a member cannot write to its disk.
@NullMarked
public enum DiskFault {
    NONE(""),
    FULL("full"),
    HANGING("hanging"),
    READ_ONLY("read-only"),
    FAILING("failing");

    private final String label;

    DiskFault(String label) {
        this.label = label;
    }

    /// The value of [Details#DISK].
    public String label() {
        return label;
    }

    /// Java has no error numbers, so only the text of the system or of SQLite shows the kind of an error.
    public static DiskFault ofError(String text) {
        if (Stream.of("No space left", "uota exceeded", "disk is full", "free some space")
                .anyMatch(text::contains)) {
            return FULL;
        }
        return text.contains("Read-only file system") || text.contains("readonly database") ? READ_ONLY : FAILING;
    }
}
