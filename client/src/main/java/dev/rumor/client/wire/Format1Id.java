package dev.rumor.client.wire;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The id that release 0.1 has given to a record, such as `web-1/m4ks9f1q/42`, and its id after the migration.
///
/// Each start of a node becomes an origin. The tag of this origin contains the lower 31 bits of the epoch. The number
/// of a record contains the other bits of the epoch, followed by 40 bits for the sequence. Stored data depends on this
/// mapping, so it must never change.
///
/// @param epoch identifies one start of the node, usually by its time in milliseconds since 1970
/// @param sequence counts the records of this start from 1; 0 stands for the position before them
@NullMarked
public record Format1Id(String node, long epoch, long sequence) {
    private static final int TAG_BITS = 31;
    public static final int TAG_DIGITS = 6;
    private static final int SEQUENCE_BITS = 40;

    /// The year 2248. The numbers of migrated records are below 2^52, and those of all later records are higher.
    private static final long MAX_EPOCH = (1L << 43) - 1;

    public static final long MAX_SEQUENCE = (1L << SEQUENCE_BITS) - 1;

    private static final Pattern FORMAT =
            Pattern.compile("([A-Za-z0-9._-]{1,64})/([1-9a-z][0-9a-z]{0,12})/([1-9][0-9]{0,18})");

    /// @throws IllegalArgumentException if the id cannot be mapped; the message is for users
    public Format1Id {
        if (epoch < 1 || epoch > MAX_EPOCH || sequence < 0 || sequence > MAX_SEQUENCE) {
            throw outOfRange(node + "/" + Long.toString(epoch, Character.MAX_RADIX) + "/" + sequence);
        }
    }

    private static IllegalArgumentException outOfRange(String id) {
        return new IllegalArgumentException(
                "'" + id + "' is a record id from Rumor 0.1, but its epoch or its sequence is out of range");
    }

    /// Returns nothing if the text does not have the form of an id of 0.1.
    ///
    /// @throws IllegalArgumentException if the id cannot be mapped; the message is for users
    public static Optional<Format1Id> parse(String text) {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            long epoch = Long.parseLong(parts.group(2), Character.MAX_RADIX);
            return Optional.of(new Format1Id(parts.group(1), epoch, Long.parseLong(parts.group(3))));
        } catch (NumberFormatException e) {
            throw outOfRange(text);
        }
    }

    /// Reverses [#tag] and [#number]. Returns nothing if the number is not that of a migrated record.
    public static Optional<Format1Id> of(String node, int tag, long number) {
        long epoch = number >>> SEQUENCE_BITS << TAG_BITS | tag;
        return isMigrated(number) && epoch > 0
                ? Optional.of(new Format1Id(node, epoch, sequence(number)))
                : Optional.empty();
    }

    /// Whether this number is in the range of migrated records.
    public static boolean isMigrated(long number) {
        return sequence(number) > 0 && number >>> SEQUENCE_BITS <= MAX_EPOCH >>> TAG_BITS;
    }

    /// The sequence of the migrated record with this number.
    public static long sequence(long number) {
        return number & MAX_SEQUENCE;
    }

    /// The name of a node after the migration. Only 0.1 has allowed the names `.` and `..`.
    public static String name(String node) {
        return node.equals(".") || node.equals("..") ? node.replace('.', '_') : node;
    }

    public int tag() {
        return (int) (epoch & (1L << TAG_BITS) - 1);
    }

    public long number() {
        return epoch >>> TAG_BITS << SEQUENCE_BITS | sequence;
    }

    public String origin() {
        String digits = Integer.toString(tag(), Character.MAX_RADIX);
        return name(node) + "~" + "0".repeat(TAG_DIGITS - digits.length()) + digits;
    }

    @Override
    public String toString() {
        return node + "/" + Long.toString(epoch, Character.MAX_RADIX) + "/" + sequence;
    }
}
