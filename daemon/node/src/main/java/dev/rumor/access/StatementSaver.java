package dev.rumor.access;

import dev.rumor.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Writes the newest [StatementFile] in the background. A disk that hangs blocks one thread, and no decision.
final class StatementSaver {

    private static final Duration LAST_WAIT = Duration.ofSeconds(5);

    private final Optional<Path> directory;
    private final Logger log;
    /// Null if the newest content is on the disk.
    private @Nullable StatementFile unsaved;
    /// Is incomplete while a thread writes.
    private CompletableFuture<Boolean> running = CompletableFuture.completedFuture(true);
    /// The result of the write that follows the running one; null if none is needed.
    private @Nullable CompletableFuture<Boolean> next;
    private boolean hasFailed;

    /// @param directory empty for an ephemeral node
    StatementSaver(Optional<Path> directory, Logger log) {
        this.directory = directory;
        this.log = log;
    }

    synchronized void save(StatementFile content) {
        if (directory.isEmpty()) {
            return;
        }
        unsaved = content;
        if (running.isDone()) {
            start(content, new CompletableFuture<>());
        } else if (next == null) {
            next = new CompletableFuture<>();
        }
    }

    /// Repeats a write that has failed.
    ///
    /// @return completes, on any thread, with whether the current content is on the disk
    synchronized CompletableFuture<Boolean> flush() {
        if (running.isDone() && unsaved != null) {
            save(unsaved);
        }
        return next == null ? running : next;
    }

    synchronized boolean hasFailed() {
        return hasFailed;
    }

    private void start(StatementFile content, CompletableFuture<Boolean> result) {
        running = result;
        next = null;
        Thread.ofPlatform().daemon().name("rumor-access").start(() -> {
            try {
                content.write(directory.orElseThrow());
                ended("");
            } catch (IOException failed) {
                ended(DataDirectory.reason(failed));
            }
        });
    }

    private synchronized void ended(String problem) {
        if (!problem.isEmpty() && !hasFailed) {
            log.warn("cannot save the grants and revocations: {}; this node applies them, and tries again", problem);
        }
        hasFailed = !problem.isEmpty();
        running.complete(!hasFailed);
        if (next != null && unsaved != null) {
            start(unsaved, next);
        } else if (!hasFailed) {
            unsaved = null;
        }
    }

    /// Waits for the last write.
    void close() {
        flush().copy()
                .completeOnTimeout(false, LAST_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
