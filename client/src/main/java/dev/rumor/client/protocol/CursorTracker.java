package dev.rumor.client.protocol;

import dev.rumor.client.RecordId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.CRC32C;

/// Computes the cursor after each record of a batch. The node sends only the cursor before the batch;
/// `ReadReply` in client.proto describes the computation.
public final class CursorTracker {

    private static final int CHECKSUM_DIGITS = 7;

    /// The cursor without its checksum. The number of each origin has a fixed length.
    private final StringBuilder text;

    /// @param cursor the cursor before the first record
    public CursorTracker(String cursor) {
        text = new StringBuilder(cursor);
        text.setLength(Math.max(0, cursor.lastIndexOf('/')));
    }

    /// @return the cursor after this record
    public String advance(RecordId record) {
        return advance(record, record.number());
    }

    /// @param first the id of the first of several records
    /// @param last the number of the last one
    /// @return the cursor after these records
    String advance(RecordId first, long last) {
        String digits = RecordId.format(last);
        // Only origins contain a tilde, so nothing else in the cursor is equal to this text.
        String origin = "/" + first.origin() + "/";
        int start = text.indexOf(origin);
        if (start < 0) {
            text.append(origin).append(digits);
        } else {
            int number = start + origin.length();
            text.replace(number, number + digits.length(), digits);
        }
        return withChecksum(text.toString());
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
        Map<String, String> numbers = new HashMap<>();
        String[] parts = cursor.split("/");
        for (int k = 1; k + 2 < parts.length; k += 2) {
            if (!parts[k + 1].equals(RecordId.format(0))) {
                numbers.put(parts[k], parts[k + 1]);
            }
        }
        return numbers;
    }

    private static String withChecksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        String digits = Long.toString(checksum.getValue(), Character.MAX_RADIX);
        return text + "/" + "0".repeat(CHECKSUM_DIGITS - digits.length()) + digits;
    }
}
