package dev.rumor.wire.records;

import static dev.rumor.wire.SampleMessages.CLOCK;
import static dev.rumor.wire.SampleMessages.ORIGIN;
import static dev.rumor.wire.SampleMessages.OTHER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.RoundTrip;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunCodecTest {
    private static final Position PREVIOUS = new Position(30, -5);

    private final Run run =
            encode(40, CLOCK, SampleMessages.record("one"), new byte[0], SampleMessages.record("three"));

    private static Run encode(long first, long clock, byte[]... records) {
        return RunCodec.encode(
                new Effect.AppendOwn(ORIGIN, PREVIOUS, first, clock, List.of(new Run.Draft(List.of(records)))));
    }

    // --- records

    @Test
    void draftsAreCombinedToOneRun() throws MalformedException {
        Run.Draft first = new Run.Draft(List.of(record("a", "one"), record("", "")));
        Run.Draft second = new Run.Draft(List.of(record("b", "three")));
        Run encoded = RunCodec.encode(new Effect.AppendOwn(ORIGIN, PREVIOUS, 70, CLOCK, List.of(first, second)));
        assertThat(encoded.count()).isEqualTo(3);
        assertThat(encoded.first()).isEqualTo(70);
        assertThat(encoded.previous()).isEqualTo(PREVIOUS);
        assertThat(text(RoundTrip.record(encoded, 0))).isEqualTo(ORIGIN.recordId(70) + " a: one");
        assertThat(text(RoundTrip.record(encoded, 1))).isEqualTo(ORIGIN.recordId(71) + " : ");
        assertThat(text(RoundTrip.record(encoded, 2))).isEqualTo(ORIGIN.recordId(72) + " b: three");
        assertThat(encoded.length(1)).as("an empty record takes no bytes").isZero();
    }

    private static String text(StoredRecord record) {
        return record.id() + " " + record.topic() + ": " + new String(record.payload(), StandardCharsets.UTF_8);
    }

    @Test
    void eachRecordHasItsOwnTime() throws MalformedException {
        Run encoded = encode(40, 1_763_600_000_124L << 16, new byte[0], new byte[0]);
        assertThat(RoundTrip.record(encoded, 0).timeMillis()).isEqualTo(1_763_600_000_123L);
        assertThat(RoundTrip.record(encoded, 1).timeMillis()).isEqualTo(1_763_600_000_124L);
    }

    @Test
    void readersReceiveOnlyValidRecordsWithData() {
        byte[] garbage = {(byte) 0xff, (byte) 0xff};
        byte[] reservedKind = {0x08, 0x01};
        Run encoded = encode(101, CLOCK, record("t", "one"), garbage, reservedKind, record("t", "four"));
        assertThat(RecordCodec.readableRecords(encoded))
                .extracting(StoredRecord::number)
                .containsExactly(101L, 104L);
        assertThatThrownBy(() -> RoundTrip.record(encoded, 1))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(ORIGIN.recordId(102) + " is not a valid record");
    }

    @Test
    void aTopicOfMoreThan255BytesIsRefused() {
        assertThat(record("ü".repeat(127) + "x", "")).isNotEmpty();
        assertThatThrownBy(() -> record("ü".repeat(128), ""))
                .hasMessage("the topic has 256 bytes, and the limit is 255");
    }

    private static byte[] record(String topic, String text) {
        return RecordCodec.encode(topic, text.getBytes(StandardCharsets.UTF_8));
    }

    // --- running hash

    @Test
    void theHashCoversTheFieldsNamedInTheSchema() throws GeneralSecurityException {
        ByteBuffer covered = ByteBuffer.allocate(3 * 8 + 4 * 4 + run.bytes().length)
                .putLong(PREVIOUS.hash())
                .putLong(40)
                .putLong(CLOCK)
                .putInt(3)
                .putInt(run.length(0))
                .putInt(0)
                .putInt(run.length(2))
                .put(run.bytes());
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(covered.array());
        assertThat(run.end().hash()).isEqualTo(ByteBuffer.wrap(digest).getLong());
        assertThat(RunCodec.verify(run)).isTrue();
    }

    @Test
    void theHashDoesNotDependOnTheOrigin() {
        assertThat(RunCodec.verify(run.withOrigin(OTHER))).isTrue();
    }

    @Test
    void theHashDetectsEachChangedBitOfABlock() {
        changeEachBit(block(run));
    }

    @Test
    void theChecksumDetectsEachChangedBitOfABlock() {
        changeEachBit(block(RunCodec.withChecksum(run)));
    }

    private static void changeEachBit(byte[] block) {
        assertThat(isValid(block)).isTrue();
        for (int k = 0; k < 8 * block.length; k++) {
            byte[] changed = block.clone();
            changed[k / 8] ^= (byte) (1 << k % 8);
            boolean isPreviousNumber = k / 8 < 8;
            assertThat(isValid(changed) && !isPreviousNumber).as("bit " + k).isFalse();
        }
    }

    private static boolean isValid(byte[] block) {
        try {
            return RunCodec.isIntact(RunCodec.decodeBlock(ORIGIN, ByteBuffer.wrap(block)));
        } catch (MalformedException invalid) {
            return false;
        }
    }

    // --- blocks

    private static byte[] block(Run run) {
        ByteBuffer block = ByteBuffer.allocate(RunCodec.headerSize(run) + run.bytes().length);
        RunCodec.encodeHeader(run, block);
        block.put(run.bytes());
        assertThat(block.remaining()).isZero();
        return block.array();
    }

    @Test
    void aBlockIsDecodedAsItWasEncoded() throws MalformedException {
        for (Run each : List.of(run, encode(Position.MAX_NUMBER - 1, -1, new byte[1 << 20]))) {
            Run decoded = RunCodec.decodeBlock(OTHER, ByteBuffer.wrap(block(each)));
            assertThat(decoded).isEqualTo(each.withOrigin(OTHER));
            assertThat(decoded.clock()).isEqualTo(each.clock());
            assertThat(block(decoded)).isEqualTo(block(each));
        }
    }

    @Test
    void anInvalidBlockIsRefused() {
        byte[] block = block(run);
        for (int length = 0; length < block.length; length++) {
            ByteBuffer part = ByteBuffer.wrap(block, 0, length);
            assertThatThrownBy(() -> RunCodec.decodeBlock(ORIGIN, part)).isInstanceOf(MalformedException.class);
        }
        assertRefused(header(30, 0), "invalid run: ");
        assertRefused(header(30, 10, 0), "a run has 1 to 65536 records, not 0");
        assertRefused(header(30, 10, 65_537), "a run has 1 to 65536 records, not 65537");
        assertRefused(header(30, 10, -1), "a run has 1 to 65536 records, not -1");
        assertRefused(header(30, 10, 1, 9_000_000), "a record has at most 8389632 bytes, not 9000000");
        assertRefused(header(30, 10, 1, -1), "a record has at most 8389632 bytes, not -1");
        assertRefused(header(30, 10, 1, 1), "a run has 0 bytes, but its records have 1");
        assertRefused(header(30, -1, 1, 0), "invalid run: ");
        assertRefused(header(30, Long.MAX_VALUE, 1, 0), "invalid run: ");
        assertRefused(header(Position.MAX_NUMBER, 1, 1, 0), "invalid run: ");
        assertRefused(header(-1, 1, 1, 0), "invalid run: a record number is between 0 and 2^62 - 1, not -1");
    }

    private static void assertRefused(ByteBuffer block, String message) {
        assertThatThrownBy(() -> RunCodec.decodeBlock(ORIGIN, block))
                .isInstanceOf(MalformedException.class)
                .hasMessageStartingWith(message.equals("invalid run: ") ? "" : message);
    }

    /// A block without records.
    private static ByteBuffer header(long previous, long... numbers) {
        ByteBuffer block =
                ByteBuffer.allocate(200).putLong(previous).putLong(0).putLong(0).putLong(0);
        for (long number : numbers) {
            long rest = number;
            for (; rest >>> 7 != 0; rest >>>= 7) {
                block.put((byte) (rest | 0x80));
            }
            block.put((byte) rest);
        }
        return block.flip();
    }
}
