package dev.rumor.broadcasts.consumers;

import dev.rumor.host.NodeLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides when one file is saved. One write is in progress at a time.
public final class ConsumerSaver<S> {

    private final NodeLoop node;
    private final Function<S, CompletableFuture<String>> writer;
    private final Supplier<S> state;
    private S saved;

    /// The result of the write that follows the running one; null if none is needed.
    private @Nullable CompletableFuture<String> next;

    /// Whether the file is known to have the content [#saved].
    private boolean isOnDisk;

    private boolean isWriting;
    private boolean isScheduled;
    private boolean isClosed;

    /// @param writer a method of [ConsumerFiles]
    public ConsumerSaver(NodeLoop node, Function<S, CompletableFuture<String>> writer, Supplier<S> state, S saved) {
        this.node = node;
        this.writer = writer;
        this.state = state;
        this.saved = saved;
    }

    /// After a crash, the node continues with this state.
    S saved() {
        return saved;
    }

    /// Collects the changes of a second in one write, because its syncs compete with those of the log.
    void saveSoon() {
        saveAfter(1_000);
    }

    private void saveAfter(long millis) {
        if (!isScheduled && !isClosed) {
            isScheduled = true;
            node.loop().schedule(this::saveIfScheduled, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void saveIfScheduled() {
        if (isScheduled) {
            save();
        }
    }

    /// The future completes on the event loop, with a problem or with an empty string.
    public CompletableFuture<String> save() {
        CompletableFuture<String> result = next == null ? new CompletableFuture<>() : next;
        next = result;
        isScheduled = false;
        if (!isWriting) {
            writeNext();
        }
        return result;
    }

    private void writeNext() {
        CompletableFuture<String> result = next;
        next = null;
        isWriting = false;
        if (result == null) {
            return;
        }
        S current = state.get();
        if (isClosed || isOnDisk && current.equals(saved)) {
            result.complete(isClosed ? "the consumer is closed" : "");
        } else {
            isWriting = true;
            writer.apply(current)
                    .thenAccept(problem -> node.tryPost(() -> {
                        written(current, problem);
                        result.complete(problem);
                    }));
        }
    }

    private void written(S content, String problem) {
        isOnDisk = problem.isEmpty();
        if (isOnDisk) {
            saved = content;
        } else {
            saveAfter(5_000);
        }
        writeNext();
    }

    /// No write begins afterwards, so a deletion of the file is final.
    void close() {
        isClosed = true;
    }

    /// Writes the state once more if it has changed. The writes keep their order.
    public void closeAfterWrite() {
        S current = state.get();
        if (!isClosed && (isWriting || !current.equals(saved))) {
            writer.apply(current);
        }
        close();
    }
}
