package dev.rumor.trial.consumers;

import java.nio.ByteBuffer;

/// The records of one round. Each payload begins with its index, so that a reader can check the order.
record NumberedRecords(int count, int payloadBytes) {

    byte[] payload(int index) {
        return ByteBuffer.allocate(payloadBytes).putInt(index).array();
    }

    void check(int index, byte[] payload) {
        int found = ByteBuffer.wrap(payload).getInt();
        if (found != index || payload.length != payloadBytes) {
            throw new IllegalStateException("expected record %d of %d bytes, but got record %d of %d bytes"
                    .formatted(index, payloadBytes, found, payload.length));
        }
    }
}
