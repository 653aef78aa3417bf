package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.RecordBatch;
import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.wire.mapping.ProtobufMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Converts each type of value to protobuf and back. The result must be equal to the original value.
class ProtobufMapperTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Instant TIME = Instant.ofEpochMilli(1_700_000_000_007L);
    private static final RecordId ID = new RecordId("n1~0k3f9x", 42);
    private static final Receipts RECEIPTS = new Contents.OfReceipts(2, 3, List.of("n2")).result();

    @Test
    void convertsWaits() {
        assertThat(RecordMessages.encode(Wait.local())).isEmpty();
        for (Wait wait : List.of(Wait.members(3, SECOND), Wait.majority(SECOND), Wait.all(SECOND))) {
            assertThat(ProtobufMapper.fromProtobuf(RecordMessages.encode(wait).orElseThrow()))
                    .isEqualTo(wait);
        }
    }

    @Test
    void convertsAcknowledgements() {
        Acknowledgement stored = new Contents.OfAcknowledgement(ID, 2, true, Optional.empty()).result();
        Acknowledgement timedOut = new Contents.OfAcknowledgement(ID, 2, false, Optional.of(RECEIPTS)).result();
        assertThat(convert(stored, Wait.local())).isEqualTo(stored);
        assertThat(convert(stored, Wait.all(SECOND))).isEqualTo(stored);
        assertThat(convert(timedOut, Wait.all(SECOND))).isEqualTo(timedOut);
    }

    private static Acknowledgement convert(Acknowledgement acknowledgement, Wait wait) {
        return RecordMessages.fromProtobuf(ProtobufMapper.toProtobuf(acknowledgement, wait), wait);
    }

    @Test
    void convertsReceipts() {
        assertThat(RecordMessages.fromProtobuf(ProtobufMapper.toProtobuf(RECEIPTS)))
                .isEqualTo(RECEIPTS);
    }

    @Test
    void convertsBatchesOfRecords() {
        ReceivedRecord record = new Contents.OfReceivedRecord(ID, "topic", new byte[] {0, -1}, TIME, "").result();
        RecordRange gap = new RecordRange(new RecordId("n2~000007", 1), 3);
        RecordBatch batch = new RecordBatch("rumor/0000000", List.of(record), Optional.of(gap), true);
        ReadReply reply = ProtobufMapper.toProtobuf(batch);
        assertThat(reply.getCursor()).isEqualTo(batch.startCursor());
        assertThat(reply.getEnd()).isTrue();
        assertThat(RecordMessages.steps(reply)).isEqualTo(batch.steps().toList());
        assertThat(batch.events().map(ReadEvent::cursor))
                .satisfiesExactly(
                        cursor -> assertThat(cursor).startsWith("rumor/n1~0k3f9x/000000000016/"),
                        cursor ->
                                assertThat(cursor).startsWith("rumor/n1~0k3f9x/000000000016/n2~000007/000000000003/"));
    }
}
