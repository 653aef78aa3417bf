package dev.rumor.client.consumers;

import dev.rumor.client.RecordId;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// Describes a broadcast, so that its sender can wait for the consumers after the log has deleted the record.
@NullMarked
public record SentRecord(RecordId id, String topic, int checksum) {

    public static SentRecord of(RecordId id, String topic, byte[] payload) {
        return new SentRecord(id, topic, checksum(payload));
    }

    public static int checksum(byte[] payload) {
        CRC32C sum = new CRC32C();
        sum.update(payload);
        return (int) sum.getValue();
    }
}
