package dev.rumor.client.cli;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.InputText;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Splits input into lines. Lines are bytes, so the encoding does not matter. LF ends a line, and CR is part
/// of it unless you call [#asText]. An LF at the end of the input does not begin another line.
final class LineReader {

    private static final int INITIAL_BUFFER_BYTES = 64 << 10;
    private static final int NOT_FOUND = -1;

    private final InputStream in;
    private final int maxBytes;
    private byte[] buffer = new byte[INITIAL_BUFFER_BYTES];
    private int start;
    /// The bytes from `start` to this index contain no LF.
    private int scanned;
    private int end;
    private boolean atEndOfInput;
    private boolean isText;
    private boolean mayHaveMark;
    private long count;

    /// Whether [#findLineFeed] has passed a CR. Until then, [#warnAboutCr] has nothing to search for.
    private boolean hasCr;

    /// Null for raw lines, and after the first warning.
    private Consumer<String> warnings;

    /// @param maxBytes the maximum length of a line; it also limits the size of the buffer
    LineReader(InputStream in, int maxBytes) {
        this.in = in;
        this.maxBytes = maxBytes;
    }

    /// Makes the reader remove the CR of each CRLF, and a byte order mark at the start of the input.
    ///
    /// @param warnings receives one message about the first other CR
    LineReader asText(Consumer<String> warnings) {
        this.warnings = warnings;
        isText = true;
        mayHaveMark = true;
        return this;
    }

    /// Waits for the next line.
    ///
    /// @return the line without its LF, or null at the end of the input
    byte[] next() throws IOException {
        int lineFeed = findLineFeed();
        while (lineFeed == NOT_FOUND && !atEndOfInput && !exceedsLimit()) {
            fill();
            lineFeed = findLineFeed();
        }
        warnAboutCr(lineFeed == NOT_FOUND ? end : lineFeed);
        if (exceedsLimit() && (lineFeed == NOT_FOUND || lineFeed - start > maxBytes)) {
            throw RumorException.failed("the line has more than " + maxBytes + " bytes, the limit of a record");
        }
        if (mayHaveMark) {
            mayHaveMark = false;
            skipMark(Arrays.copyOfRange(buffer, start, lineFeed == NOT_FOUND ? end : lineFeed));
        }
        byte[] line = lineFeed == NOT_FOUND ? removeLastLine() : removeLine(lineFeed);
        count += line == null ? 0 : 1;
        return line;
    }

    /// The number of lines that [#next] has returned.
    long count() {
        return count;
    }

    /// A CR as the last byte of a line separates nothing. In UTF-16, a zero byte follows each CR.
    private void warnAboutCr(int lineEnd) {
        for (int k = start; hasCr && warnings != null && k < lineEnd - 1; k++) {
            if (buffer[k] == '\r' && buffer[k + 1] != 0) {
                warnings.accept("line " + (count + 1) + " contains a CR, but only LF and CRLF end a line; "
                        + "convert the input with tr '\\r' '\\n', or use --raw to hide this message");
                warnings = null;
            }
        }
    }

    private void skipMark(byte[] line) {
        start += Utf8.markLength(line);
        if (IntStream.range(0, line.length).anyMatch(k -> line[k] == 0)) {
            Charset encoding = InputText.encodingOf(line);
            if (!encoding.equals(StandardCharsets.UTF_8)) {
                throw RumorException.failed("the text is " + encoding + ": convert it to UTF-8, or use --raw");
            }
        }
    }

    /// Whether [#next] returns a line without waiting for more input.
    boolean isReady() throws IOException {
        int lineFeed = findLineFeed();
        while (lineFeed == NOT_FOUND && !atEndOfInput && !exceedsLimit() && in.available() > 0) {
            fill();
            lineFeed = findLineFeed();
        }
        return lineFeed != NOT_FOUND || exceedsLimit() || (atEndOfInput && start < end);
    }

    private boolean exceedsLimit() {
        return end - start > maxBytes;
    }

    private byte[] removeLine(int lineFeed) {
        boolean isCrLf = isText && lineFeed > start && buffer[lineFeed - 1] == '\r';
        byte[] line = Arrays.copyOfRange(buffer, start, isCrLf ? lineFeed - 1 : lineFeed);
        start = lineFeed + 1;
        return line;
    }

    private byte[] removeLastLine() {
        if (start == end) {
            return null;
        }
        byte[] line = Arrays.copyOfRange(buffer, start, end);
        start = end;
        return line;
    }

    private int findLineFeed() {
        scanned = findCrOrLf(buffer, Math.max(scanned, start), end);
        while (scanned < end && buffer[scanned] == '\r') {
            hasCr = true;
            scanned = findCrOrLf(buffer, scanned + 1, end);
        }
        return scanned < end ? scanned : NOT_FOUND;
    }

    /// Returns the index of the first CR or LF in the range, or `to` if the range contains neither.
    private static int findCrOrLf(byte[] bytes, int from, int to) {
        int index = from;
        while (index < to && bytes[index] != '\n' && bytes[index] != '\r') {
            index++;
        }
        return index;
    }

    private void fill() throws IOException {
        if (end == buffer.length) {
            moveOrGrowBuffer();
        }
        int bytes = in.read(buffer, end, buffer.length - end);
        if (bytes < 0) {
            atEndOfInput = true;
        } else {
            end += bytes;
        }
    }

    private void moveOrGrowBuffer() {
        byte[] target = start > buffer.length / 2 ? buffer : new byte[2 * buffer.length];
        System.arraycopy(buffer, start, target, 0, end - start);
        end -= start;
        scanned -= start;
        start = 0;
        buffer = target;
    }
}
