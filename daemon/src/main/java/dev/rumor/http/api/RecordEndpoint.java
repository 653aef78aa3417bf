package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.protocol.Format1Id;
import dev.rumor.client.protocol.RecordBatch;
import dev.rumor.client.text.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.LogReader;
import dev.rumor.host.Subscriptions;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.ResponseStream;
import dev.rumor.tcp.TcpHost;
import dev.rumor.wire.StoredRecord;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;

/// Reads records. Each client occupies the memory of one batch: the node reads the next batch from the log when
/// the socket has accepted the previous one.
final class RecordEndpoint {

    /// Limits the memory for single records: each can be large, and its JSON several times larger.
    private static final int MAX_CONCURRENT_RECORDS = 4;

    private final TcpHost host;
    private final Semaphore concurrentRecords = new Semaphore(MAX_CONCURRENT_RECORDS);

    RecordEndpoint(TcpHost host) {
        this.host = host;
    }

    ApiResponse record(ApiRequest request) throws InterruptedException {
        RecordId id = StatusEndpoint.recordId(request);
        request.refuseIf(request.rights().readDenial(Optional.empty()));
        concurrentRecords.acquire();
        try {
            StoredRecord record = NodeResponse.await(host.findRecord(id))
                    .orElseThrow(
                            () -> new HttpError(404, "this node does not have the record " + Format1Id.describe(id)));
            ReceivedRecord found = ApiMapper.record(record);
            if (!request.rights().mayRead(found.topic())) {
                throw new HttpError(
                        403,
                        "permission denied: client '" + request.rights().name()
                                + "' lacks the right 'read' for the topic of this record");
            }
            return ApiResponse.json(JsonFormat.record(found));
        } finally {
            concurrentRecords.release();
        }
    }

    /// All retained records after a cursor, as JSON lines.
    ApiResponse records(ApiRequest request) throws InterruptedException {
        String after = request.parameter("after").orElse(Subscriptions.FROM_START);
        long limit = request.parameter("limit").map(RecordEndpoint::limit).orElse(Long.MAX_VALUE);
        return new ApiResponse.Streamed(
                ApiResponse.JSON_LINES, new LogStream(openReader(request, after, limit, false), false));
    }

    private static long limit(String text) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < 1) {
            throw new HttpError(400, "the parameter 'limit' must be 1 or more, not '" + text + "'");
        }
        return Long.parseLong(text);
    }

    /// All retained records after a cursor, and then new records, as server-sent events.
    ApiResponse stream(ApiRequest request) throws InterruptedException {
        String from = request.header("last-event-id")
                .or(() -> request.parameter("from"))
                .orElse(Subscriptions.FROM_NOW);
        return new ApiResponse.Streamed(
                ApiResponse.EVENT_STREAM, new LogStream(openReader(request, from, Long.MAX_VALUE, true), true));
    }

    private LogReader openReader(ApiRequest request, String from, long limit, boolean follow)
            throws InterruptedException {
        Optional<String> topic = request.parameter("topic");
        request.refuseIf(request.rights().readDenial(topic));
        CompletableFuture<LogReader> reader = host.openReader(from, topic, limit, follow, request.rights()::mayRead);
        try {
            return NodeResponse.await(reader);
        } catch (HttpError | InterruptedException failed) {
            // The node may still open the reader.
            reader.thenAccept(LogReader::close);
            throw failed;
        }
    }

    /// @param asEvents whether to write server-sent events instead of JSON lines
    private record LogStream(LogReader reader, boolean asEvents) implements ApiResponse.StreamedBody {

        @Override
        public void writeTo(ResponseStream stream) throws InterruptedException {
            RecordBatch batch;
            String cursor = "";
            do {
                batch = NodeResponse.awaitBatch(reader::next);
                Iterator<ReadEvent> events = batch.events().iterator();
                while (events.hasNext()) {
                    ReadEvent event = events.next();
                    write(stream, event);
                    cursor = event.cursor();
                }
                if (asEvents && batch.isEmpty()) {
                    stream.write(keepAlive(batch.startCursor(), cursor));
                    cursor = batch.startCursor();
                }
                stream.flush();
            } while (!batch.isLast());
        }

        /// Only gaps have an event name, because `EventSource.onmessage` receives only events without a name.
        private void write(ResponseStream stream, ReadEvent event) throws InterruptedException {
            JsonObject json = JsonFormat.event(event);
            String name = event instanceof ReadEvent.Gap ? "event: gap\n" : "";
            String text = asEvents ? "id: " + event.cursor() + "\n" + name + "data: " + json + "\n\n" : json + "\n";
            stream.write(text.getBytes(UTF_8));
        }

        /// Returns a comment, or the new cursor if the reader has skipped records of other topics.
        private static byte[] keepAlive(String cursor, String sentCursor) {
            return (cursor.equals(sentCursor) ? ":\n\n" : "id: " + cursor + "\n\n").getBytes(UTF_8);
        }

        @Override
        public void close() {
            reader.close();
        }
    }
}
