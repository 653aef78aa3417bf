package dev.rumor.client;

import dev.rumor.client.consumers.StreamLease;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.GateReport;
import dev.rumor.proto.client.v2.WatchRequest;
import java.io.IOException;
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
    private List<String> readable = List.of();
    private boolean ended;

    private KeyReader(Connection connection, boolean follows) {
        this.connection = connection;
        this.follows = follows;
    }

    static KeyReader start(Connection connection, WatchRequest.Builder request) {
        connection.start(ClientRequest.newBuilder().setWatch(request));
        return new KeyReader(connection, request.getFollow());
    }

    /// Can be called on any thread, after the first reply.
    void report(GateReport.Builder report) {
        try {

            connection.send(List.of(ClientRequest.newBuilder().setGate(report).build()));
        } catch (IOException lost) {
            // The reading thread reconnects, and the application then reports the next cursor.
        }
    }

    @Override
    public boolean hasNext() {
        while (!events.hasNext() && !ended) {
            receive();
        }
        return events.hasNext();
    }

    /// Waits for the next reply.
    void receive() {
        events = connection.next(ClientReply.AnsweredCase.WATCH, follows, reply -> {
            readable = List.copyOf(reply.getWatch().getReadableList());
            ended = reply.getWatch().getEnd();
            return KeyMessages.fromProtobuf(reply.getWatch()).iterator();
        });
    }

    /// The `WatchReply.readable` of the last event.
    List<String> readable() {
        return readable;
    }

    StreamLease lease() {
        return connection.lease;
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
