package dev.rumor.state.entry;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.rumor.protocol.log.Origin;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateRecordTest {

    private static final Writes SEEN = new Writes(
            3,
            List.of(
                    new WriteVersion(7, new StateRecordId(new Origin("web-2", 300), 400)),
                    new WriteVersion(6, new StateRecordId(new Origin("web-1", 1), 5))));

    private static final StateRecord RECORD = new StateRecord(
            1L << 40,
            List.of(
                    new Change("a", "on".getBytes(UTF_8), Lifetime.PERMANENT, SEEN),
                    new Change("b", null, Lifetime.PERMANENT, new Writes(0, List.of())),
                    new Change("ä", new byte[0], Lifetime.until(1_000), new Writes(0, List.of())),
                    new Change("ö", new byte[1], Lifetime.WHILE_UP, new Writes(0, List.of()))));

    /// Other releases must be able to read these bytes. Never change them without a new format number.
    private static final String BYTES = "01" + "808080808020" + "04"
            + "0161" + "036f6e" + "00" + "03" + "02" + "07" + "057765622d32" + "ac02" + "9003" + "06" + "057765622d31"
            + "01" + "05"
            + "0162" + "00" + "00" + "00" + "00"
            + "02c3a4" + "01" + "02e807" + "00" + "00"
            + "02c3b6" + "0200" + "01" + "00" + "00";

    @Test
    void the_format_does_not_change() {
        assertThat(HexFormat.of().formatHex(RECORD.encode())).isEqualTo(BYTES);
    }

    @Test
    void a_decoded_record_is_equal() throws InvalidStateException {
        StateRecord decoded = StateRecord.decode(RECORD.encode());
        assertThat(decoded).usingRecursiveComparison().isEqualTo(RECORD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                        | the data ends too early, after 0 bytes
        030000          | this data has format 3, but this release supports only 1 to 2; update Rumor on this host
        020000020100    | this data needs the field 1, which this release lacks; update Rumor on this host
        0200000404000200 | the fields are not sorted
        02000003080100  | the flags have 1 bytes instead of 8
        0200008120      | the size of the attributes is 4097, the limit is 4096
        010001020161    | the key contains a control character
        0100            | the data ends too early, after 2 bytes
        010000ff        | there are more bytes after the last change
        0100ffffff7f    | the data ends too early, after 6 bytes
        010001ffffffff7f | a length of 34359738367 bytes is more than the remaining 0
        01000100        | a key needs at least one character
        0100010107      | the key contains a control character
        01000101ff      | a text is not valid UTF-8
        01000201610000000001610000000000 | the keys are not sorted
        010001016100000021 | the number of writers is 33, the limit is 32
        01ffffffffffffffff7f | the timestamp is 9223372036854775807, the limit is 4611686018427387904
        01ffffffffffffffffff01 | the number at byte 10 is too large
        """)
    void invalid_bytes_are_rejected_with_the_reason(String hex, String reason) {
        byte[] bytes = HexFormat.of().parseHex(hex == null ? "" : hex);
        assertThatThrownBy(() -> StateRecord.decode(bytes))
                .isInstanceOf(InvalidStateException.class)
                .hasMessage(reason);
    }

    /// Decoding either succeeds or throws the checked exception. A valid result can be encoded again.
    @Test
    void random_bytes_cause_no_other_exception() {
        Random random = new Random(1);
        byte[] valid = RECORD.encode();
        int decoded = 0;
        for (int k = 0; k < 200_000; k++) {
            byte[] bytes = Arrays.copyOf(valid, random.nextInt(4) == 0 ? random.nextInt(valid.length) : valid.length);
            for (int changes = random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                byte[] encoded = StateRecord.decode(bytes).encode();
                assertArrayEquals(encoded, StateRecord.decode(encoded).encode()); // AssertJ would box each byte
                decoded++;
            } catch (InvalidStateException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        assertThat(decoded).isBetween(10_000, 190_000);
    }
}
