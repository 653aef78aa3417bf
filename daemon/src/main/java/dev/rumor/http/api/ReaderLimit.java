package dev.rumor.http.api;

import dev.rumor.client.ErrorCode;
import dev.rumor.http.HttpError;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Counts the readers of records, including consumers. Used on the HTTP event loop only.
@NullMarked
final class ReaderLimit {

    /// Each reader of records costs the event loop of the node some time for each new record.
    static final int MAX_READERS = 1_000;

    private final Set<Object> readers = new HashSet<>();

    /// Returns a task that removes the reader again, and may run several times.
    Optional<Runnable> tryAdd() {
        if (readers.size() >= MAX_READERS) {
            return Optional.empty();
        }
        Object reader = new Object();
        readers.add(reader);
        return Optional.of(() -> readers.remove(reader));
    }

    static HttpError refusal() {
        return new HttpError(
                ErrorCode.OVERLOADED, "too many clients read records over HTTP: the limit is " + MAX_READERS);
    }
}
