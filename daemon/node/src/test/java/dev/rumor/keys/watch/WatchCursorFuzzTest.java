package dev.rumor.keys.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.fuzz.FuzzTarget;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.LocalWrites;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.map.RetiredList;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.CursorCodec;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.params.provider.MethodSource;

/// The cursors with which watchers and jobs resume. An input has no checksum, which would stop most changes. See
/// [FuzzTarget].
class WatchCursorFuzzTest {

    private static final Origin WRITER = new Origin("a", 1);
    private static final RetiredList RETIRED = RetiredList.of(0, List.of(new StateRecordId(new Origin("old", 2), 5)));

    private static final StateMap MAP = new StateMap();
    private static final String EARLY = write(1, Draft.put("kept", new byte[1]), Draft.put("deleted", new byte[1]));
    private static final String LATE = write(
            2,
            Draft.delete("deleted"),
            new Draft("up", new byte[1], Lifetime.WHILE_UP, null, Attributes.NONE),
            new Draft("ttl", new byte[1], Lifetime.until(9_000_000), null, Attributes.NONE),
            RETIRED.toDraft(),
            new RetiredList.Chain(RETIRED.id(), 1).toDraft());
    private static final ShownKeys KEYS = new ShownKeys(MAP.snapshot(), StagedKeys.NONE);

    private static final FuzzTarget CURSORS = new FuzzTarget(400)
            .text(
                    "cursor of a watch",
                    Stream.concat(
                                    Stream.of("/", "~", ".", "1", "z", ".0", ".3w5e11264sgsf", "000000000000"),
                                    Stream.of("v", "t", "u", "a", "f", "l", "s", "r")
                                            .flatMap(kind -> Stream.of(
                                                    kind, "/_." + kind + ".1.3w5e11264sgsf.0~000000/000000000000")))
                            .toList(),
                    WatchCursorFuzzTest::resume,
                    EARLY,
                    LATE,
                    LATE + "/_.r." + Long.toUnsignedString(RETIRED.id(), 36) + ".1.5~000000/000000000000",
                    EARLY + "," + WRITER.recordId(2) + ",_.v.1.2~000000");

    /// Returns the cursor after the write.
    private static String write(long number, Draft... drafts) {
        long millis = 1_000_000 + number;
        Preparation prepared =
                new LocalWrites(MAP, new Limits(100, 1 << 20, 1_000)).prepare(List.of(drafts), Attributes.NONE, millis);
        MAP.apply(
                new StateRecordId(WRITER, number),
                millis << Run.CLOCK_COUNTER_BITS,
                ((Preparation.Ready) prepared).record());
        String cursor = new CursorCodec("prod").encode(MAP.snapshot().cursor());
        return cursor.substring(0, cursor.lastIndexOf('/'));
    }

    static Stream<byte[]> cursors() {
        return CURSORS.samples();
    }

    @MethodSource("cursors")
    @FuzzTest
    void anyCursorResumesAWatchOrIsRefused(byte[] input) {
        CURSORS.run(input);
    }

    private static boolean resume(byte[] input) throws MalformedException {
        CursorCodec codec = new CursorCodec("prod");
        Map<Origin, Long> cursor;
        try {
            cursor = codec.decode(withChecksum(new String(input, UTF_8)));
        } catch (MalformedException refused) {
            assertThat(refused.getMessage()).isNotBlank().hasSizeLessThan(500);
            return false;
        }
        assertThat(codec.decode(codec.encode(cursor))).isEqualTo(cursor);
        Snapshot map = KEYS.stable();
        map.recordsOf(cursor);
        map.isUnrelatedTo(cursor);
        List<String> changed =
                KEYS.changesSince(cursor, "").map(each -> each.key()).toList();
        if (KEYS.canResume(cursor)) {
            assertThat(map.contains(cursor)).isTrue();
            assertThat(changed.contains("deleted") || map.receivedAt(cursor).test(new StateRecordId(WRITER, 2)))
                    .as("the watcher knows the deletion")
                    .isTrue();
        }
        return true;
    }

    private static String withChecksum(String text) {
        String whole = text.split(",", 2)[0];
        CRC32C sum = new CRC32C();
        sum.update(whole.getBytes(UTF_8));
        String digits = Long.toString(sum.getValue(), Character.MAX_RADIX);
        return whole + "/" + "0".repeat(7 - digits.length()) + digits + text.substring(whole.length());
    }
}
