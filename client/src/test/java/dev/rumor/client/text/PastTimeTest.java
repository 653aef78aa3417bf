package dev.rumor.client.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PastTimeTest {

    private static final ZonedDateTime NOW = ZonedDateTime.parse("2026-01-31T11:00+01:00[Europe/Berlin]");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "90m",
                "-1h30m",
                "1 hour 30 minutes ago",
                " 9:30 ",
                "today 09:30",
                "08:30 UTC",
                "2026-01-31 09:30",
                "2026-01-31T08:30:00.000Z",
                "2026-01-31 10:30:00 +0200",
                "2026-01-31T03:30:00,000000000-05:00",
                "@1769848200",
                "@1769848200.000"
            })
    void allFormsMeanTheSameMoment(String text) {
        assertThat(PastTime.parse(text, NOW)).isEqualTo("2026-01-31T08:30:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"yesterday", "2026-01-30"})
    void aDayBeginsAtLocalMidnight(String text) {
        assertThat(PastTime.parse(text, NOW)).isEqualTo("2026-01-29T23:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "'', not a time",
        "10, not a time",
        "1M, not a time",
        "01/02/2026, not a time",
        "2025-02-30, not a time",
        "2026-01-30-14:30, not a time",
        "11:30, in the future",
        "99999999999d, before 1970",
        "2025-10-26 02:30, ambiguous"
    })
    void anUnclearTimeIsRefused(String text, String cause) {
        assertThatThrownBy(() -> PastTime.parse(text, NOW))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }
}
