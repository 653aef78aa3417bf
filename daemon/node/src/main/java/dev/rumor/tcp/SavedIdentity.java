package dev.rumor.tcp;

import dev.rumor.protocol.Event;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.IdentityFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Keeps the [IdentityFile] of a running node up to date, without blocking its event loop.
@NullMarked
final class SavedIdentity {

    private interface Change {
        void apply(IdentityFile file) throws IOException;
    }

    private static final int END_TIMEOUT_SECONDS = 5;

    private final Optional<IdentityFile> file;
    private final Optional<Event.IdentityLoaded> loaded;
    private final Logger log;
    private boolean mayTakeOver;
    private CompletableFuture<?> written = CompletableFuture.completedFuture(true);

    /// @param directory empty for an ephemeral node
    SavedIdentity(Optional<Path> directory, Logger log) throws IOException {
        this.file = directory.map(IdentityFile::new);
        this.loaded = file.isPresent() ? file.get().read() : Optional.empty();
        this.log = log;
        this.mayTakeOver = loaded.filter(each -> each.holder().isEmpty()).isPresent();
    }

    Optional<Event.IdentityLoaded> loaded() {
        return loaded;
    }

    /// A later copy of this directory must not inherit the permission to take over.
    void accepted() {
        if (mayTakeOver) {
            mayTakeOver = false;
            change(IdentityFile::delete);
        }
    }

    void refused(String holder) {
        change(each -> each.refuse(holder));
    }

    private void change(Change change) {
        file.ifPresent(each -> written = written.thenRunAsync(() -> apply(change, each), Thread::startVirtualThread));
    }

    private void apply(Change change, IdentityFile target) {
        try {
            change.apply(target);
        } catch (IOException failed) {
            log.error(
                    "cannot save in {} whether this node is a duplicate: {}",
                    target.directory(),
                    DataDirectory.reason(failed));
        }
    }

    /// Call this after the last event, and not on the event loop.
    void awaitEnd() {
        written.thenApply(done -> true)
                .completeOnTimeout(false, END_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
