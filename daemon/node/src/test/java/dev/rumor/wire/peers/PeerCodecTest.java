package dev.rumor.wire.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.Golden;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.RunCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PeerCodecTest {

    private static final Message.Delivery DELIVERY = new Message.Delivery(false, false);

    @Test
    void eachTypeOfMessageHasASample() {
        assertThat(SampleMessages.ALL)
                .extracting(message -> (Object) message.getClass())
                .containsExactlyInAnyOrder((Object[]) Message.class.getPermittedSubclasses());
    }

    @Test
    void eachMessageIsDecodedAsItWasEncoded() throws MalformedException {
        for (Message message : SampleMessages.ALL) {
            assertThat(roundTrip(message)).isEqualTo(message);
        }
    }

    @Test
    void eachMessageCanBeDecodedFromADirectBuffer() throws MalformedException {
        for (Message message : SampleMessages.ALL) {
            byte[] frame = PeerCodec.encode(message);
            ByteBuffer direct =
                    ByteBuffer.allocateDirect(frame.length).put(frame).flip();
            assertThat(PeerCodec.decode(direct.position(Framing.LENGTH_BYTES))).isEqualTo(message);
        }
    }

    @Test
    void eachMessageHasTheRecordedBytes() throws IOException {
        Map<String, byte[]> frames = new LinkedHashMap<>();
        SampleMessages.ALL.forEach(
                message -> frames.put(message.getClass().getSimpleName(), PeerCodec.encode(message)));
        Golden.check("peer-frames.txt", frames);
    }

    @Test
    void aFrameStartsWithItsLength() {
        byte[] frame = PeerCodec.encode(SampleMessages.ALL.getFirst());
        assertThat(ByteBuffer.wrap(frame).getInt()).isEqualTo(frame.length - Framing.LENGTH_BYTES);
    }

    @Test
    void eachValueOfAnEnumerationIsDecoded() throws MalformedException {
        for (Message.Refusal.Reason reason : Message.Refusal.Reason.values()) {
            Message refusal = new Message.Refusal(reason, "", "");
            assertThat(roundTrip(refusal)).isEqualTo(refusal);
        }
        for (Removal.Reason reason : Removal.Reason.values()) {
            Message entries = new Message.Entries(List.of(new Removal(SampleMessages.ORIGIN, reason, 0, 0)), false);
            assertThat(roundTrip(entries)).isEqualTo(entries);
        }
        for (Message.TreeLink use : Message.TreeLink.values()) {
            assertThat(roundTrip(new Message.Attach(use))).isEqualTo(new Message.Attach(use));
        }
    }

    @Test
    void theLargestRecordNumberIsDecoded() throws MalformedException {
        Position last = new Position(Position.MAX_NUMBER, -1);
        Message vector = new Message.Vector(
                List.of(new Message.Stored(SampleMessages.ORIGIN, last, last, Integer.MAX_VALUE, -1)),
                false,
                false,
                false);
        assertThat(roundTrip(vector)).isEqualTo(vector);
    }

    @Test
    void anOriginIsEncodedOnlyOnce() {
        Origin origin = new Origin("n".repeat(64), 1);
        Message.Missing missing = new Message.Missing(origin, Position.START, 1);
        int one = PeerCodec.encode(new Message.Fetch(List.of(missing))).length;
        int two = PeerCodec.encode(new Message.Fetch(List.of(missing, missing))).length;
        assertThat(two - one).isLessThan(64);
    }

    @Test
    void aVectorOfAllOriginsThatANodeStoresFitsIntoAFrame() throws MalformedException {
        // At most 65,536 logs, and 1,000 more that result from branches.
        List<Message.Stored> stored = new ArrayList<>();
        for (int k = 0; k < 66_536; k++) {
            Position last = new Position(Position.MAX_NUMBER, k);
            Position committed = new Position(Position.MAX_NUMBER - 1, k);
            stored.add(new Message.Stored(longOrigin(k), last, committed, Integer.MAX_VALUE, -1));
        }
        Message vector = new Message.Vector(stored, true, true, true);
        assertThat(roundTrip(vector)).isEqualTo(vector);
    }

    private static Origin longOrigin(int k) {
        return new Origin(String.format("%064d", k), k);
    }

    @Test
    void aLongListOfReceiptsIsSentInSeveralFrames() throws MalformedException {
        List<Message.Receipt> receipts = new ArrayList<>();
        for (int k = 0; k < 200_000; k++) {
            receipts.add(new Message.Receipt(longOrigin(k), 1, k, SampleMessages.ORIGIN, new Position(1, k)));
        }
        List<Message.Receipt> decoded = new ArrayList<>();
        for (Message part : decodeFrames(PeerCodec.encode(new Message.Receipts(receipts)))) {
            decoded.addAll(((Message.Receipts) part).receipts());
        }
        assertThat(decoded).isEqualTo(receipts);
    }

    private static List<Message> decodeFrames(byte[] encoded) throws MalformedException {
        List<Message> decoded = new ArrayList<>();
        ByteBuffer frames = ByteBuffer.wrap(encoded);
        while (frames.hasRemaining()) {
            int length = frames.getInt();
            assertThat(length).isLessThanOrEqualTo(Framing.MAX_FRAME_BYTES);
            decoded.add(PeerCodec.decode(frames.slice(frames.position(), length)));
            frames.position(frames.position() + length);
        }
        return decoded;
    }

    @Test
    void aListOf10000MembersFitsIntoAFrame() throws MalformedException {
        Message entries =
                new Message.Entries(members(10_000, List.of("a".repeat(100) + ":7400", "10.0.0.1:7400")), true);
        assertThat(roundTrip(entries)).isEqualTo(entries);
    }

    @Test
    void aMemberListThatIsTooLargeForAFrameIsSentInSeveralFrames() throws MalformedException {
        List<Entry> members = members(10_000, Collections.nCopies(PeerCodec.MAX_ADDRESSES, "a".repeat(259)));
        List<Entry> decoded = new ArrayList<>();
        for (Message part : decodeFrames(PeerCodec.encode(new Message.Entries(members, true)))) {
            assertThat(((Message.Entries) part).isComplete()).isFalse();
            decoded.addAll(((Message.Entries) part).entries());
        }
        assertThat(decoded).isEqualTo(members);
    }

    private static List<Entry> members(int count, List<String> addresses) {
        List<Entry> members = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            members.add(new Member(longOrigin(k), Member.MAX_VERSION, true, k, false, addresses, "ü".repeat(64)));
        }
        return members;
    }

    @Test
    void aDecodedRunDoesNotReferToTheFrame() throws MalformedException {
        byte[] frame = PeerCodec.encode(new Message.Runs(DELIVERY, List.of(SampleMessages.run(1, "one", "two"))));
        Message.Runs decoded = (Message.Runs) PeerCodec.decode(ByteBuffer.wrap(frame, 4, frame.length - 4));
        Arrays.fill(frame, (byte) 0);
        assertThat(RunCodec.verify(decoded.runs().getFirst())).isTrue();
    }

    @Test
    void theLargestRecordFitsIntoAFrameWithTheLargestHeader() throws MalformedException {
        byte[] record = RecordCodec.encode("t".repeat(255), new byte[8 << 20]);
        Message runs = new Message.Runs(DELIVERY, List.of(largeRun(List.of(record))));
        assertThat(roundTrip(runs)).isEqualTo(runs);
    }

    @Test
    void theLargestBroadcastFitsIntoAFrame() throws MalformedException {
        byte[] record = RecordCodec.encode("t".repeat(255), new byte[(8 << 20) / 4096 - 255]);
        Message runs = new Message.Runs(DELIVERY, List.of(largeRun(Collections.nCopies(4096, record))));
        assertThat(roundTrip(runs)).isEqualTo(runs);
    }

    private static Run largeRun(List<byte[]> records) {
        Origin origin = new Origin("n".repeat(64), Origin.MAX_TAG);
        long first = Position.MAX_NUMBER - records.size();
        return RunCodec.encode(
                new Effect.AppendOwn(origin, new Position(1, -1), first, -1, List.of(new Run.Draft(records))));
    }

    @Test
    void aMessageThatIsTooLargeIsNotEncoded() {
        Run half = SampleMessages.run(1, "x".repeat(5 << 20));
        assertThatThrownBy(() -> PeerCodec.encode(new Message.Runs(DELIVERY, List.of(half, half))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a frame must have at most 9437184 bytes");
    }

    private static Message roundTrip(Message message) throws MalformedException {
        byte[] frame = PeerCodec.encode(message);
        return PeerCodec.decode(ByteBuffer.wrap(frame, Framing.LENGTH_BYTES, frame.length - Framing.LENGTH_BYTES));
    }
}
