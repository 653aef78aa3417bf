package dev.rumor.client.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Earlier releases read and write the same text with strings.
class Base64TextTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 12_287, 12_288, 12_289, 100_000})
    void agreesWithTheEncoderOfStrings(int size) throws IOException {
        byte[] content = new byte[size];
        new Random(size).nextBytes(content);
        byte[] text =
                new Base64Text().text("good ").encoded(content).text(" a b/é").toBytes();
        assertThat(text).asString(UTF_8).isEqualTo("good " + Base64.getEncoder().encodeToString(content) + " a b/é");

        List<ByteBuffer> parts = Base64Text.split(Base64Text.lines(text).get(0), ' ', 3);
        assertThat(Base64Text.decoded(parts.get(1))).isEqualTo(content);
        assertThat(Base64Text.asText(parts.get(2))).isEqualTo("a b/é");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\ncomplete", "a\nb\n", "a\r\n\r\nb\r\n"})
    void findsTheLinesOfAString(String text) {
        assertThat(Base64Text.lines(text.getBytes(UTF_8)))
                .map(line -> UTF_8.decode(line).toString())
                .isEqualTo(text.lines().toList());
    }
}
