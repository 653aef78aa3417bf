package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.protocol.KeyBatch;
import dev.rumor.client.security.Rights;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.host.KeyWatcher;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.ResponseStream;
import dev.rumor.tcp.TcpHost;
import java.util.concurrent.CompletableFuture;

/// Lists the keys with a prefix, and follows their changes. Each client occupies the memory of one batch, as in
/// [RecordEndpoint].
final class KeyListEndpoint {

    private final TcpHost host;

    KeyListEndpoint(TcpHost host) {
        this.host = host;
    }

    /// The current values as JSON lines. For a client that accepts server-sent events, the current values and then
    /// all changes.
    ApiResponse list(ApiRequest request) throws InterruptedException {
        String prefix = request.parameter("prefix").orElse("");
        request.refuseIf(request.rights().watchDenial(prefix));
        boolean asEvents = request.accepts(ApiResponse.EVENT_STREAM);
        String cursor = asEvents ? request.header("last-event-id").orElse("") : "";
        CompletableFuture<KeyWatcher> watcher = host.watch(prefix, cursor, asEvents);
        try {
            KeyWatcher opened = NodeResponse.await(watcher);
            return asEvents
                    ? new ApiResponse.Streamed(
                            ApiResponse.EVENT_STREAM, new EventStream(opened, request.rights(), cursor.isEmpty()))
                    : new ApiResponse.Streamed(ApiResponse.JSON_LINES, new ValueLines(opened, request.rights()));
        } catch (HttpError | InterruptedException failed) {
            // The node may still open the watcher.
            watcher.thenAccept(KeyWatcher::close);
            throw failed;
        }
    }

    private record ValueLines(KeyWatcher watcher, Rights rights) implements ApiResponse.StreamedBody {

        @Override
        public void writeTo(ResponseStream stream) throws InterruptedException {
            boolean isComplete = false;
            while (!isComplete) {
                KeyBatch batch = rights.filter(NodeResponse.awaitBatch(watcher::next));
                for (KeyEvent event : batch.events()) {
                    if (event instanceof KeyEvent.Changed(KeyValue value)) {
                        stream.write((JsonFormat.value(value) + "\n").getBytes(UTF_8));
                    }
                    isComplete |= event instanceof KeyEvent.Live;
                }
                stream.flush();
                if (batch.isLast() && !isComplete) {
                    throw new HttpError(503, "the node has stopped");
                }
            }
        }

        @Override
        public void close() {
            watcher.close();
        }
    }

    /// @param isNew whether the client has not received any values yet. If its last connection was lost before the
    ///     first cursor, it has some, and must discard them.
    private record EventStream(KeyWatcher watcher, Rights rights, boolean isNew) implements ApiResponse.StreamedBody {

        @Override
        public void writeTo(ResponseStream stream) throws InterruptedException {
            if (isNew) {
                write(stream, new KeyEvent.Reset());
            }
            KeyBatch batch;
            do {
                batch = rights.filter(NodeResponse.awaitBatch(watcher::next));
                for (KeyEvent event : batch.events()) {
                    write(stream, event);
                }
                if (batch.events().isEmpty()) {
                    stream.write(":\n\n".getBytes(UTF_8));
                }
                stream.flush();
            } while (!batch.isLast());
        }

        /// Only values have no event name, because `EventSource.onmessage` receives only events without a name.
        private static void write(ResponseStream stream, KeyEvent event) throws InterruptedException {
            String fields = switch (event) {
                case KeyEvent.Changed changed -> "";
                case KeyEvent.Conflict conflict -> "event: conflict\n";
                case KeyEvent.Reset reset -> "event: reset\n";
                case KeyEvent.Live live -> "id: " + live.cursor() + "\nevent: live\n";
            };
            stream.write((fields + "data: " + JsonFormat.event(event) + "\n\n").getBytes(UTF_8));
        }

        @Override
        public void close() {
            watcher.close();
        }
    }
}
