package dev.rumor.wire.entries;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.proto.entries.v1.EvidenceFile;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.LivenessCodec;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// The knowledge about its checks that a process leaves to the next one.
///
/// @param bootId changes with each boot of the host; empty if it is unknown
/// @param runningMillis when the checks last ran, in milliseconds since 1970
/// @param deadlines when each TTL check expires, by the key that it has in a notice
@NullMarked
public record CheckEvidence(String bootId, long runningMillis, HealthNotice notice, Map<Long, Long> deadlines) {

    public static final CheckEvidence NONE = new CheckEvidence("", 0, HealthNotice.NONE, Map.of());

    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    public CheckEvidence with(HealthNotice other) {
        return new CheckEvidence(bootId, runningMillis, other, deadlines);
    }

    /// The length, the checksum, and an `EvidenceFile`.
    public byte[] encode() {
        byte[] content = EvidenceFile.newBuilder()
                .setBootId(bootId)
                .setRunningMs(runningMillis)
                .setNotice(LivenessCodec.encode(notice))
                .putAllDeadlinesMs(deadlines)
                .build()
                .toByteArray();
        return ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(content.length)
                .putInt(checksum(ByteBuffer.wrap(content)))
                .put(content)
                .array();
    }

    /// Ignores further bytes. Returns [#NONE] after an interrupted write, or any other damage.
    public static CheckEvidence decode(byte[] bytes) {
        try {
            ByteBuffer all = ByteBuffer.wrap(bytes);
            ByteBuffer content = all.slice(HEADER_BYTES, all.getInt(0));
            if (checksum(content.duplicate()) != all.getInt(Integer.BYTES)) {
                return NONE;
            }
            EvidenceFile file = EvidenceFile.parseFrom(content);
            return new CheckEvidence(
                    file.getBootId(),
                    file.getRunningMs(),
                    LivenessCodec.decode(file.getNotice()),
                    file.getDeadlinesMsMap());
        } catch (IndexOutOfBoundsException | InvalidProtocolBufferException | MalformedException damaged) {
            return NONE;
        }
    }

    private static int checksum(ByteBuffer content) {
        CRC32C sum = new CRC32C();
        sum.update(content);
        return (int) sum.getValue();
    }
}
