package dev.rumor.client;

import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.protocol.ProtobufMapper;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.WatchRequest;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;

/// Receives keys and their changes from one daemon. It has its own connection, so that a slow reader does not
/// delay other requests.
final class KeyReader implements Iterator<KeyEvent>, AutoCloseable {

    private final Connection connection;
    private final boolean follows;
    private Iterator<KeyEvent> events = Collections.emptyIterator();
    private KeyBatch batch = new KeyBatch(List.of(), false);

    private KeyReader(Connection connection, boolean follows) {
        this.connection = connection;
        this.follows = follows;
    }

    /// @param follow whether to wait for changes after the current values
    static KeyReader start(Connection connection, String prefix, String cursor, boolean follow) {
        connection.start(ClientRequest.newBuilder()
                .setWatch(WatchRequest.newBuilder()
                        .setPrefix(prefix)
                        .setAfter(cursor)
                        .setFollow(follow)));
        return new KeyReader(connection, follow);
    }

    @Override
    public boolean hasNext() {
        while (!events.hasNext() && !batch.isLast()) {
            receive();
        }
        return events.hasNext();
    }

    /// Waits for the next reply.
    void receive() {
        batch = connection.next(
                ClientReply.AnsweredCase.WATCH, follows, reply -> ProtobufMapper.fromProtobuf(reply.getWatch()));
        events = batch.events().iterator();
    }

    /// @param value that of the last event
    AttributedValue withAttributes(KeyValue value) {
        return new AttributedValue(value, batch.attributesOf(value));
    }

    /// Whether [#next] returns without waiting for the daemon.
    boolean isReady() {
        return events.hasNext();
    }

    @Override
    public KeyEvent next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return events.next();
    }

    @Override
    public void close() {
        connection.close();
    }
}
