package dev.rumor.client;

import dev.rumor.client.wire.Format1Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The id of a record, for example `web-1~0k3f9x/e3k9x0a1b2c4`.
///
/// The ids of an origin sort like their records, and are never used twice. Records of one broadcast have
/// consecutive numbers. Between other records, there can be unused numbers.
///
/// @param origin the data directory where the record was written: the name of its node, a tilde, and a tag
/// @param number at least 1 and less than 2^62; printed with twelve digits in base 36
public record RecordId(String origin, long number) {

    private static final long MAX_NUMBER = (1L << 62) - 1;
    private static final int NUMBER_DIGITS = 12;

    private static final Pattern FORMAT =
            Pattern.compile("([A-Za-z0-9._-]{1,64}~[0-9a-z]{6})/([0-9a-z]{" + NUMBER_DIGITS + "})");

    public RecordId {
        Arguments.required(origin, "origin");
    }

    /// Parses the result of [#toString]. For an id of release 0.1, returns the id of the migrated record.
    ///
    /// @throws IllegalArgumentException if the text is not a record id; the message is for users
    public static RecordId parse(String text) {
        Arguments.required(text, "text");
        Matcher parts = FORMAT.matcher(text);
        if (parts.matches()) {
            // Twelve digits in base 36 always fit into a long.
            long number = Long.parseLong(parts.group(2), Character.MAX_RADIX);
            if (number >= 1 && number <= MAX_NUMBER) {
                return new RecordId(parts.group(1), number);
            }
        }
        Optional<Format1Id> old = Format1Id.parse(text);
        if (old.isPresent()) {
            return new RecordId(old.get().origin(), old.get().number());
        }
        throw new IllegalArgumentException("'" + text
                + "' is not a record id: use an id that broadcast or set has printed, as in web-1~0k3f9x/e3k9x0a1b2c4");
    }

    /// The name of the node where the record was broadcast.
    public String node() {
        int end = origin.indexOf('~');
        return end < 0 ? origin : origin.substring(0, end);
    }

    /// Formats a record number as in an id.
    public static String format(long number) {
        String digits = Long.toString(number, Character.MAX_RADIX);
        return "0".repeat(Math.max(0, NUMBER_DIGITS - digits.length())) + digits;
    }

    @Override
    public String toString() {
        return origin + "/" + format(number);
    }
}
