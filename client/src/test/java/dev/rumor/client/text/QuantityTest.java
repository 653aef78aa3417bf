package dev.rumor.client.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityTest {

    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "007", "999999", "1000000"})
    void aWholeNumberEqualsTheSameNumberWithAFraction(String number) {
        for (String unit : List.of("ms", "s", " min", "h", "d")) {
            assertThat(Quantity.parseDuration(number + unit))
                    .isPresent()
                    .isEqualTo(Quantity.parseDuration(number + ".0" + unit));
        }
        for (String unit : List.of("kB", "KiB", "Mi", " GB", "TB", "TiB")) {
            assertThat(Quantity.parseBytes(number + unit))
                    .isPresent()
                    .isEqualTo(Quantity.parseBytes(number + ".0" + unit));
        }
    }

    @Test
    void unitsHaveTheirValues() {
        assertThat(Quantity.parseDuration("1h30m")).contains(Duration.ofMinutes(90));
        assertThat(Quantity.parseDuration("2d")).contains(Duration.ofHours(48));
        assertThat(Quantity.parseBytes("3TiB")).contains(3L << 40);
        assertThat(Quantity.parseBytes("3TB")).contains(3_000_000_000_000L);
        assertThat(Quantity.parseBytes("9999999TiB")).isEmpty();
    }
}
