package dev.rumor.client.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FlagTypeTest {

    /// An empty result stands for a refusal.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        BOOLEAN | On                   | true
        BOOLEAN | TRUE                 | true
        BOOLEAN | '\uFEFF off\t'       | false
        BOOLEAN | False                | false
        BOOLEAN | 1                    |
        BOOLEAN | ''                   |
        INT     | ' +007 '             | 7
        INT     | -2147483648          | -2147483648
        INT     | 2147483648           |
        INT     | 1.0                  |
        INT     | 1e3                  |
        INT     | 1_000                |
        INT     | ١٢                   |
        LONG    | 2147483648           | 2147483648
        LONG    | 9223372036854775808  |
        DOUBLE  | -1.5E2               | -150.0
        DOUBLE  | .5                   | 0.5
        DOUBLE  | 3                    | 3.0
        DOUBLE  | 1e999                |
        DOUBLE  | NaN                  |
        DOUBLE  | 1d                   |
        DOUBLE  | 0x1p3                |
        STRING  | ' As It Is '         | ' As It Is '
        """)
    void aTypeAcceptsOnlyItsForm(FlagType type, String text, String expected) {
        assertThat(type.parse(text).map(String::valueOf).orElse(null)).isEqualTo(expected);
    }
}
