package dev.rumor.trial.consumers;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.HexFormat;

/// The records of one round. Each payload begins with its index in hexadecimal, so that a reader can check the order.
/// It is text, because JSON would enlarge other bytes.
record NumberedRecords(int count, int payloadBytes) {

    static final int INDEX_BYTES = 8;

    byte[] payload(int index) {
        byte[] payload = Arrays.copyOf(HexFormat.of().toHexDigits(index).getBytes(US_ASCII), payloadBytes);
        Arrays.fill(payload, INDEX_BYTES, payloadBytes, (byte) 'x');
        return payload;
    }

    void check(int index, byte[] payload) {
        int found = HexFormat.fromHexDigits(new String(payload, 0, INDEX_BYTES, US_ASCII));
        if (found != index || payload.length != payloadBytes) {
            throw new IllegalStateException("expected record %d of %d bytes, but got record %d of %d bytes"
                    .formatted(index, payloadBytes, found, payload.length));
        }
    }
}
