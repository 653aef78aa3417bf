package dev.rumor.client.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.RecordId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CursorTrackerTest {

    /// With 160 origins, the cursor is sometimes short and sometimes long. Some names are the end of other names.
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 3", "3, 20", "4, 160", "5, 400"})
    void eachCursorEqualsOneThatIsBuiltFromAllNumbers(long seed, int origins) {
        Random random = new Random(seed);
        Map<String, Long> numbers = new LinkedHashMap<>();
        String appended = build(numbers);
        CursorTracker tracker = new CursorTracker(appended);
        for (int step = 0; step < 3000; step++) {
            String origin = "n".repeat(1 + random.nextInt(2)) + random.nextInt(origins) + "~0k3f9x";
            long number = Math.max(1, random.nextLong() >>> (2 + random.nextInt(62)));
            numbers.put(origin, number);
            switch (random.nextInt(10)) {
                case 0 -> tracker.update(build(numbers));
                case 1 -> tracker.update(CursorTracker.STEP + new RecordId(origin, number));
                case 2, 3 -> {
                    numbers.remove(origin);
                    tracker.update(CursorTracker.STEP + origin);
                    assertThat(tracker.cursor()).isEqualTo(build(numbers));
                }
                case 4, 5, 6 -> assertThat(tracker.pass(origin, number, false)).isEqualTo(build(numbers));
                default -> {
                    String text = tracker.pass(origin, number, true);
                    appended = CursorTracker.isSuffix(text) ? appended + text : text;
                    assertThat(resolve(appended)).isEqualTo(build(numbers));
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "start",
                "c/n~000001/",
                "c/n~000001/5/0000000",
                "c/n~000001/000000000005",
                "c/n~000001/000000000005/0",
                "c/n~000001/0000000000005/0000000",
                "grüße/n~000001/000000000005/0000000"
            })
    void anUnusualCursorChangesAsWithASuffix(String cursor) {
        CursorTracker bySuffix = new CursorTracker(cursor);
        bySuffix.update(CursorTracker.STEP + new RecordId("n~000001", 77));
        assertThat(new CursorTracker(cursor).pass("n~000001", 77, false)).isEqualTo(bySuffix.cursor());
    }

    /// Applies the steps one by one.
    private static String resolve(String appended) {
        String[] steps = appended.split(CursorTracker.STEP);
        String[] parts = steps[0].split("/");
        Map<String, Long> numbers = new LinkedHashMap<>();
        for (int k = 1; k + 2 < parts.length; k += 2) {
            numbers.put(parts[k], Long.parseLong(parts[k + 1], 36));
        }
        for (int k = 1; k < steps.length; k++) {
            String[] step = steps[k].split("/");
            numbers.compute(step[0], (origin, old) -> step.length == 1 ? null : Long.valueOf(step[1], 36));
        }
        return build(numbers);
    }

    private static String build(Map<String, Long> numbers) {
        StringBuilder text = new StringBuilder("cluster");
        numbers.forEach((origin, number) -> text.append('/').append(new RecordId(origin, number)));
        CRC32C checksum = new CRC32C();
        checksum.update(text.toString().getBytes(UTF_8));
        return text + "/" + RecordId.format(checksum.getValue()).substring(5);
    }
}
