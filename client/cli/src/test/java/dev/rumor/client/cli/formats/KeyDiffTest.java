package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.cli.common.Output;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.text.HiddenValues;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyDiffTest {

    private static final String LIST = lines(20_000, k -> "host" + k);

    private static String lines(int count, IntFunction<String> line) {
        return IntStream.rangeClosed(1, count).mapToObj(line).collect(Collectors.joining("\n"));
    }

    private static List<String> diff(String before, String after) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Output out = Stdio.of(InputStream.nullInputStream(), bytes, bytes).out();
        RecordId id = RecordId.parse("n1~k3f9x2/ebnjl7dk1z40");
        KeyValue old = new Contents.OfKeyValue(
                        "k", before.getBytes(UTF_8), id, Instant.EPOCH, Optional.empty(), false, KeyAttributes.NONE)
                .result();
        new KeyDiff(out, false, HiddenValues.NONE).print(KeyChange.set("k", after.getBytes(UTF_8)), old);
        out.flush();
        return bytes.toString(UTF_8).lines().toList();
    }

    @Test
    void aLongListShowsOnlyItsChanges() {
        assertThat(diff(LIST, LIST.replace("host2\n", "new\n").replace("host19999\n", "")))
                .containsExactly("- k:2  host2", "+ k:2  new", "- k:19999  host19999");
    }

    @Test
    void aListInOneLineShowsOnlyItsChanges() {
        String line = LIST.replace('\n', ',');

        assertThat(diff(line, line.replace("host2,", "a,b,").replace("host19999,", "")))
                .containsExactly("- k:1:7  host2,", "+ k:1:7  a,b,", "- k:1:188875  host19999,");
    }

    @Test
    void manyChangesAreCounted() {
        assertThat(diff(LIST, lines(20_000, k -> (k % 4 == 0 ? "new" : "host") + k)))
                .hasSize(401)
                .startsWith("- k:4  host4", "+ k:4  new4")
                .endsWith("~ k  (5,000 removed and 5,000 added lines; at most 200 of each are shown)");
    }

    @Test
    void anotherOrderDoesNotConcealAChange() {
        assertThat(diff(LIST, lines(20_000, k -> "host" + (20_000 - k))))
                .containsExactly(
                        "- k:20000  host20000",
                        "+ k:20000  host0",
                        "~ k  (too many lines differ, so changes of their order are not shown)");
    }

    @Test
    void onlyTheLinesBetweenTheChangesCountForTheLimit() {
        String empty = "\n".repeat(1_000_001);

        assertThat(diff(empty + "a" + empty, empty + "b" + empty)).containsExactly("- k:1000002  a", "+ k:1000002  b");
        assertThat(diff("a" + empty + "a", "b" + empty + "b"))
                .singleElement()
                .asString()
                .contains("too long");
    }

    @Test
    void theEditsTurnTheOldTextIntoTheNewOne() {
        Random random = new Random(1);
        IntFunction<String> line = k -> "a".repeat(random.nextInt(5));
        for (int run = 0; run < 2_000; run++) {
            String before = lines(random.nextInt(9), line);
            String after = lines(random.nextInt(9), line);
            List<String> patched = new ArrayList<>(List.of(before.split("\n", -1)));
            int shift = 0;
            for (TextDiff.Edit edit : TextDiff.of(before, after).orElseThrow().edits()) {
                TextPart part = edit.part();
                if (edit.sign() == '-') {
                    assertThat(patched.remove(part.line() - 1 + shift--))
                            .isEqualTo(part.text().strip());
                } else {
                    patched.add(part.line() - 1, part.text().strip());
                    shift++;
                }
            }
            assertThat(String.join("\n", patched)).isEqualTo(after);
        }
    }
}
