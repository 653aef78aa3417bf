package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.AutoCloseInputStream;
import org.apache.commons.io.input.BOMInputStream;
import org.apache.commons.io.input.CloseShieldInputStream;
import org.jspecify.annotations.NullMarked;

/// Decodes an input whose byte order mark selects its encoding.
@NullMarked
public final class InputText {

    private InputText() {}

    static Charset parseEncoding(String name) {
        try {
            return Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException(
                    "must be an encoding such as UTF-8, ISO-8859-1 or windows-1252, not '" + name + "'");
        }
    }

    /// Returns the text without its mark. Reading it can throw an [InvalidTextException].
    ///
    /// @param encoding applies if the input has no mark
    static BufferedReader open(InputStream input, Charset encoding) throws IOException {
        // A terminal reports the end of its input only once, and must stay open for a confirmation.
        BOMInputStream bytes = skipMark(AutoCloseInputStream.builder()
                .setInputStream(CloseShieldInputStream.wrap(input))
                .get());
        return new BufferedReader(new StrictReader(bytes, encoding(bytes, encoding)));
    }

    /// The encoding that a mark at the start of the bytes names, or else UTF-8.
    public static Charset encodingOf(byte[] bytes) {
        try {
            return encoding(skipMark(new ByteArrayInputStream(bytes)), UTF_8);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /// Returns the whole text, with LF as its only line end.
    static String read(Reader input) throws IOException {
        StringWriter text = new StringWriter();
        input.transferTo(text);
        return withLineFeeds(text.toString());
    }

    static String withLineFeeds(String text) {
        return text.replace("\r\n", "\n").replace('\r', '\n');
    }

    private static BOMInputStream skipMark(InputStream input) throws IOException {
        return BOMInputStream.builder()
                .setInputStream(input)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_32LE,
                        ByteOrderMark.UTF_32BE)
                .get();
    }

    private static Charset encoding(BOMInputStream input, Charset withoutMark) throws IOException {
        return input.hasBOM() ? Charset.forName(input.getBOMCharsetName()) : withoutMark;
    }
}
