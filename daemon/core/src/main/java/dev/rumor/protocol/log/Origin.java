package dev.rumor.protocol.log;

/// A data directory that writes records, identified by the name of its node and a random tag.
///
/// A directory gets a new tag if it is empty, if it was removed from the cluster, or if it has lost records that
/// other members have. Record numbers of an origin are therefore never used twice.
///
/// @param tag from 0 to [#MAX_TAG]
public record Origin(String name, int tag) implements Comparable<Origin> {

    public static final int MAX_TAG = Integer.MAX_VALUE;

    private static final int MAX_NAME_LENGTH = 64;
    private static final int TAG_DIGITS = 6;
    private static final int NUMBER_DIGITS = 12;

    public Origin {
        if (!isName(name)) {
            throw new IllegalArgumentException(
                    "a name has 1 to 64 characters of A-Z a-z 0-9 . _ -, not '" + name + "'");
        }
        if (tag < 0) {
            throw new IllegalArgumentException("a tag is at least 0, not " + tag);
        }
    }

    /// Whether `text` can name a node: 1 to 64 characters of `A-Z a-z 0-9 . _ -`, but not `.` or `..`, because
    /// names become parts of paths.
    public static boolean isName(String text) {
        if (text == null || text.isEmpty() || text.length() > MAX_NAME_LENGTH) {
            return false;
        }
        for (int k = 0; k < text.length(); k++) {
            if (!isNameCharacter(text.charAt(k))) {
                return false;
            }
        }
        return !text.equals(".") && !text.equals("..");
    }

    private static boolean isNameCharacter(char c) {
        boolean isLetter = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z';
        return isLetter || c >= '0' && c <= '9' || c == '.' || c == '_' || c == '-';
    }

    /// The id of a record, such as `web-1~0k3f9x/e3k9x0a1b2c4`. The ids of an origin have the same length, and
    /// sort like their numbers.
    public String recordId(long number) {
        return this + "/" + digits(number, NUMBER_DIGITS);
    }

    private static String digits(long value, int length) {
        char[] digits = new char[length];
        long rest = value;
        for (int k = length - 1; k >= 0; k--) {
            digits[k] = Character.forDigit((int) (rest % Character.MAX_RADIX), Character.MAX_RADIX);
            rest /= Character.MAX_RADIX;
        }
        return new String(digits);
    }

    // The generated methods of records are linked at their first call, which delays the start of a process.

    @Override
    public boolean equals(Object other) {
        return other == this || other instanceof Origin that && tag == that.tag && name.equals(that.name);
    }

    /// Peers exchange this value in the ids of reports, so it must not change.
    @Override
    public int hashCode() {
        return 31 * name.hashCode() + tag;
    }

    @Override
    public int compareTo(Origin other) {
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : Integer.compare(tag, other.tag);
    }

    @Override
    public String toString() {
        return name + "~" + digits(tag, TAG_DIGITS);
    }
}
