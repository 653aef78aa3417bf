package dev.rumor.http;

import dev.rumor.client.ErrorCode;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import dev.rumor.net.Loops;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Writes a [StreamedBody] to a connection, one chunk in each turn that the [StreamScheduler] grants. At any time,
/// the stream waits for exactly one of these: a part, a turn, a [Worker], or the socket.
///
/// Used on the HTTP event loop only.
@NullMarked
final class ResponseStream {

    private static final int CHUNK_BYTES = 64 << 10;

    /// Proxies and clients close a connection that is silent for long.
    private static final Part COMMENT = new Part(List.of(Piece.COMMENT), 0, false);

    private static final Part EMPTY_LINE = new Part(List.of(Piece.of("\n")), 0, false);

    /// The connection of a stream.
    interface Output {

        /// Calls `then` when the socket has accepted the chunk, possibly before this method returns.
        ///
        /// @param otherBytes more memory that the stream occupies until then
        void writeChunk(ByteBuf chunk, long otherBytes, Runnable then);

        void endStream();

        void abortStream(Throwable cause);
    }

    private final Channel channel;
    private final Output output;
    private final StreamedBody body;
    private final StreamScheduler scheduler;
    private final ByteBudget unsent;
    private final Consumer<Supplier<Part>> receiver = this::receive;
    private final Runnable afterChunk = this::afterChunk;

    private @Nullable Part part;
    private Iterator<Piece> pieces = Collections.emptyIterator();

    /// The piece that did not fit into the last chunk, and the number of its bytes that were written.
    private @Nullable Piece piece;

    private int offset;

    /// A part that has arrived while a comment was being written.
    private @Nullable Part waiting;

    private boolean isClosed;

    ResponseStream(Channel channel, Output output, StreamedBody body, StreamScheduler scheduler, ByteBudget unsent) {
        this.channel = channel;
        this.output = output;
        this.body = body;
        this.scheduler = scheduler;
        this.unsent = unsent;
    }

    void requestPart() {
        if (!isClosed) {
            scheduler.markQuiet(this);
            guarded(() -> body.next(receiver));
        }
    }

    private void receive(Supplier<Part> supplier) {
        Loops.post(channel.eventLoop(), () -> {
            if (!isClosed) {
                guarded(() -> accept(supplier.get()));
            }
        });
    }

    private void accept(Part next) {
        scheduler.remove(this);
        unsent.hold(channel, next, next.bytes());
        if (part == null) {
            begin(next);
            scheduler.addReady(this);
        } else {
            waiting = next;
        }
    }

    private void begin(Part next) {
        part = next;
        pieces = next.pieces().iterator();
    }

    /// Call this only while the stream waits for a part.
    void keepAlive(boolean writesComment) {
        if (!body.isAlive()) {
            output.abortStream(new HttpError(ErrorCode.OVERLOADED, "the node does not respond"));
        } else if (writesComment || body.writesEmptyLines()) {
            begin(writesComment ? COMMENT : EMPTY_LINE);
            writeChunk();
        } else {
            scheduler.markQuiet(this);
        }
    }

    void writeChunk() {
        if (!isClosed) {
            guarded(this::writeOrEncode);
        }
    }

    private void writeOrEncode() {
        Piece first = currentPiece();
        if (first == null) {
            afterChunk();
        } else if (first.isSlow()) {
            Worker.STREAMS
                    .run(() -> channel.isActive() ? first.bytes() : new byte[0])
                    .whenComplete((bytes, failure) -> Loops.post(channel.eventLoop(), () -> encoded(failure)));
        } else {
            ByteBuf chunk = fillChunk();
            // The size of a part does not always include the text of a large piece, and that of a list never does.
            long pieceBytes = piece == null || piece.isSlow() ? 0 : piece.bytes().length;
            output.writeChunk(chunk, Math.max(0, pieceBytes - partBytes()), afterChunk);
        }
    }

    private void encoded(@Nullable Throwable failure) {
        if (failure != null) {
            output.abortStream(failure);
        } else if (!isClosed) {
            scheduler.addReady(this);
        }
    }

    private @Nullable Piece currentPiece() {
        if (piece == null && pieces.hasNext()) {
            piece = pieces.next();
            offset = 0;
        }
        return piece;
    }

    private ByteBuf fillChunk() {
        ByteBuf chunk = channel.alloc().ioBuffer();
        try {
            Piece next;
            while (chunk.readableBytes() < CHUNK_BYTES && (next = currentPiece()) != null && !next.isSlow()) {
                byte[] bytes = next.bytes();
                int length = Math.min(bytes.length - offset, CHUNK_BYTES - chunk.readableBytes());
                chunk.writeBytes(bytes, offset, length);
                offset += length;
                if (offset == bytes.length) {
                    piece = null;
                }
            }
            return chunk;
        } catch (RuntimeException | Error failure) {
            chunk.release();
            throw failure;
        }
    }

    private void afterChunk() {
        Part written = part;
        if (isClosed || written == null) {
            return;
        }
        if (piece != null || pieces.hasNext()) {
            scheduler.addReady(this);
            return;
        }
        part = null;
        pieces = Collections.emptyIterator();
        if (waiting != null) {
            begin(waiting);
            waiting = null;
            scheduler.addReady(this);
        } else if (written == COMMENT || written == EMPTY_LINE) {
            scheduler.markQuiet(this);
        } else if (written.isLast()) {
            output.endStream();
        } else {
            unsent.release(channel);
            scheduler.addFinished(this);
        }
    }

    /// The size of the data that this stream still has to write.
    long partBytes() {
        return part == null ? 0 : part.bytes();
    }

    private void guarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            output.abortStream(failure);
        }
    }

    boolean waitsForClient() {
        return body.waitsForClient();
    }

    void closedByClient() {
        body.closedByClient();
    }

    void close() {
        if (!isClosed) {
            isClosed = true;
            scheduler.remove(this);
            unsent.release(channel);
            body.close();
        }
    }
}
