package dev.rumor.consumers;

import dev.rumor.host.NodeLoop;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedConsumer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides when one consumer is saved. One write is in progress at a time.
final class ConsumerSaver {

    private final NodeLoop node;
    private final ConsumerFiles files;
    private final Supplier<SavedConsumer> state;
    private SavedConsumer saved;

    /// The result of the write that follows the running one; null if none is needed.
    private @Nullable CompletableFuture<String> next;

    /// Whether the file is known to have the content [#saved].
    private boolean isOnDisk;

    private boolean isWriting;
    private boolean isScheduled;
    private boolean isClosed;

    ConsumerSaver(NodeLoop node, ConsumerFiles files, Supplier<SavedConsumer> state, SavedConsumer saved) {
        this.node = node;
        this.files = files;
        this.state = state;
        this.saved = saved;
    }

    /// After a crash, the consumer continues here.
    long savedPosition(Origin origin) {
        return saved.progress().position().getOrDefault(origin, 0L);
    }

    ConsumerEntry savedEntry() {
        return saved.entry();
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
    CompletableFuture<String> save() {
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
        SavedConsumer current = state.get();
        if (isClosed || isOnDisk && current.equals(saved)) {
            result.complete(isClosed ? "the consumer is closed" : "");
        } else {
            isWriting = true;
            files.save(current)
                    .thenAccept(problem -> node.tryPost(() -> {
                        written(current, problem);
                        result.complete(problem);
                    }));
        }
    }

    private void written(SavedConsumer content, String problem) {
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
}
