package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Adds numbers to a cursor. A mark looks like an origin of which the reader has
/// received no record. Its name consists of `_.`, a letter for its kind, and the numbers in base 36, separated by
/// dots.
@NullMarked
public final class CursorMarks {

    private static final String PREFIX = "_.";

    record Mark(char kind, int tag, List<Long> numbers) {

        /// A later release can append numbers.
        boolean is(char wanted, int minNumbers) {
            return kind == wanted && numbers.size() >= minNumbers;
        }

        long get(int index) {
            return numbers.get(index);
        }
    }

    private CursorMarks() {}

    /// A short hash by which a mark refers to an origin.
    static int tag(Origin origin) {
        return (int) (Hash.of(origin) & Origin.MAX_TAG);
    }

    /// @param numbers must fit into the name of an origin, which has room for four arbitrary ones
    static void add(Map<Origin, Long> cursor, char kind, int tag, long... numbers) {
        StringBuilder name = new StringBuilder(PREFIX).append(kind);
        for (long number : numbers) {
            name.append('.').append(Long.toUnsignedString(number, Character.MAX_RADIX));
        }
        cursor.put(new Origin(name.toString(), tag), 0L);
    }

    /// Whether this name has the form of a mark.
    public static boolean isMark(Origin origin) {
        return parse(origin, 0) != null;
    }

    /// Returns null if this part of a cursor is a real origin.
    static @Nullable Mark parse(Origin origin, long number) {
        if (number != 0 || !origin.name().startsWith(PREFIX)) {
            return null;
        }
        String[] parts = origin.name().substring(PREFIX.length()).split("\\.", -1);
        List<Long> numbers = new ArrayList<>();
        try {
            for (int k = 1; k < parts.length; k++) {
                numbers.add(Long.parseUnsignedLong(parts[k], Character.MAX_RADIX));
            }
        } catch (NumberFormatException notAMark) {
            return null;
        }
        return parts[0].length() == 1 ? new Mark(parts[0].charAt(0), origin.tag(), numbers) : null;
    }
}
