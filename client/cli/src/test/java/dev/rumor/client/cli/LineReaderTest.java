package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class LineReaderTest {

    @Test
    void aLineFeedEndsALine() throws IOException {
        assertThat(lines("a\nb\n")).containsExactly("a", "b");
    }

    @Test
    void bytesAfterTheLastLineFeedAreALine() throws IOException {
        assertThat(lines("a\nb")).containsExactly("a", "b");
    }

    @Test
    void emptyLinesAreReturned() throws IOException {
        assertThat(lines("\n\na\n\n")).containsExactly("", "", "a", "");
    }

    @Test
    void carriageReturnsBelongToTheLine() throws IOException {
        assertThat(lines("a\r\n\r\rb\r")).containsExactly("a\r", "\r\rb\r");
    }

    @Test
    void emptyInputHasNoLines() throws IOException {
        assertThat(lines("")).isEmpty();
    }

    @Test
    void aLineAboveTheLimitIsRefused() throws IOException {
        byte[] longLine = "x".repeat(300_000).getBytes(UTF_8);
        assertThat(new LineReader(new ByteArrayInputStream(longLine), longLine.length).next())
                .isEqualTo(longLine);
        assertThatThrownBy(() -> new LineReader(new ByteArrayInputStream(longLine), longLine.length - 1).next())
                .hasMessage("the line has more than 299999 bytes, the limit of a record");
    }

    @Test
    void endlessInputWithoutALineFeedIsRefused() {
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                return 'x';
            }
        };
        assertThatThrownBy(() -> new LineReader(endless, 1 << 20).next())
                .hasMessageStartingWith("the line has more than 1048576 bytes");
    }

    @Test
    void joinedLinesEqualTheInput() throws IOException {
        for (long seed = 0; seed < 300; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            byte[] input = input(random);
            ByteArrayOutputStream joined = new ByteArrayOutputStream();
            LineReader lines = new LineReader(new SlowInput(input, random), 1 << 20);
            boolean hasLineFeed = false; // an assertion for each of millions of lines would take seconds
            boolean ready = lines.isReady();
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                hasLineFeed |= new String(line, ISO_8859_1).contains("\n");
                joined.write(line);
                joined.write('\n');
                ready = lines.isReady();
            }
            assertThat(hasLineFeed).as("a line feed in a line, seed %d", seed).isFalse();
            assertThat(ready).isFalse();
            byte[] expected = input.length == 0 || input[input.length - 1] == '\n' ? input : with(input, '\n');
            assertThat(joined.toByteArray()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static byte[] with(byte[] input, char last) {
        byte[] more = Arrays.copyOf(input, input.length + 1);
        more[input.length] = (byte) last;
        return more;
    }

    private static byte[] input(SplittableRandom random) {
        byte[] input = new byte[random.nextInt(random.nextBoolean() ? 20 : 300_000)];
        int lineLength = random.nextInt(1, random.nextBoolean() ? 4 : 200_000);
        for (int k = 0; k < input.length; k++) {
            input[k] = random.nextInt(lineLength) == 0 ? (byte) '\n' : (byte) random.nextInt(256);
        }
        return input;
    }

    private static List<String> lines(String input) throws IOException {
        LineReader lines = new LineReader(new ByteArrayInputStream(input.getBytes(UTF_8)), 1000);
        List<String> all = new ArrayList<>();
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            all.add(new String(line, UTF_8));
        }
        return all;
    }

    /// Input that arrives in pieces of random size.
    private static final class SlowInput extends ByteArrayInputStream {
        private final SplittableRandom random;

        SlowInput(byte[] bytes, SplittableRandom random) {
            super(bytes);
            this.random = random;
        }

        @Override
        public synchronized int read(byte[] target, int from, int length) {
            return super.read(target, from, Math.min(length, random.nextInt(1, 100_000)));
        }

        @Override
        public synchronized int available() {
            return random.nextBoolean() ? super.available() : 0;
        }
    }
}
