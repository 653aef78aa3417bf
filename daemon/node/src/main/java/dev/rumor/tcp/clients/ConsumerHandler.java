package dev.rumor.tcp.clients;

import dev.rumor.api.ConsumerStream;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.wire.clients.Request;
import dev.rumor.wire.frame.Framing;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Limits the records that the consumer of one connection has not taken; see `ConsumerSignal` in client.proto. It
/// belongs to the event loop of the connection.
@NullMarked
final class ConsumerHandler {

    private @Nullable ConsumerStream stream;

    private boolean expectsRequests;
    private long sentBytes;
    private long takenBytes;

    void requested() {
        expectsRequests = true;
    }

    ConsumerStream opened(ConsumerStream opened) {
        stream = opened;
        return opened;
    }

    /// Whether the read belongs to a consumer, which acknowledges on this connection.
    boolean expectsRequests() {
        return expectsRequests;
    }

    /// Call this for each batch of a read, before the request for the next one.
    void batchSent(byte[] frame) {
        boolean wasFull = isFull();
        sentBytes += expectsRequests ? frame.length - Framing.LENGTH_BYTES : 0;
        if (stream != null && isFull() && !wasFull) {
            stream.signal(true);
        }
    }

    void signal(Request.Signal signal) {
        takenBytes = Math.max(takenBytes, signal.takenBytes());
        if (stream != null) {
            stream.signal(isFull());
        }
    }

    private boolean isFull() {
        return sentBytes - takenBytes > ConsumerMessages.MAX_UNTAKEN_BYTES;
    }

    void endRead(boolean isByProgram) {
        if (stream != null && isByProgram) {
            stream.closedByProgram();
        }
        stream = null;
        expectsRequests = false;
        sentBytes = 0;
        takenBytes = 0;
    }
}
