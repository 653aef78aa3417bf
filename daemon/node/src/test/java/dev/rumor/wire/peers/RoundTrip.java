package dev.rumor.wire.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import dev.rumor.wire.records.StoredRecord;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/// Decodes bytes, encodes the result, and decodes it again. Both results must be equal. For invalid bytes, the
/// decoder must report an error.
public final class RoundTrip {

    private RoundTrip() {}

    public static Message checkPeerFrame(ByteBuffer frame) throws MalformedException {
        Message message = PeerCodec.decode(frame);
        if (message instanceof Message.Runs) {
            assertThatCode(() -> assertThat(PeerCodec.decodeProtobuf(frame)).isEqualTo(message))
                    .doesNotThrowAnyException();
        }
        byte[] encoded = PeerCodec.encode(message);
        if (message instanceof Message.Runs runs
                && runs.runs().stream().map(Run::origin).distinct().count() == 1) {
            ByteBuffer direct = ByteBuffer.allocate(RunsFrame.size(runs));
            RunsFrame.encode(runs, direct);
            assertThat(direct.array()).isEqualTo(encoded);
        }
        Message decodedAgain = PeerCodec.decode(content(encoded));
        if (!decodedAgain.equals(message) || !Arrays.equals(PeerCodec.encode(decodedAgain), encoded)) {
            throw new AssertionError(message + " was decoded as " + decodedAgain);
        }
        return message;
    }

    public static StoredRecord record(Run run, int k) throws MalformedException {
        return RecordCodec.decode(run, k, IntStream.range(0, k).map(run::length).sum());
    }

    /// Checks that [RecordCodec#readableRecords] returns the same records as decoding them one by one.
    public static void checkRun(Run run) {
        assertThat(RunCodec.verify(run)).isTrue();
        List<StoredRecord> readable = new ArrayList<>();
        for (int k = 0; k < run.count(); k++) {
            try {
                StoredRecord record = record(run, k);
                if (record.kind() == StoredRecord.DATA) {
                    readable.add(record);
                }
            } catch (MalformedException invalid) {
                assertThat(invalid.getMessage()).isNotBlank();
            }
        }
        assertThat(RecordCodec.readableRecords(run)).zipSatisfy(readable, (scanned, decoded) -> {
            assertThat(scanned).hasToString(decoded.toString());
            assertThat(scanned.payload()).isEqualTo(decoded.payload());
        });
    }

    static ByteBuffer content(byte[] frame) {
        return ByteBuffer.wrap(frame, Framing.LENGTH_BYTES, frame.length - Framing.LENGTH_BYTES);
    }
}
