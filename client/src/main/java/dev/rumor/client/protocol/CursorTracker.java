package dev.rumor.client.protocol;

import dev.rumor.client.RecordId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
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

    /// Whether both cursors contain records of one origin. Otherwise one of the nodes may have lost its data.
    public static boolean shareOrigin(String one, String other) {
        return !Collections.disjoint(origins(one), origins(other));
    }

    private static Set<String> origins(String cursor) {
        Set<String> origins = new HashSet<>();
        String[] parts = cursor.split("/");
        for (int k = 1; k + 2 < parts.length; k += 2) {
            if (!parts[k + 1].equals(RecordId.format(0))) {
                origins.add(parts[k]);
            }
        }
        return origins;
    }

    private static String withChecksum(String text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text.getBytes(StandardCharsets.UTF_8));
        String digits = Long.toString(checksum.getValue(), Character.MAX_RADIX);
        return text + "/" + "0".repeat(CHECKSUM_DIGITS - digits.length()) + digits;
    }
}
