package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputTextTest {

    private static String read(byte[] bytes, Charset encoding) throws IOException {
        return InputText.read(InputText.open(new ByteArrayInputStream(bytes), encoding));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void aMarkOverridesTheGivenEncoding(String encoding) throws IOException {
        for (String text : new String[] {"", "a", "ü🦊\n".repeat(10_000)}) {
            assertThat(read(("\uFEFF" + text).getBytes(encoding), ISO_8859_1)).isEqualTo(text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void anErrorNamesItsLineInALongInput(String end) {
        byte[] bytes = (("abc" + end).repeat(50_000) + "café" + end).getBytes(ISO_8859_1);
        assertThatThrownBy(() -> read(bytes, UTF_8)).hasMessage("line 50001: the text is not valid UTF-8");
    }

    @Test
    void aTruncatedCharacterIsAnError() {
        for (Charset encoding : new Charset[] {UTF_8, UTF_16}) {
            byte[] whole = "a\nü".getBytes(encoding);
            assertThatThrownBy(() -> read(Arrays.copyOf(whole, whole.length - 1), UTF_8))
                    .hasMessageStartingWith("line 2: the text is not valid UTF-");
        }
    }

    @Test
    void aByteThatTheEncodingLacksIsAnError() {
        assertThatThrownBy(() -> read(new byte[] {'a', (byte) 0x81}, Charset.forName("windows-1252")))
                .hasMessage("line 1: the text is not valid windows-1252");
    }

    @Test
    void aZeroByteIsAnError() {
        assertThatThrownBy(() -> read("a\n\0\n".getBytes(UTF_8), UTF_8)).hasMessage("line 2: the text has a zero byte");
    }

    @Test
    void aLineIsAvailableBeforeTheRestIsRead() throws IOException {
        InputStream input = new ByteArrayInputStream("a\n".repeat(1 << 20).getBytes(UTF_16));
        assertThat(InputText.open(input, UTF_8).readLine()).isEqualTo("a");
        assertThat(input.available()).isGreaterThan(3 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a", "a=longer than a mark"})
    void aTerminalIsNeitherReadAfterItsEndNorClosed(String text) throws IOException {
        InputStream terminal = new InputStream() {
            private int position;

            @Override
            public int read() {
                assertThat(position).isLessThanOrEqualTo(text.length());
                return position++ < text.length() ? text.charAt(position - 1) : -1;
            }

            @Override
            public int read(byte[] buffer, int offset, int length) {
                int next = read();
                buffer[offset] = (byte) next;
                return next < 0 ? -1 : 1;
            }

            @Override
            public void close() {
                throw new AssertionError("closed");
            }
        };
        BufferedReader reader = InputText.open(terminal, UTF_8);
        assertThat(InputText.read(reader)).isEqualTo(text);
        assertThat(reader.read()).isEqualTo(-1);
    }
}
