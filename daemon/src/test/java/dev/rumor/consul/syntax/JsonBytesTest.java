package dev.rumor.consul.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The released output and errors must not depend on the defaults of Jackson.
class JsonBytesTest {

    @Test
    void escapesSurrogatesButNoSlash() {
        assertThat(JsonShape.TEXT.encode("a/é😀")).asString(UTF_8).isEqualTo("\"a/é\\uD83D\\uDE00\"");
    }

    @Test
    void writesEachTypeOfNumber() {
        List<Number> numbers = List.of(1, Long.MIN_VALUE, 2.0, 1.1f, Double.NaN, BigInteger.TWO.pow(64));

        assertThat(new JsonShape.ListOf<>(JsonShape.NUMBER).encode(numbers))
                .asString(UTF_8)
                .isEqualTo("[1,-9223372036854775808,2.0,1.1,\"NaN\",18446744073709551616]");
    }

    @Test
    void anInvalidEncodingHasNoPosition() {
        byte[] utf32 = {0, 0, 0, '{', 127, 0, 0, 0};

        assertThatThrownBy(() -> JsonFields.parse(utf32)).hasMessage("invalid JSON");
    }
}
