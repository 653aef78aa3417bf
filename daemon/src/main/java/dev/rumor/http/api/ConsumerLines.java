package dev.rumor.http.api;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.RecordId;
import dev.rumor.client.json.JsonFormat;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Encodes the batches of one consumer as JSON lines. The node keeps its position, so no line repeats a long cursor.
@NullMarked
final class ConsumerLines {

    private final ConsumerStream stream;
    private final CursorTracker position = new CursorTracker("");

    ConsumerLines(ConsumerStream stream) {
        this.stream = stream;
    }

    Part part(RecordBatch batch) {
        position.update(batch.startCursor());
        if (batch.isEmpty()) {
            return new Part(List.of(Piece.of(batch.isLast() ? end() + "\n" : "\n")), 0, batch.isLast());
        }
        return new Part(
                () -> batch.steps()
                        .map(each -> line(RecordBatch.pass(position, each, true)))
                        .iterator(),
                RecordEndpoint.bytes(batch),
                batch.isLast());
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
