package dev.rumor.wire.questions;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.proto.peer.v2.HandlingQuery;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.questions.ConsumerCodec.Inquiry;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConsumerCodecTest {

    private static HandlingQuery query(Long... numbers) throws Exception {
        Inquiry inquiry = new Inquiry(new Subject(new Origin("n1", 1), List.of(numbers), "a", 7, false), List.of(), 0);
        byte[] encoded = ConsumerCodec.encode(inquiry);
        assertThat(ConsumerCodec.decodeInquiry(encoded)).hasValue(inquiry);
        return HandlingQuery.parseFrom(encoded);
    }

    @Test
    void theNumbersOfABatchCannotOverflow() {
        HandlingQuery query = HandlingQuery.newBuilder()
                .setOrigin("a~000001")
                .setBatchStart(Long.MAX_VALUE)
                .setBatchOffsets(ByteString.copyFrom(new byte[] {3}))
                .build();

        assertThat(ConsumerCodec.decodeInquiry(query.toByteArray())).isEmpty();
        assertThat(ConsumerCodec.decodeInquiry(
                        query.toBuilder().setBatchStart(1).build().toByteArray()))
                .isPresent();
    }

    @Test
    void onlyAQuestionAboutOneRecordHasANumber() throws Exception {
        byte[] payload = {1, 2, 3};
        assertThat(Subject.checksum(0, ByteBuffer.wrap(payload))).isEqualTo(SentRecord.checksum(payload));
        assertThat(query(10L).getNumber()).isEqualTo(10);
        assertThat(query(10L, 12L, 4_105L).getNumber()).isZero();
    }

    @Test
    void theOffsetsOfABatchBeginWithZeroAndAreLimited() throws Exception {
        BitSet tooMany = new BitSet();
        tooMany.set(0, 4_097);
        for (byte[] offsets : List.of(new byte[] {0}, new byte[] {2}, tooMany.toByteArray())) {
            HandlingQuery invalid = query(1L, 2L).toBuilder()
                    .setBatchOffsets(ByteString.copyFrom(offsets))
                    .build();
            assertThat(ConsumerCodec.decodeInquiry(invalid.toByteArray())).isEmpty();
        }
    }
}
