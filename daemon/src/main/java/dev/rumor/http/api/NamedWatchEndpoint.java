package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.KeyBatch;
import dev.rumor.api.NamedWatch;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Outcome;
import dev.rumor.client.consumers.JobReport;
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

    private record OpenWatch(NamedWatch watch, String prefix, List<String> declared) {}

    private static final int MAX_BODY_BYTES = 256 << 10;

    private final Sessions sessions;
    private final ProcessEndpoint processes;
    private final boolean isReadOnly;
    private final Map<WatchKey, OpenWatch> open = new HashMap<>();

    NamedWatchEndpoint(Sessions sessions, ProcessEndpoint processes, boolean isReadOnly) {
        this.sessions = sessions;
        this.processes = processes;
        this.isReadOnly = isReadOnly;
    }

    List<Route> routes() {
        return List.of(
                Route.write(
                        "POST", "/v1/watches/*/keys", MAX_BODY_BYTES, this::watch, "prefix", "process", "pid", "time"),
                Route.write(
                        "POST",
                        "/v1/watches/*/ack",
                        CursorTracker.MAX_CHARACTERS,
                        this::acknowledge,
                        "process",
                        "time",
                        "outcome",
                        "key",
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
        List<String> declared = request.body().length == 0
                ? List.of()
                : JsonBody.keys(request.body(), JobReport.MAX_ITEMS).stream()
                        .map(prefix::concat)
                        .toList();
        processes.checkUnshared(key.subject(), query);
        return new ApiResponse.WithStreamPlace(() -> ApiResponse.after(
                sessions.of(request).jobs().watch(key.name(), prefix, declared, query.process(), query.resumes()),
                watch -> stream(request, key, query, new OpenWatch(watch, prefix, declared))));
    }

    /// The last result of an earlier stream of the process would delay each wait, so that stream ends.
    private ApiResponse stream(ApiRequest request, WatchKey key, ProcessQuery query, OpenWatch opened) {
        Optional.ofNullable(open.put(key, opened)).map(OpenWatch::watch).ifPresent(NamedWatch::close);
        var lines = new BatchStream<>(opened.watch(), sessions, () -> open.remove(key, opened), new WatchLines());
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
        OpenWatch opened = open.get(key);
        if (opened == null) {
            throw new HttpError(
                    ErrorCode.NOT_KNOWN,
                    "the node " + sessions.of(request).localHost().name() + " has no stream of this process for "
                            + key.subject() + "; connect again");
        } else if (cursor.isEmpty()) {
            opened.watch().signal();
        } else {
            List<String> refused = request.queryParameters().getOrDefault("key", List.of()).stream()
                    .map(opened.prefix()::concat)
                    .toList();
            if (!opened.declared().containsAll(refused) || refusal.isEmpty() && !refused.isEmpty()) {
                throw HttpError.invalid(
                        "the parameter 'key' needs outcome=failed, and a name that the watch has declared");
            }
            opened.watch().acknowledge(cursor, refusal, refused);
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
