package dev.rumor.client.cli.formats;

import dev.rumor.client.text.InvalidTextException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import org.jspecify.annotations.NullMarked;

/// Adds the position to the errors of the JDK's strict decoder. The caller cannot count the lines itself, because an
/// [InputStreamReader] discards the valid text of a block that has an invalid byte.
@NullMarked
final class StrictReader extends Reader {

    private final Charset encoding;
    private final Reader text;
    private int line = 1;
    private int column = 1;
    private char previous;

    StrictReader(InputStream input, Charset encoding) {
        this.encoding = encoding;
        text = new InputStreamReader(input, new CountingDecoder(encoding.newDecoder()));
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        try {
            return text.read(buffer, offset, length);
        } catch (CharacterCodingException invalid) {
            throw new InvalidTextException(
                    line, column, hasZero() ? "the text has a zero byte" : "the text is not valid " + encoding);
        }
    }

    @Override
    public void close() throws IOException {
        text.close();
    }

    /// UTF-16 without a mark is often valid UTF-8, and would give keys and values that are full of zero bytes.
    private boolean hasZero() {
        return previous == 0 && column > 1;
    }

    private final class CountingDecoder extends CharsetDecoder {

        private final CharsetDecoder strict;

        CountingDecoder(CharsetDecoder strict) {
            super(strict.charset(), strict.averageCharsPerByte(), strict.maxCharsPerByte());
            this.strict = strict;
        }

        @Override
        protected CoderResult decodeLoop(ByteBuffer in, CharBuffer out) {
            int start = out.arrayOffset() + out.position();
            CoderResult result = strict.decode(in, out, false);
            count(out.array(), start, out.arrayOffset() + out.position());
            return hasZero() ? CoderResult.malformedForLength(1) : result;
        }

        private void count(char[] decoded, int start, int end) {
            for (int k = start; k < end && !hasZero(); k++) {
                char next = decoded[k];
                if (next == '\r' || (next == '\n' && previous != '\r')) {
                    line++;
                }
                column = next == '\r' || next == '\n' ? 1 : column + 1;
                previous = next;
            }
        }
    }
}
