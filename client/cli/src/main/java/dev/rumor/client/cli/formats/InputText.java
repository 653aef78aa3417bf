package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.text.Utf8;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.jspecify.annotations.NullMarked;

/// Decodes an input. Invalid bytes are an error, and are never replaced.
@NullMarked
final class InputText {

    private static final int MARK_BYTES = 4;

    private InputText() {}

    static Charset parseEncoding(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "must be an encoding such as UTF-8, ISO-8859-1 or windows-1252, not '" + name + "'");
        }
    }

    /// A byte order mark overrides the given encoding.
    static InputStream asUtf8(InputStream input, Charset encoding) throws IOException {
        byte[] head = new byte[MARK_BYTES];
        int length = input.readNBytes(head, 0, MARK_BYTES);
        InputStream whole = rejoin(head, length, input);
        Charset actual = encoding;
        if (Utf8.hasUtf16Mark(head)) {
            actual = length == MARK_BYTES && head[2] == 0 && head[3] == 0 ? Charset.forName("UTF-32") : UTF_16;
        } else if (new String(head, UTF_8).startsWith("\uFEFF")) {
            actual = UTF_8;
        } else if (encoding.equals(UTF_8) && length == MARK_BYTES && (head[0] == 0 || head[1] == 0)) {
            throw InputError.at(
                    1,
                    "the text has zero bytes: save it as UTF-8, or import it with an option"
                            + " such as --encoding UTF-16LE");
        }
        return actual.equals(UTF_8)
                ? whole
                : new ByteArrayInputStream(decode(whole, actual).getBytes(UTF_8));
    }

    /// Puts bytes back before the rest. A terminal reports the end of its input only once.
    static InputStream rejoin(byte[] head, int length, InputStream rest) {
        InputStream start = new ByteArrayInputStream(head, 0, length);
        return length < head.length ? start : new SequenceInputStream(start, rest);
    }

    /// Returns the text without a byte order mark, and with LF as its only line end.
    static String read(InputStream utf8) throws IOException {
        return Utf8.withoutMark(decode(utf8, UTF_8)).replace("\r\n", "\n").replace('\r', '\n');
    }

    private static String decode(InputStream input, Charset encoding) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(input.readAllBytes());
        try {
            return encoding.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException invalid) {
            long line = (new String(bytes.array(), 0, bytes.position(), encoding) + "?")
                    .lines()
                    .count();
            throw InputError.at(
                    (int) line,
                    "the text is not valid " + encoding + ": name its encoding, as in --encoding ISO-8859-1");
        }
    }
}
