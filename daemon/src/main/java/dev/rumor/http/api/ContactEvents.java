package dev.rumor.http.api;

import dev.rumor.api.Session;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.StreamedBody.Part;
import dev.rumor.http.StreamedBody.Piece;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;

/// Adds an event to a stream when the contact of the node changes. An idle reader also gets a part every two seconds.
@NullMarked
final class ContactEvents implements Function<Part, Part> {

    private final Session session;

    /// A stream begins with the present state, because a browser that reconnects can remember another one.
    private boolean hasReported;

    private boolean wasOutOfContact;

    ContactEvents(Session session) {
        this.session = session;
    }

    @Override
    public Part apply(Part part) {
        Optional<Duration> time = session.outOfContact();
        if (hasReported && time.isPresent() == wasOutOfContact) {
            return part;
        }
        hasReported = true;
        wasOutOfContact = time.isPresent();
        JsonObject json = new JsonObject().put("contact", time.isEmpty());
        time.ifPresent(each -> json.put("out_of_contact_ms", each.toMillis()));
        Piece event = Piece.of("event: contact\ndata: " + json + "\n\n");
        return new Part(
                () -> Stream.concat(
                                Stream.of(event),
                                StreamSupport.stream(part.pieces().spliterator(), false))
                        .iterator(),
                part.bytes(),
                part.isLast());
    }
}
