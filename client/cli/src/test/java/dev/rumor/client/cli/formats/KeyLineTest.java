package dev.rumor.client.cli.formats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class KeyLineTest {

    @Test
    void hasTheReleasedLimits() {
        assertThat(KeyLine.parse(nested(1_000)).key()).isEqualTo("a");
        assertThatThrownBy(() -> KeyLine.parse(nested(1_001)))
                .hasMessage("the JSON exceeds a limit: 1,000 levels of nesting, 1,000 digits in a number, "
                        + "50,000 characters in a name, or 20,000,000 in a string");
    }

    private static String nested(int levels) {
        return "{\"key\":\"a\",\"value\":" + "[".repeat(levels - 1) + "]".repeat(levels - 1) + "}";
    }
}
