package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.KeyBatch;
import dev.rumor.api.NamedWatch;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Outcome;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Runs the watches with a name, in the form of consumers: JSON lines on one connection, and their acknowledgements on
/// another. Used on the HTTP event loop only.
@NullMarked
final class NamedWatchEndpoint {

    /// The client is a part of the key, so that no other one can acknowledge for a process.
    private record WatchKey(String client, String name, long process) {

        String subject() {
            return "the watch '" + name + "'";
        }
    }

    private final Sessions sessions;
    private final ProcessEndpoint processes;
    private final boolean isReadOnly;
    private final Map<WatchKey, NamedWatch> open = new HashMap<>();

    NamedWatchEndpoint(Sessions sessions, ProcessEndpoint processes, boolean isReadOnly) {
        this.sessions = sessions;
        this.processes = processes;
        this.isReadOnly = isReadOnly;
    }

    List<Route> routes() {
        return List.of(
                Route.write("POST", "/v1/watches/*/keys", 0, this::watch, "prefix", "process", "pid", "time"),
                Route.write(
                        "POST",
                        "/v1/watches/*/ack",
                        CursorTracker.MAX_CHARACTERS,
                        this::acknowledge,
                        "process",
                        "time",
                        "outcome",
                        "reason"));
    }

    private WatchKey key(ApiRequest request, long process) {
        HttpError.requireWritable(isReadOnly, "to run watches with a name");
        return new WatchKey(
                request.client().rights().name(), request.pathParameters().getFirst(), process);
    }

    private ApiResponse watch(ApiRequest request) {
        ProcessQuery query = ProcessQuery.ofStream(request, true);
        WatchKey key = key(request, query.process().id());
        String prefix = request.parameter("prefix").orElse("");
        processes.checkUnshared(key.subject(), query);
        return new ApiResponse.WithStreamPlace(() -> ApiResponse.after(
                sessions.of(request).jobs().watch(key.name(), prefix, query.process(), query.resumes()),
                watch -> stream(request, key, query, watch)));
    }

    /// The last result of an earlier stream of the process would delay each wait, so that stream ends.
    private ApiResponse stream(ApiRequest request, WatchKey key, ProcessQuery query, NamedWatch watch) {
        Optional.ofNullable(open.put(key, watch)).ifPresent(NamedWatch::close);
        var lines = new BatchStream<>(watch, sessions, () -> open.remove(key, watch), new WatchLines());
        return new ApiResponse.Streamed(
                ApiResponse.JSON_LINES,
                processes.add(request, key.subject(), query, lines),
                true,
                Map.of("rumor-process", query.header()));
    }

    private ApiResponse acknowledge(ApiRequest request) {
        WatchKey key = key(request, ProcessQuery.acknowledgingProcess(request));
        String cursor = new String(request.body(), UTF_8).strip();
        String refusal = refusal(request);
        if (cursor.isEmpty() && !refusal.isEmpty()) {
            throw HttpError.invalid("outcome=failed needs the field 'ack' of the refused values in the body");
        }
        Runnable renewal = processes.prepareRenewal(request, key.subject());
        NamedWatch watch = open.get(key);
        if (watch == null) {
            throw new HttpError(
                    ErrorCode.NOT_KNOWN,
                    "the node " + sessions.of(request).localHost().name() + " has no stream of this process for "
                            + key.subject() + "; connect again");
        } else if (cursor.isEmpty()) {
            watch.signal();
        } else {
            watch.acknowledge(cursor, refusal);
        }
        renewal.run();
        return ApiResponse.json(new JsonObject());
    }

    /// Empty if the program has accepted the values.
    private static String refusal(ApiRequest request) {
        Outcome outcome = AckRequest.outcome(request);
        return switch (outcome.kind()) {
            case HANDLED -> "";
            case FAILED -> outcome.text().isEmpty() ? "the program has refused the values" : outcome.text();
            case SKIPPED, RETRYING -> throw HttpError.invalid("the outcome of a watch must be handled or failed");
        };
    }

    /// Encodes the batches of one stream. It begins with a reset, because the process can have earlier values.
    private static final class WatchLines implements Function<KeyBatch, Part> {

        private boolean hasBegun;

        @Override
        public Part apply(KeyBatch batch) {
            List<Piece> pieces = new ArrayList<>();
            if (!hasBegun) {
                hasBegun = true;
                pieces.add(Piece.of(json(new KeyEvent.Reset(), batch) + "\n"));
            }
            long bytes = 0;
            for (KeyEvent event : batch.events()) {
                if (!(event instanceof KeyEvent.Conflict)) {
                    pieces.add(new Piece(KeyListEndpoint.size(event), () -> json(event, batch) + "\n"));
                    bytes += BatchStream.EVENT_BYTES + KeyListEndpoint.size(event);
                }
            }
            return new Part(pieces, bytes, batch.isLast());
        }

        private static JsonObject json(KeyEvent event, KeyBatch batch) {
            return switch (event) {
                case KeyEvent.Changed(KeyValue value) -> RolloutJson.value(value);
                case KeyEvent.Live(String cursor) -> new JsonObject().put("ack", cursor);
                case KeyEvent.Reset _, KeyEvent.Conflict _ -> JsonFormat.event(event);
            };
        }
    }
}
