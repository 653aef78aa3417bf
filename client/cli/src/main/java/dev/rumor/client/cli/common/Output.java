package dev.rumor.client.cli.common;

import dev.rumor.client.RumorException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;

/// Standard output: buffered and in UTF-8. Unlike a `PrintStream`, it reports failed writes.
///
/// Each write consists of whole lines, so a signal leaves no part of a line in a pipe, unless that line is longer than
/// the buffer.
public final class Output {

    /// Linux writes up to this size to a pipe either completely or not at all.
    private static final int BUFFER_BYTES = 4 << 10;

    private static final byte[] LINE_BREAK = {'\n'};

    /// The program that reads the output has closed the pipe, for example `head` after ten lines. This is not an
    /// error.
    public static final class PipeClosedException extends RuntimeException {
        private static final long serialVersionUID = 1;

        PipeClosedException(IOException cause) {
            super(cause);
        }
    }

    private final OutputStream stream;
    private long bufferedBytes;
    private boolean isPipeClosed;

    Output(OutputStream stream) {
        this.stream = new BufferedOutputStream(stream, BUFFER_BYTES);
    }

    public void println(Object line) {
        printLine(line.toString().getBytes(StandardCharsets.UTF_8));
    }

    /// Writes bytes and a line break.
    public void printLine(byte[] line) {
        if (!hasRoomFor(line)) {
            flush();
        }
        print(line);
        print(LINE_BREAK);
        if (bufferedBytes > BUFFER_BYTES) {
            flush();
        }
    }

    /// Whether [#printLine] only adds this line to the buffer.
    public boolean hasRoomFor(byte[] line) {
        return bufferedBytes + line.length < BUFFER_BYTES;
    }

    /// Writes bytes without a line break.
    public void print(byte[] bytes) {
        try {
            stream.write(bytes);
            bufferedBytes += bytes.length;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    public void flush() {
        try {
            stream.flush();
            bufferedBytes = 0;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /// Whether a write has ended with a [PipeClosedException].
    public boolean isPipeClosed() {
        return isPipeClosed;
    }

    private RuntimeException failure(IOException e) {
        String reason = String.valueOf(e.getMessage());
        isPipeClosed = reason.equals(closedPipeMessage());
        return isPipeClosed
                ? new PipeClosedException(e)
                : RumorException.failed("cannot write to standard output: " + reason);
    }

    /// Returns the system's error message for a closed pipe, in the user's language.
    ///
    /// Java reports a closed pipe and a full disk by the same `IOException` without an error number. Only the
    /// message differs. Therefore this method closes a pipe, writes to it, and returns the message of the
    /// exception.
    private static String closedPipeMessage() {
        try {
            Pipe pipe = Pipe.open();
            pipe.source().close();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return "";
        } catch (IOException closed) {
            return String.valueOf(closed.getMessage());
        }
    }
}
