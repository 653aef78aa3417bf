package dev.rumor.http.api;

import dev.rumor.api.RecordBatch;
import dev.rumor.api.Session;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Route;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Reads records. Each client occupies the memory of one batch: the node reads the next batch from the log when
/// the socket has accepted the previous one.
final class RecordEndpoint {

    /// The id of an event whose cursor does not fit into `Last-Event-ID`. Without any id, a browser would reconnect at
    /// an earlier or a later position, and would silently repeat or lose records.
    private static final String TOO_LONG = "too-long";

    private final Sessions sessions;
    private final ConcurrencyLimit singleRecords = new ConcurrencyLimit();
    private final ReaderLimit readers;

    RecordEndpoint(Sessions sessions, ReaderLimit readers) {
        this.readers = readers;
        this.sessions = sessions;
    }

    ApiResponse record(ApiRequest request) {
        RecordId id = StatusEndpoint.recordId(request);
        return singleRecords.run(
                request, () -> ApiResponse.after(sessions.of(request).record(id), RecordEndpoint::json));
    }

    private static ApiResponse json(ReceivedRecord record) {
        return ApiResponse.encoding(record.payload().length, () -> ApiResponse.json(JsonFormat.record(record)));
    }

    ApiResponse latest(ApiRequest request) {
        TopicPatterns topics = topics(request);
        Optional<RecordId> before = request.parameter("before").map(id -> HttpError.parse(RecordId::parse, id));
        return singleRecords.run(
                request, () -> ApiResponse.after(sessions.of(request).latest(topics, before), RecordEndpoint::page));
    }

    private static ApiResponse page(Session.RecordPage page) {
        long bytes = page.records().stream()
                .mapToLong(each -> BatchStream.EVENT_BYTES + each.payload().length)
                .sum();
        return ApiResponse.encoding(bytes, () -> {
            JsonObject json = new JsonObject().put("has_gaps", page.hasGaps());
            page.next().ifPresent(id -> json.put("next", id.toString()));
            return ApiResponse.json(json.put(
                    "records", page.records().stream().map(JsonFormat::record).toList()));
        });
    }

    /// All retained records after a cursor, as JSON lines.
    ApiResponse records(ApiRequest request) {
        return records(
                request, request.parameter("after").orElse(ReadOptions.start().from()));
    }

    ApiResponse records(ApiRequest request, String after) {
        return read(
                request,
                after,
                request.parameter("limit").map(RecordEndpoint::limit).orElse(0L),
                false);
    }

    private static long limit(String text) {
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) < 1) {
            throw HttpError.invalid("the parameter 'limit' must be 1 or more, not '" + text + "'");
        }
        return Long.parseLong(text);
    }

    /// All retained records after a cursor, and then new records, as server-sent events.
    ApiResponse stream(ApiRequest request) {
        String from = request.header("last-event-id")
                .filter(id -> !id.isEmpty())
                .or(() -> request.parameter("from"))
                .orElse(ReadOptions.now().from());
        return stream(request, from);
    }

    ApiResponse stream(ApiRequest request, String from) {
        if (from.equals(TOO_LONG)) {
            throw HttpError.invalid(
                    "the cursor was too long for the id of an event; take it from the data of the events,"
                            + " and send it as the body of POST /v1/after/stream");
        }
        return read(request, from, 0, true);
    }

    private ApiResponse read(ApiRequest request, String from, long limit, boolean asEvents) {
        Encoder encoder = new Encoder(asEvents, KeyEndpoint.flag(request, "suffixes"), isEventSource(request));
        ReadOptions options = new ReadOptions(from, request.parameter("topic"), topics(request), limit);
        Session session = sessions.of(request).withCursorSuffixes();
        Function<RecordBatch, Part> parts = KeyEndpoint.flag(request, "contact")
                ? new ContactEvents(session).compose(encoder::part)
                : encoder::part;
        return ApiResponse.after(session.read(options, asEvents), batches -> {
            Runnable release = readers.tryAdd().orElseThrow(() -> {
                batches.close();
                return ReaderLimit.refusal();
            });
            return new ApiResponse.Streamed(
                    asEvents ? ApiResponse.EVENT_STREAM : ApiResponse.JSON_LINES,
                    new BatchStream<>(batches, sessions, release, parts));
        });
    }

    /// The standard of `EventSource` prescribes a `fetch` that bypasses caches, which results in these two headers.
    private static boolean isEventSource(ApiRequest request) {
        return request.header("sec-fetch-mode").isPresent()
                && request.header("cache-control").equals(Optional.of("no-cache"));
    }

    static TopicPatterns topics(ApiRequest request) {
        List<String> patterns = request.queryParameters().get(Route.TOPICS);
        if (patterns == null) {
            return TopicPatterns.ALL;
        } else if (request.parameter("topic").isPresent()) {
            throw HttpError.invalid("use either 'topic' or 'topics'; 'topics' can occur several times");
        }
        return HttpError.parse(() -> new TopicPatterns(patterns));
    }

    /// The memory that a batch occupies until it is written.
    static long bytes(RecordBatch batch) {
        return batch.records().stream()
                .mapToLong(each -> BatchStream.EVENT_BYTES + each.payload().length)
                .sum();
    }

    static int payloadBytes(ReadEvent event) {
        return event instanceof ReadEvent.Received received ? received.record().payload().length : 0;
    }

    /// Encodes the batches of one response.
    private static final class Encoder {

        /// Whether to write server-sent events instead of JSON lines.
        private final boolean asEvents;

        private final boolean usesSuffixes;
        private final boolean isEventSource;
        private final CursorTracker position = new CursorTracker("");
        private String sentCursor = "";

        Encoder(boolean asEvents, boolean usesSuffixes, boolean isEventSource) {
            this.asEvents = asEvents;
            this.usesSuffixes = usesSuffixes;
            this.isEventSource = isEventSource;
        }

        Part part(RecordBatch batch) {
            position.update(batch.startCursor());
            if (asEvents && batch.isEmpty()) {
                return new Part(List.of(keepAlive()), 0, batch.isLast());
            }
            return new Part(
                    () -> batch.steps()
                            .map(each -> piece(ReadEvents.pass(position, each, usesSuffixes)))
                            .iterator(),
                    bytes(batch),
                    batch.isLast());
        }

        /// Records have no event name, because `EventSource.onmessage` receives only events without a name.
        private Piece piece(ReadEvent event) {
            sentCursor = event.cursor();
            return new Piece(payloadBytes(event), () -> {
                Object json = JsonFormat.event(event);
                String name = event instanceof ReadEvent.Gap ? "event: gap\n" : "";
                return asEvents ? idLine(event.cursor()) + name + "data: " + json + "\n\n" : json + "\n";
            });
        }

        /// Returns a comment, or the new cursor if the reader has skipped records of other topics.
        private Piece keepAlive() {
            String cursor = usesSuffixes ? position.cursorOrSuffix() : position.cursor();
            if (cursor.isEmpty() || cursor.equals(sentCursor)) {
                return Piece.COMMENT;
            }
            sentCursor = cursor;
            return Piece.of(idLine(cursor) + "event: cursor\n" + cursorData(cursor) + "\n");
        }

        /// Older clients take every event with data for a record or a gap. But the package `eventsource` of
        /// Node.js ignores the id of an event without data, and would lose records when it reconnects. So an
        /// `EventSource`, which delivers a named event only to its listeners, gets an empty field.
        private String cursorData(String cursor) {
            if (usesSuffixes) {
                return "data: " + JsonFormat.withCursor(new JsonObject(), cursor) + "\n";
            }
            return isEventSource ? "data\n" : "";
        }

        private String idLine(String cursor) {
            return "id: " + (fitsIntoId(cursor) ? cursor : TOO_LONG) + "\n";
        }

        /// Without suffixes, the id is always the cursor, because a program can pass it to another interface.
        private boolean fitsIntoId(String cursor) {
            return !usesSuffixes
                    || !CursorTracker.isSuffix(cursor) && cursor.length() <= CursorTracker.SHORT_CHARACTERS;
        }
    }
}
