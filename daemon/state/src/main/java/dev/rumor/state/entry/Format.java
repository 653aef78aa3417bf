package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;

/// The encodings of records, snapshots and the messages of a [MapSync]. Each begins with the number of its format.
///
/// A node uses the oldest format that can express the content.
@NullMarked
public enum Format {
    /// The fields have fixed positions.
    POSITIONAL(1),

    /// The same, but each record, change, entry, item of a snapshot, and message ends with [Attributes]. New fields
    /// therefore need no new format. It also allows [SystemKeys].
    TAGGED(2);

    public final int number;

    Format(int number) {
        this.number = number;
    }

    static Format of(long number) throws InvalidStateException {
        for (Format each : values()) {
            if (each.number == number) {
                return each;
            }
        }
        throw new InvalidStateException("this data has format " + number + ", but this release supports only 1 to "
                + TAGGED.number + "; update Rumor on this host");
    }

    public static Format neededFor(String key, Attributes attributes) {
        return attributes.isEmpty() && !SystemKeys.contains(key) ? POSITIONAL : TAGGED;
    }

    public static Format neededFor(Iterable<KeyEntry> entries) {
        for (KeyEntry each : entries) {
            if (neededFor(each.key(), each.attributes()) == TAGGED) {
                return TAGGED;
            }
        }
        return POSITIONAL;
    }
}
