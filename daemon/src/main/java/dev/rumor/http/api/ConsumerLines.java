package dev.rumor.http.api;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Encodes the batches of one consumer as JSON lines. The node keeps its position, so no line repeats a long cursor.
@NullMarked
final class ConsumerLines {

    private final ConsumerStream stream;
    private final CursorTracker position = new CursorTracker("");

    private boolean owesCurrent;

    /// @param saysCurrent whether the client has asked for a line when the stream [is
    /// current][ConsumerStream#isCurrent]
    ConsumerLines(ConsumerStream stream, boolean saysCurrent) {
        this.stream = stream;
        this.owesCurrent = saysCurrent;
    }

    Part part(RecordBatch batch) {
        position.update(batch.startCursor());
        if (batch.isLast()) {
            return new Part(List.of(Piece.of(end() + "\n")), 0, true);
        }
        boolean saysCurrent = owesCurrent && stream.isCurrent();
        owesCurrent &= !saysCurrent;
        List<Piece> last = saysCurrent
                ? List.of(Piece.of(new JsonObject().put("current", true) + "\n"))
                : batch.isEmpty() ? List.of(Piece.of("\n")) : List.of();
        return new Part(
                () -> Stream.concat(
                                batch.steps().map(each -> line(ReadEvents.pass(position, each, true))), last.stream())
                        .iterator(),
                batch.isEmpty() ? 0 : RecordEndpoint.bytes(batch),
                false);
    }

    private JsonObject end() {
        NodeException reason = stream.endReason();
        return new JsonObject()
                .put("error", String.valueOf(reason.getMessage()))
                .put("code", reason.code().label());
    }

    private static Piece line(ReadEvent event) {
        return new Piece(
                RecordEndpoint.payloadBytes(event),
                () -> JsonFormat.event(event).put("ack", lastId(event).toString()) + "\n");
    }

    private static RecordId lastId(ReadEvent event) {
        return event instanceof ReadEvent.Gap gap
                ? new RecordId(gap.records().first().origin(), gap.records().last())
                : ((ReadEvent.Received) event).record().id();
    }
}
