package dev.rumor.client.wire;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Follows the cursor of one reader or watcher. The node sends only the cursor before a batch of records, and of a
/// long cursor only a *suffix* for the previous one. `ReadReply` in client.proto describes both computations.
///
/// Only [#cursor] takes time for each origin.
@NullMarked
public final class CursorTracker {

    /// The maximum length of a cursor.
    public static final int MAX_CHARACTERS = 4 << 20;

    /// A cursor of up to this length passes every usual proxy in a URL or a header, and never gets a suffix.
    public static final int SHORT_CHARACTERS = 4 << 10;

    /// Begins each step of a suffix.
    public static final String STEP = ",";

    private static final int CHECKSUM_DIGITS = 7;

    private static final String NO_RECORD = "000000000000";

    /// For more steps, splitting the cursor once is faster than a search for each.
    private static final int MAX_SEARCHES = 8;

    /// The cursor without the [#pending] steps.
    private String whole;

    /// The new number of each origin; empty to remove the origin.
    private final Map<String, String> pending = new LinkedHashMap<>();

    /// The steps since the last [#cursorOrSuffix]; null if its next result must be a whole cursor.
    private @Nullable StringBuilder suffix;

    /// The length of the suffixes that it has returned since the last whole cursor.
    private int returnedCharacters;

    /// @param cursor the cursor before the first record
    public CursorTracker(String cursor) {
        whole = cursor;
    }

    /// A suffix can be empty.
    public static boolean isSuffix(String cursorOrSuffix) {
        return cursorOrSuffix.isEmpty() || cursorOrSuffix.startsWith(STEP);
    }

    public void update(String cursorOrSuffix) {
        if (!isSuffix(cursorOrSuffix)) {
            whole = cursorOrSuffix;
            pending.clear();
            suffix = null;
        } else if (!cursorOrSuffix.isEmpty()) {
            for (String step : cursorOrSuffix.substring(1).split(STEP)) {
                int slash = step.indexOf('/');
                pending.put(slash < 0 ? step : step.substring(0, slash), slash < 0 ? "" : step.substring(slash + 1));
            }
            if (suffix != null) {
                suffix.append(cursorOrSuffix);
            }
        }
    }

    /// Moves behind the record with this id, and returns [#cursor] or [#cursorOrSuffix].
    public String pass(String origin, long number, boolean allowsSuffix) {
        if (pending.isEmpty() && whole.length() <= SHORT_CHARACTERS && replaceNumber(origin, number)) {
            suffix = null;
            return whole;
        }
        byte[] digits = new byte[NO_RECORD.length()];
        putDigits(digits, 0, digits.length, number);
        update(STEP + origin + "/" + new String(digits, StandardCharsets.UTF_8));
        return allowsSuffix ? cursorOrSuffix() : cursor();
    }

    /// The usual step changes only the digits of one origin and of the checksum. A reader does this for each record.
    ///
    /// @return false if the cursor lacks the origin or has another form than a node gives it; it is then unchanged
    private boolean replaceNumber(String origin, long number) {
        int part = whole.indexOf("/" + origin + "/");
        int start = part + origin.length() + 2;
        int end = start + NO_RECORD.length();
        byte[] text = whole.getBytes(StandardCharsets.UTF_8);
        if (part < 0
                || text.length != whole.length()
                || whole.indexOf('/', start) != end
                || text[text.length - CHECKSUM_DIGITS - 1] != '/') {
            return false;
        }
        putDigits(text, start, end, number);
        whole = withChecksum(text);
        return true;
    }

    /// Returns the text to append to the earlier results, or a whole cursor before they become twice as long as that.
    public String cursorOrSuffix() {
        String steps = suffix == null ? null : suffix.toString();
        suffix = new StringBuilder();
        if (steps == null
                || whole.length() <= SHORT_CHARACTERS
                || returnedCharacters + steps.length() > whole.length()) {
            returnedCharacters = 0;
            return cursor();
        }
        returnedCharacters += steps.length();
        return steps;
    }

    /// The whole cursor, in the form that every release accepts.
    public String cursor() {
        if (!pending.isEmpty()) {
            String parts = pending.size() > MAX_SEARCHES ? mergeSteps() : searchSteps();
            whole = withChecksum((parts + "/" + "0".repeat(CHECKSUM_DIGITS)).getBytes(StandardCharsets.UTF_8));
            pending.clear();
        }
        return whole;
    }

    private String searchSteps() {
        StringBuilder text = new StringBuilder(whole);
        text.setLength(Math.max(0, whole.lastIndexOf('/')));
        pending.forEach((origin, number) -> {
            // Only origins contain a tilde, so nothing else in the cursor is equal to this text.
            String prefix = "/" + origin + "/";
            String part = number.isEmpty() ? "" : prefix + number;
            int start = text.indexOf(prefix);
            if (start < 0) {
                text.append(part);
            } else {
                int end = text.indexOf("/", start + prefix.length());
                text.replace(start, end < 0 ? text.length() : end, part);
            }
        });
        return text.toString();
    }

    private String mergeSteps() {
        Map<String, String> parts = parts(whole);
        parts.putAll(pending);
        parts.values().removeIf(String::isEmpty);
        StringJoiner text = new StringJoiner("/").add(whole.split("/", 2)[0]);
        parts.forEach((origin, number) -> text.add(origin).add(number));
        return text.toString();
    }

    /// Whether both cursors contain records of one origin, and the later one is behind for none of them. Otherwise the
    /// node may have lost its data, or was restored from a backup.
    public static boolean continues(String earlier, String later) {
        Map<String, String> shared = numbers(earlier);
        Map<String, String> current = numbers(later);
        shared.keySet().retainAll(current.keySet());
        return !shared.isEmpty()
                && shared.entrySet().stream()
                        .allMatch(each -> each.getValue().compareTo(current.get(each.getKey())) <= 0);
    }

    /// All numbers have the same length, so their texts have the same order.
    private static Map<String, String> numbers(String cursor) {
        Map<String, String> numbers = parts(cursor);
        numbers.values().removeIf(NO_RECORD::equals);
        return numbers;
    }

    private static Map<String, String> parts(String cursor) {
        Map<String, String> numbers = new LinkedHashMap<>();
        String[] parts = cursor.split("/");
        for (int k = 1; k + 2 < parts.length; k += 2) {
            numbers.put(parts[k], parts[k + 1]);
        }
        return numbers;
    }

    /// @param text a cursor, whose checksum this method overwrites
    private static String withChecksum(byte[] text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text, 0, text.length - CHECKSUM_DIGITS - 1);
        putDigits(text, text.length - CHECKSUM_DIGITS, text.length, checksum.getValue());
        return new String(text, StandardCharsets.UTF_8);
    }

    private static void putDigits(byte[] text, int start, int end, long number) {
        long rest = number;
        for (int k = end - 1; k >= start; k--, rest /= Character.MAX_RADIX) {
            text[k] = (byte) Character.forDigit((int) (rest % Character.MAX_RADIX), Character.MAX_RADIX);
        }
    }
}
