package dev.rumor.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The source of a streamed response. The server requests the next part when the socket has accepted the last one,
/// so a slow client occupies the memory of one part, and an idle one occupies no thread.
///
/// The server calls all methods on the HTTP event loop.
@NullMarked
public interface StreamedBody {

    /// @param receiver accepts the part on any thread. The supplier runs on the HTTP event loop. If it throws an
    ///     exception, the server aborts the response, so that the client notices that it is incomplete
    void next(Consumer<Supplier<Part>> receiver);

    /// Whether the source still works. If not, the server aborts a response that waits for a part, so that its
    /// client can change to another node.
    default boolean isAlive() {
        return true;
    }

    /// Whether a body of JSON lines needs the server to send its signs of life.
    default boolean writesEmptyLines() {
        return false;
    }

    /// Whether the client may stop reading for any time, unless the server needs the memory.
    default boolean waitsForClient() {
        return false;
    }

    /// Precedes [#close] if the side of the client has closed the connection.
    default void closedByClient() {}

    /// Called once, also if no part was requested.
    default void close() {}

    /// Several responses can share a part, which then counts only once for the memory limit.
    ///
    /// @param bytes the memory that the part occupies until its last piece is written
    record Part(Iterable<Piece> pieces, long bytes, boolean isLast) {}

    /// A line or an event. It is encoded when the first response needs it.
    final class Piece {

        /// A sign of life in an event stream. No empty line follows, because some libraries return an event for it.
        public static final Piece COMMENT = of(":\n");

        private final int dataBytes;
        private final Supplier<String> encoder;
        private volatile byte @Nullable [] encoded;

        /// @param dataBytes the size of the value or payload. The encoder of a large one runs on another thread
        public Piece(int dataBytes, Supplier<String> encoder) {
            this.dataBytes = dataBytes;
            this.encoder = encoder;
        }

        public static Piece of(String text) {
            return new Piece(0, () -> text);
        }

        /// JSON allows these characters in a string, but readers of lines, as in Python, end a line at them.
        ///
        /// @param text has them only in JSON strings
        public static String escapeLineBreaks(String text) {
            return text.replace("\u0085", "\\u0085")
                    .replace("\u2028", "\\u2028")
                    .replace("\u2029", "\\u2029");
        }

        boolean isSlow() {
            return dataBytes > Worker.MAX_LOOP_BYTES && encoded == null;
        }

        byte[] bytes() {
            byte[] bytes = encoded;
            if (bytes == null) {
                bytes = escapeLineBreaks(encoder.get()).getBytes(UTF_8);
                encoded = bytes;
            }
            return bytes;
        }
    }
}
