package dev.rumor.client;

import dev.rumor.proto.client.v2.ClientRequest;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives each connection of a job its newest scope. Any thread can use this class.
@NullMarked
final class ScopeSender {

    private @Nullable KeyScope scope;
    private @Nullable Connection connection;

    synchronized void report(KeyScope newest) {
        if (!newest.equals(scope)) {
            scope = newest;
            send();
        }
    }

    /// Call this before the watch starts, so that the node never assumes that all keys count.
    synchronized void connected(Connection opened) {
        connection = opened;
        send();
    }

    private void send() {
        try {
            if (scope != null && connection != null) {
                connection.send(List.of(ClientRequest.newBuilder()
                        .setScope(KeyMessages.toProtobuf(scope))
                        .build()));
            }
        } catch (IOException lost) {
            // The watch reconnects.
        }
    }
}
