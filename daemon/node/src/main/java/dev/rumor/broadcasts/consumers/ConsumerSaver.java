package dev.rumor.broadcasts.consumers;

import dev.rumor.api.BackgroundWriter;
import dev.rumor.host.NodeLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Saves one file of [ConsumerFiles] if its state has changed. Use it on the event loop, which also reads the state.
public final class ConsumerSaver<S> {

    private static final String CLOSED = "the consumer is closed";

    private final NodeLoop node;
    private final Function<S, CompletableFuture<String>> file;
    private final Supplier<S> state;
    private final BackgroundWriter writer;
    private S saved;

    /// Whether the file is known to have the content [#saved].
    private boolean isOnDisk;

    private boolean isWriting;

    /// @param file a method of [ConsumerFiles]
    public ConsumerSaver(NodeLoop node, Function<S, CompletableFuture<String>> file, Supplier<S> state, S saved) {
        this.node = node;
        this.file = file;
        this.state = state;
        this.saved = saved;
        this.writer = new BackgroundWriter(this::write, node.loop());
    }

    /// After a crash, the node continues with this state.
    public S saved() {
        return saved;
    }

    /// Collects the changes of a second in one write, because its syncs compete with those of the log.
    void saveSoon() {
        writer.saveAfter(Duration.ofSeconds(1));
    }

    /// The future completes on the event loop, with a problem or with an empty string.
    public CompletableFuture<String> save() {
        return writer.isClosed() ? CompletableFuture.completedFuture(CLOSED) : writer.save();
    }

    private CompletableFuture<String> write() {
        S current = state.get();
        if (writer.isClosed() || isOnDisk && current.equals(saved)) {
            return CompletableFuture.completedFuture(writer.isClosed() ? CLOSED : "");
        }
        isWriting = true;
        BiConsumer<String, Throwable> written = (problem, _) -> {
            isWriting = false;
            isOnDisk = "".equals(problem);
            if (isOnDisk) {
                saved = current;
            } else {
                writer.saveAfter(Duration.ofSeconds(5));
            }
        };
        return file.apply(current).whenCompleteAsync(written, node::tryPost);
    }

    /// No write begins afterwards, so a deletion of the file is final.
    void close() {
        writer.close(false);
    }

    /// Writes the state once more if it has changed. The writes keep their order.
    public void closeAfterWrite() {
        S current = state.get();
        if (!writer.isClosed() && (isWriting || !current.equals(saved))) {
            file.apply(current);
        }
        close();
    }
}
