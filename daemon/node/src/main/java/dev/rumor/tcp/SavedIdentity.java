package dev.rumor.tcp;

import dev.rumor.protocol.Event;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.IdentityFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
    private static final int RETRY_SECONDS = 1;

    private final Optional<IdentityFile> file;
    private final Optional<Event.IdentityLoaded> loaded;
    private final Logger log;
    private boolean mayTakeOver;
    private CompletableFuture<?> written = CompletableFuture.completedFuture(true);

    /// Opens at the next change or at the end. The current change then gets one last attempt.
    private CountDownLatch retriesEnd = new CountDownLatch(1);

    /// @param directory empty for an ephemeral node
    SavedIdentity(Optional<Path> directory, Logger log) throws IOException {
        this.file = directory.map(IdentityFile::new);
        this.loaded = file.isPresent() ? file.get().read() : Optional.empty();
        this.log = log;
        this.mayTakeOver = loaded.filter(Event.IdentityLoaded::takesOver).isPresent();
    }

    Optional<Event.IdentityLoaded> loaded() {
        return loaded;
    }

    /// A later copy of this directory must not inherit the permission to take over.
    void accepted() {
        if (mayTakeOver) {
            mayTakeOver = false;
            change(each -> each.completeTakeover(loaded.orElseThrow().takeoverMillis()));
        }
    }

    void refused(String holder) {
        change(each -> each.refuse(holder));
    }

    private void change(Change change) {
        retriesEnd.countDown();
        CountDownLatch end = new CountDownLatch(1);
        retriesEnd = end;
        file.ifPresent(
                each -> written = written.thenRunAsync(() -> repeat(change, each, end), Thread::startVirtualThread));
    }

    private void repeat(Change change, IdentityFile target, CountDownLatch end) {
        try {
            boolean isLast = false;
            for (boolean isFirst = true; !apply(change, target, isFirst) && !isLast; isFirst = false) {
                isLast = end.await(RETRY_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean apply(Change change, IdentityFile target, boolean logsFailure) {
        try {
            change.apply(target);
            return true;
        } catch (IOException failed) {
            if (logsFailure) {
                log.error(
                        "cannot save in {} whether this node is a duplicate: {}; trying again",
                        target.directory(),
                        DataDirectory.reason(failed));
            }
            return false;
        }
    }

    /// Call this after the last event, and not on the event loop.
    void awaitEnd() {
        retriesEnd.countDown();
        written.thenApply(done -> true)
                .completeOnTimeout(false, END_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
