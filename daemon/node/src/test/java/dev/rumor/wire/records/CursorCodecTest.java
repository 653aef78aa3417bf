package dev.rumor.wire.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.wire.Golden;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.MalformedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CursorCodecTest {

    private static final Origin WEB = new Origin("web-1", 123_456_789);
    private static final Origin OTHER = new Origin("db", 7);

    private final CursorCodec codec = new CursorCodec("default");
    private final Map<Origin, Long> cursor = new TreeMap<>(Map.of(WEB, SampleMessages.FIRST, OTHER, 0L));

    @Test
    void cursorsHaveTheRecordedText() throws IOException {
        Map<String, byte[]> golden = new LinkedHashMap<>();
        golden.put("start", bytes(codec.encode(Map.of())));
        golden.put("some", bytes(codec.encode(cursor)));
        golden.put("after", bytes(after(codec.encode(cursor), WEB, SampleMessages.FIRST + 1)));
        Golden.check("cursors.txt", golden);
    }

    private static byte[] bytes(String ascii) {
        return ascii.getBytes(StandardCharsets.US_ASCII);
    }

    private static String after(String cursor, Origin origin, long number) {
        return new CursorTracker(cursor).pass(origin.toString(), number, false);
    }

    @Test
    void anEncodedCursorCanBeDecoded() throws MalformedException {
        assertThat(codec.decode(codec.encode(Map.of()))).isEmpty();
        assertThat(codec.decode(codec.encode(cursor))).isEqualTo(cursor);
    }

    @Test
    void aCursorDoesNotDependOnThePreviousOne() throws MalformedException {
        codec.encode(Map.of(WEB, 1L));
        assertThat(codec.decode(codec.encode(Map.of(WEB, 2L)))).isEqualTo(Map.of(WEB, 2L));
        assertThat(codec.decode(codec.encode(Map.of(OTHER, 2L)))).isEqualTo(Map.of(OTHER, 2L));
    }

    @Test
    void theClientComputesTheCursorAfterEachRecord() throws MalformedException {
        CursorTracker tracker = new CursorTracker(codec.encode(cursor));
        Origin added = new Origin("web-1", 1);
        assertThat(codec.decode(tracker.pass(WEB.toString(), Position.MAX_NUMBER, false)))
                .isEqualTo(Map.of(WEB, Position.MAX_NUMBER, OTHER, 0L));
        assertThat(codec.decode(tracker.pass(added.toString(), 5, false)))
                .isEqualTo(Map.of(WEB, Position.MAX_NUMBER, OTHER, 0L, added, 5L));
        assertThat(codec.decode(tracker.pass(added.toString(), 6, false)))
                .isEqualTo(Map.of(WEB, Position.MAX_NUMBER, OTHER, 0L, added, 6L));
    }

    @Test
    void aCursorCanContainAllOriginsThatANodeStores() throws MalformedException {
        Map<Origin, Long> numbers = new LinkedHashMap<>();
        for (int k = 0; k < 100_000; k++) {
            numbers.put(new Origin("web-" + k, k), SampleMessages.FIRST + k);
        }
        assertThat(codec.decode(codec.encode(numbers))).isEqualTo(numbers);
    }

    @Test
    void aCursorNeedsNoQuotingInUrlsAndShells() {
        assertThat(codec.encode(cursor)).matches("[A-Za-z0-9._~/-]+");
    }

    @Test
    void aDamagedCursorIsRefused() {
        String whole = codec.encode(cursor);
        for (int k = 0; k < whole.length(); k++) {
            String changed = whole.substring(0, k) + (whole.charAt(k) == 'x' ? 'y' : 'x') + whole.substring(k + 1);
            String lost = whole.substring(0, k) + whole.substring(k + 1);
            String cut = whole.substring(0, k);
            for (String damaged : new String[] {changed, lost, cut}) {
                assertThatThrownBy(() -> codec.decode(damaged)).as(damaged).isInstanceOf(MalformedException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "~", "yesterday", "/0000000"})
    void anotherTextIsRefusedWithTheValidValues(String invalid) {
        assertThatThrownBy(() -> codec.decode(invalid))
                .hasMessage("the cursor must be one that Rumor has printed, or for records also start or now, not '"
                        + invalid + "'");
    }

    @Test
    void anInvalidCursorIsRefusedWithTheReason() {
        String encoded = codec.encode(cursor);
        assertThatThrownBy(() -> new CursorCodec("prod").decode(encoded))
                .hasMessage("the cursor belongs to the cluster 'default', not to 'prod'");
        assertThatThrownBy(() -> codec.decode(encoded.replaceFirst("web-1", "web-2")))
                .hasMessage("invalid cursor: checksum mismatch; copy the whole cursor");
        assertThatThrownBy(() -> codec.decode("A".repeat(5_000_000)))
                .hasMessage("a cursor has at most 4194304 characters, not 5000000");
    }

    @Test
    void invalidPartsWithAValidChecksumAreRefused() {
        assertThatThrownBy(() -> codec.decode(after(codec.encode(cursor), WEB, Position.MAX_NUMBER + 1)))
                .hasMessage("invalid cursor: '" + Long.toString(1L << 62, 36) + "' is not a record number");
        String unknown = new CursorTracker("default/0000000").pass("web 1~000001", 1, false);
        assertThatThrownBy(() -> codec.decode(unknown))
                .hasMessage("invalid cursor: an origin is the name of a node, a tilde and six digits, not"
                        + " 'web 1~000001'");
    }

    @Test
    void aSuffixReplacesNumbersUnlessAStepIsIncomplete() throws MalformedException {
        Origin known = new Origin("known", 1);
        Origin added = new Origin("added", 2);
        String start = codec.encode(Map.of(known, 5L)) + "," + added.recordId(3);
        String step = "," + known.recordId(9);

        assertThat(codec.decode(start + step)).isEqualTo(Map.of(known, 9L, added, 3L));
        for (int length = 1; length < step.length(); length++) {
            String cut = start + step.substring(0, length);
            assertThatThrownBy(() -> codec.decode(cut)).hasMessageStartingWith("invalid suffix of the cursor: ");
        }
    }
}
