package dev.rumor.api;

import java.util.concurrent.CompletableFuture;

/// The parts of a backup file. The caller requests each part, so a slow client occupies no thread. The keys are those
/// at the first request.
public interface BackupStream extends AutoCloseable {

    /// Needs the right `admin`. Call it again only after the previous part has arrived, and not after the last part
    /// or a failure. Fails with `NOT_READY` if the node knows that it lacks changes, and with `OVERLOADED` if it
    /// has no memory for the values that were replaced since the first request.
    CompletableFuture<BackupPart> next();

    /// Releases the old values. Call this after the last part, after a failure, and when the client has gone away.
    @Override
    void close();
}
