package dev.rumor.http.api;

import dev.rumor.api.Batches;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NamedWatch;
import dev.rumor.http.StreamedBody;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The batches of the node as a streamed response.
///
/// @param encoder runs on the HTTP event loop
@NullMarked
record BatchStream<T>(Batches<T> batches, Sessions sessions, Runnable onClose, Function<T, StreamedBody.Part> encoder)
        implements StreamedBody {

    /// The memory of an event without its value or payload.
    static final int EVENT_BYTES = 256;

    @Override
    public void next(Consumer<Supplier<Part>> receiver) {
        batches.next(batch -> receiver.accept(() -> encoder.apply(batch)));
    }

    @Override
    public boolean isAlive() {
        return sessions.isNodeAlive();
    }

    @Override
    public boolean writesEmptyLines() {
        return batches instanceof NamedWatch;
    }

    @Override
    public void closedByClient() {
        if (batches instanceof ConsumerStream consumer) {
            consumer.closedByProgram();
        } else if (batches instanceof NamedWatch watch) {
            watch.closedByProgram();
        }
    }

    @Override
    public void close() {
        batches.close();
        onClose.run();
    }
}
