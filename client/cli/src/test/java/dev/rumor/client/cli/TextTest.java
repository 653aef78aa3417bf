package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.TerminalText;
import dev.rumor.client.text.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextTest {

    @Test
    void eachSingleByteIsPrintedUnchangedOnlyIfItIsVisibleAscii() {
        for (int value = 0; value < 256; value++) {
            String escaped = TerminalText.escape(new byte[] {'a', (byte) value});
            assertThat(escaped.length() == 2).as(escaped).isEqualTo(value >= 0x20 && value < 0x7f);
        }
    }

    @Test
    void onlyControlCharactersAreEscaped() {
        assertThat(TerminalText.escape("tab\t, lf\n, cr\r, esc\u001b[31m, nul\0, del\u007f, csi\u009b".getBytes(UTF_8)))
                .isEqualTo("tab\\t, lf\\n, cr\\r, esc\\u001b[31m, nul\\u0000, del\\u007f, csi\\u009b");
        assertThat(TerminalText.escape("Grüße, 世界 🎉 C:\\new \"x\"".getBytes(UTF_8)))
                .isEqualTo("Grüße, 世界 🎉 C:\\new \"x\"");
    }

    @Test
    void lineSeparatorsAndDirectionMarksAreEscaped() {
        assertThat(TerminalText.escape("a\u2028b\u2029c\u202ed\u202cf\u2066g\u2069h\u200fi\u061c"))
                .isEqualTo("a\\u2028b\\u2029c\\u202ed\\u202cf\\u2066g\\u2069h\\u200fi\\u061c");
        assertThat(TerminalText.escape("👩\u200d👧 שלום")).isEqualTo("👩\u200d👧 שלום");
    }

    @Test
    void invalidUtf8IsEscaped() {
        byte[] bytes = {'a', (byte) 0xff, 'b', (byte) 0xc3, '\n', (byte) 0xe2, (byte) 0x82};
        assertThat(TerminalText.escape(bytes)).isEqualTo("a\\xffb\\xc3\\n\\xe2\\x82");
    }

    @Test
    void jsonObjectsKeepTheOrderOfTheirFields() {
        JsonObject json = new JsonObject()
                .put("text", "\"\\/ \b\f\n\r\t\0\u001f\u007f ä 🎉")
                .put("number", Long.MAX_VALUE)
                .put("truth", false)
                .put("nothing", null)
                .put("empty", List.of())
                .put("list", List.of("a", new JsonObject().put("b", 1)));
        assertThat(json)
                .hasToString("{\"text\":\"\\\"\\\\/ \\u0008\\u000c\\n\\r\\t\\u0000\\u001f\u007f ä 🎉\","
                        + "\"number\":9223372036854775807,\"truth\":false,\"nothing\":null,\"empty\":[],"
                        + "\"list\":[\"a\",{\"b\":1}]}");
    }

    /// Programs can compare the output of different releases as text.
    @Test
    void jsonEscapesOnlyQuotesBackslashesAndAsciiControlCharacters() {
        StringBuilder text = new StringBuilder();
        StringBuilder expected = new StringBuilder();
        for (int each = 0; each <= Character.MAX_VALUE; each++) {
            text.append((char) each);
            int named = "\"\\\n\r\t".indexOf(each);
            if (named >= 0) {
                expected.append('\\').append("\"\\nrt".charAt(named));
            } else {
                expected.append(each < ' ' ? String.format("\\u%04x", each) : (char) each);
            }
        }
        assertThat(new JsonObject().put(text.toString(), text.toString()))
                .hasToString("{\"" + expected + "\":\"" + expected + "\"}");
    }

    @Test
    void jsonNumbersLookAsInJava() {
        assertThat(JsonObject.array(List.of(-1, Long.MIN_VALUE, 0.1, 100.0, 1e-7, 1.5e21, 2.5f)))
                .isEqualTo("[-1,-9223372036854775808,0.1,100.0,1.0E-7,1.5E21,2.5]");
    }

    @Test
    void timestampsAlwaysHaveMilliseconds() {
        assertThat(Timestamps.format(Instant.ofEpochMilli(0))).isEqualTo("1970-01-01T00:00:00.000Z");
        assertThat(Timestamps.format(Instant.ofEpochMilli(1_700_000_000_007L))).isEqualTo("2023-11-14T22:13:20.007Z");
    }

    @Test
    void durationsAreParsed() {
        assertThat(Quantity.parseTimeout("500ms")).isEqualTo(Duration.ofMillis(500));
        assertThat(Quantity.parseTimeout("2s")).isEqualTo(Duration.ofSeconds(2));
        assertThat(Quantity.parseTimeout("1m")).isEqualTo(Duration.ofMinutes(1));
        assertThat(Quantity.parseTimeout("24h")).isEqualTo(Duration.ofHours(24));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "0s", "-1s", "25h", "1,5s", "0.5ms", "999999999h", "2d"})
    void invalidDurationsAreRefusedWithTheRange(String text) {
        assertThatThrownBy(() -> Quantity.parseTimeout(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("1ms to 24h");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 ms",
        "430, 0.4 ms",
        "9970, 10 ms",
        "380400, 380 ms",
        "999600, 1 s",
        "1500000, 1.5 s",
        "59600000, 1 min",
        "1612000000, 27 min",
        "3600000000, 1 h",
        "169200000000, 47 h",
        "172800000000, 2 d"
    })
    void durationsAreFormatted(long micros, String text) {
        assertThat(Quantity.format(Duration.ofNanos(1000 * micros))).isEqualTo(text);
    }

    @Test
    void numbersOfRecordsAreFormatted() {
        assertThat(Quantity.records(1)).isEqualTo("1 record");
        assertThat(Quantity.records(1000)).isEqualTo("1,000 records");
    }

    @Test
    void sizesAreFormatted() {
        assertThat(List.of(0L, 1023L, 1024L, 1536L, 256L << 20, Long.MAX_VALUE).stream()
                        .map(Quantity::bytes))
                .containsExactly("0 B", "1,023 B", "1 KiB", "1.5 KiB", "256 MiB", "8 EiB");
    }
}
