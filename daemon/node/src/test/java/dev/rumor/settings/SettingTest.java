package dev.rumor.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingTest {

    private static final Setting<Integer> NUMBER = Setting.number("gossip-count", 1, 64, 3, "Number of peers.");
    private static final Setting<Duration> DURATION = Setting.duration("time", "10ms", "1h", "1s", "Time.");
    private static final Setting<Duration> DURATION_OR_ZERO = Setting.durationOrZero("age", "1s", "7d", "0", "Age.");
    private static final Setting<Long> SIZE = Setting.size("size", "0B", "8MiB", "Size.");
    private static final Setting<String> CHOICE = Setting.choice("mode", "MODE", List.of("a", "B", "c_d"), "Mode.");
    private static final Setting<Boolean> FLAG = Setting.flag("fast", "Be fast.");

    @Test
    void theNameDeterminesTheOptionAndTheVariable() {
        assertThat(NUMBER.name()).isEqualTo("gossip-count");
        assertThat(NUMBER.option()).isEqualTo("--gossip-count");
        assertThat(NUMBER.variable()).isEqualTo("RUMOR_GOSSIP_COUNT");
    }

    @Test
    void theHelpContainsTheValidValuesAndTheDefault() {
        assertThat(NUMBER.help()).isEqualTo("Number of peers. Values: 1 to 64. Default: 3.");
        assertThat(DURATION_OR_ZERO.help()).isEqualTo("Age. Values: 0, or 1s to 7d. Default: 0.");
        assertThat(CHOICE.help()).isEqualTo("Mode. Values: a, b or c-d. Default: none.");
        assertThat(CHOICE.withComputedDefault("the mode of the host").help())
                .isEqualTo("Mode. Values: a, b or c-d. Default: the mode of the host.");
        assertThat(FLAG.help()).isEqualTo("Be fast.");
    }

    @ParameterizedTest
    @CsvSource({"10ms,10", "500ms,500", "2s,2000", "3m,180000", "1h,3600000"})
    @CsvSource({"1.5s,1500", "0h30m,1800000", "1m 30s 5ms,90005", "27 min,1620000", "0.25h,900000"})
    void aDurationHasAUnit(String text, long millis) {
        assertThat(DURATION.parse(text)).hasMillis(millis);
    }

    @ParameterizedTest
    @CsvSource({"0,0", "0s,0", "1h30m,5400", "1s,1", "7d,604800"})
    void aDurationCanAllowZero(String text, long seconds) {
        assertThat(DURATION_OR_ZERO.parse(text)).hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"0,0", "7B,7", "2KiB,2048", "8MiB,8388608"})
    @CsvSource({"2 MiB,2097152", "1MB,1000000", "0.001GB,1000000", "1.5kib,1536", "4Mi,4194304", "0.1KiB,102"})
    void aSizeHasAUnitUnlessItIsZero(String text, long bytes) {
        assertThat(SIZE.parse(text)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"True,False", "yes,NO", "on,off", "1,0"})
    void aFlagAcceptsTheUsualWords(String on, String off) {
        assertThat(FLAG.parse(on)).isTrue();
        assertThat(FLAG.parse(off)).isFalse();
    }

    @Test
    void aChoiceIsWrittenInLowerCaseWithDashes() {
        assertThat(CHOICE.parse("b")).isEqualTo("B");
        assertThat(CHOICE.parse("c-d")).isEqualTo("c_d");
        assertThat(CHOICE.parse(" A ")).isEqualTo("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0                     | must be 1 to 64, not '0'
        65                    | must be 1 to 64, not '65'
        many                  | must be 1 to 64, not 'many'
        99999999999           | must be 1 to 64, not '99999999999'
        """)
    void anInvalidNumberIsRefusedWithTheRange(String text, String message) {
        assertRefused(NUMBER, text, message);
    }

    @ParameterizedTest
    @CsvSource({"9ms", "1", "61m", "1M", "1m30", "1s1m", "1s1s", "10.5ms", "999999999999d"})
    void anInvalidDurationIsRefusedWithTheRangeAndTheUnits(String text) {
        assertRefused(DURATION, text, "must be 10ms to 1h, in ms, s, m, h or d, not '" + text + "'");
    }

    @ParameterizedTest
    @CsvSource({"9MiB", "1M", "1.000", "-1", "999999999999999TiB"})
    void anInvalidSizeIsRefusedWithTheRangeAndTheUnits(String text) {
        assertRefused(SIZE, text, "must be 0B to 8MiB, in B, KiB, MiB, GiB or TiB, not '" + text + "'");
    }

    @Test
    void anInvalidChoiceIsRefusedWithTheValidOnes() {
        assertRefused(CHOICE, "e", "must be a, b or c-d, not 'e'");
        assertRefused(FLAG, "maybe", "must be true or false, not 'maybe'");
    }

    private static void assertRefused(Setting<?> setting, String text, String message) {
        assertThatThrownBy(() -> setting.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }
}
