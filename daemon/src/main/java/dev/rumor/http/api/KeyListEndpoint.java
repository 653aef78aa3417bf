package dev.rumor.http.api;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.Session;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.json.RolloutJson;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.StreamedBody;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/// Lists the keys with a prefix, and follows their changes.
final class KeyListEndpoint {

    private record Encoded(KeyBatch batch, boolean clearsCursor, boolean usesSuffixes, Part part) {}

    /// A program can list the keys while its host starts, and gets them when the node is ready.
    private static final Duration MAX_LIST_WAIT = Duration.ofDays(1);

    private final Sessions sessions;

    /// After a change, all watchers of a prefix receive equal batches, one after the other. They share its JSON.
    /// The reference is weak, because a batch can be large.
    private WeakReference<Encoded> latest = new WeakReference<>(null);

    KeyListEndpoint(Sessions sessions) {
        this.sessions = sessions;
    }

    /// The current values as JSON lines. For a client that accepts server-sent events, the current values and then
    /// all changes.
    ApiResponse list(ApiRequest request) {
        String prefix = request.parameter("prefix").orElse("");
        if (!request.prefers(ApiResponse.EVENT_STREAM, ApiResponse.JSON_LINES)) {
            return ApiResponse.after(
                    KeyEndpoint.reading(request, sessions.of(request, MAX_LIST_WAIT))
                            .list(prefix),
                    values -> new ApiResponse.Streamed(ApiResponse.JSON_LINES, lines(values)));
        }
        return watch(request, request.header("last-event-id").orElse(""));
    }

    ApiResponse watch(ApiRequest request, String cursor) {
        Session reading = KeyEndpoint.reading(request, sessions.of(request));
        boolean usesSuffixes = KeyEndpoint.flag(request, "suffixes");
        Session session = usesSuffixes ? reading.withCursorSuffixes() : reading;
        return ApiResponse.after(
                session.watch(request.parameter("prefix").orElse(""), cursor, true),
                batches -> new ApiResponse.Streamed(
                        ApiResponse.EVENT_STREAM, events(batches, cursor.isEmpty(), usesSuffixes)));
    }

    private static StreamedBody lines(Iterator<KeyValue> values) {
        Iterator<Piece> lines = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return values.hasNext();
            }

            @Override
            public Piece next() {
                KeyValue value = values.next();
                return new Piece(KeyEndpoint.size(value), () -> JsonFormat.value(value) + "\n");
            }
        };
        return receiver -> receiver.accept(() -> new Part(() -> lines, 0, true));
    }

    /// @param isNew whether the client has no cursor. If its last connection was lost before the first cursor, it
    ///     has some values, and must discard them
    private StreamedBody events(Batches<KeyBatch> batches, boolean isNew, boolean usesSuffixes) {
        return new BatchStream<>(batches, sessions, () -> {}, new Function<>() {
            private boolean needsReset = isNew;

            @Override
            public Part apply(KeyBatch batch) {
                Part part = encode(
                        needsReset ? withReset(batch) : batch, !needsReset && outdatesCursor(batch), usesSuffixes);
                needsReset = false;
                return part;
            }
        });
    }

    /// A client that loses its connection between a change and the next cursor has other values than its last
    /// cursor describes. A connection can end after any event, also within a batch.
    private static boolean outdatesCursor(KeyBatch batch) {
        return batch.events().stream()
                .anyMatch(each -> each instanceof KeyEvent.Changed || each instanceof KeyEvent.Reset);
    }

    private static KeyBatch withReset(KeyBatch batch) {
        List<KeyEvent> events = new ArrayList<>(List.of(new KeyEvent.Reset()));
        events.addAll(batch.events());
        return new KeyBatch(events, batch.isLast());
    }

    /// @param clearsCursor whether the first event has an empty id, so that a browser reconnects without a cursor
    private Part encode(KeyBatch batch, boolean clearsCursor, boolean usesSuffixes) {
        Encoded known = latest.get();
        if (known != null
                && known.clearsCursor() == clearsCursor
                && known.usesSuffixes() == usesSuffixes
                && known.batch().equals(batch)) {
            return known.part();
        }
        List<Piece> pieces = new ArrayList<>(batch.events().size());
        long bytes = 0;
        for (KeyEvent event : batch.events()) {
            String id = clearsCursor && pieces.isEmpty() ? "id: \n" : "";
            pieces.add(new Piece(size(event), () -> id + text(event, batch, usesSuffixes)));
            bytes += BatchStream.EVENT_BYTES + size(event);
        }
        // The pieces keep their JSON for the other watchers, which doubles the size.
        Part part = new Part(pieces, 2 * bytes, batch.isLast());
        latest = new WeakReference<>(new Encoded(batch, clearsCursor, usesSuffixes, part));
        return part;
    }

    static int size(KeyEvent event) {
        return switch (event) {
            case KeyEvent.Changed(KeyValue value) -> KeyEndpoint.size(value);
            case KeyEvent.Conflict(KeyValue lost, KeyValue winner) -> KeyEndpoint.size(lost) + KeyEndpoint.size(winner);
            case KeyEvent.Live(String cursor) -> cursor.length();
            case KeyEvent.Reset reset -> 0;
        };
    }

    /// A proxy would refuse a long `Last-Event-ID`, which ends an `EventSource`. Without an id, the browser gets a
    /// reset and all values instead.
    private static String id(String cursor) {
        return CursorTracker.isSuffix(cursor) || cursor.length() > CursorTracker.SHORT_CHARACTERS ? "" : cursor;
    }

    /// Only values have no event name, because `EventSource.onmessage` receives only events without a name.
    private static String text(KeyEvent event, KeyBatch batch, boolean usesSuffixes) {
        String fields = switch (event) {
            case KeyEvent.Changed changed -> "";
            case KeyEvent.Conflict conflict -> "event: conflict\n";
            case KeyEvent.Reset reset -> "event: reset\n";
            case KeyEvent.Live live -> "id: " + (usesSuffixes ? id(live.cursor()) : live.cursor()) + "\nevent: live\n";
        };
        JsonObject data =
                event instanceof KeyEvent.Changed(KeyValue value) ? RolloutJson.value(value) : JsonFormat.event(event);
        return fields + "data: " + data + "\n\n";
    }
}
