package dev.rumor.http.api;

import dev.rumor.api.Renewal;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.StreamedBody;
import dev.rumor.net.Loops;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The stream of a consumer, or of a watch with a name. It puts the answers about the lease between the other parts.
///
/// Used on the HTTP event loop only.
@NullMarked
final class ProcessStream implements StreamedBody {

    private final StreamedBody source;
    private final Executor loop;
    private final Consumer<ProcessStream> onClose;

    private @Nullable Consumer<Supplier<Part>> receiver;

    /// A part of the source that has arrived while an answer was being written.
    private @Nullable Supplier<Part> held;

    /// Only the newest answer waits, so a client that does not read occupies no more memory.
    private @Nullable Renewal answer;

    private boolean isRequested;

    /// The first line of a stream is documented, so no answer precedes it.
    private boolean hasBegun;

    ProcessStream(StreamedBody source, Executor loop, Consumer<ProcessStream> onClose) {
        this.source = source;
        this.loop = loop;
        this.onClose = onClose;
    }

    @Override
    public void next(Consumer<Supplier<Part>> newReceiver) {
        receiver = newReceiver;
        if (!isRequested) {
            isRequested = true;
            source.next(part -> Loops.post(loop, () -> {
                held = part;
                deliver();
            }));
        }
        deliver();
    }

    void write(Renewal renewal) {
        answer = renewal;
        deliver();
    }

    private void deliver() {
        Consumer<Supplier<Part>> waiting = receiver;
        Supplier<Part> part = held;
        Renewal renewal = answer;
        if (waiting != null && part != null) {
            receiver = null;
            held = null;
            isRequested = false;
            hasBegun = true;
            waiting.accept(part);
        } else if (waiting != null && renewal != null && hasBegun) {
            receiver = null;
            answer = null;
            waiting.accept(() -> new Part(List.of(Piece.of(json(renewal) + "\n")), 0, false));
        }
    }

    private static JsonObject json(Renewal renewal) {
        return renewal.untilMillis().isPresent()
                ? new JsonObject().put("current_until", renewal.untilMillis().getAsLong())
                : new JsonObject().put("no_lease", renewal.refusal());
    }

    @Override
    public boolean isAlive() {
        return source.isAlive();
    }

    @Override
    public boolean writesEmptyLines() {
        return source.writesEmptyLines();
    }

    /// The open connection shows that a frozen process still exists.
    @Override
    public boolean waitsForClient() {
        return true;
    }

    @Override
    public void closedByClient() {
        source.closedByClient();
    }

    @Override
    public void close() {
        receiver = null;
        source.close();
        onClose.accept(this);
    }
}
