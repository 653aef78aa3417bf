package dev.rumor.contract;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import java.util.List;
import java.util.Optional;

/// The requests that all front ends offer. A request that fails throws [Failure].
interface FrontEnd extends AutoCloseable {

    final class Failure extends RuntimeException {
        private static final long serialVersionUID = 1;

        final ErrorCode code;

        Failure(ErrorCode code, String message) {
            super(message);
            this.code = code;
        }
    }

    RecordId write(KeyChange change, Wait wait);

    Optional<String> get(String key);

    /// Returns `key=value` for each key.
    List<String> list(String prefix);

    /// Opens a watcher, runs the action when the watcher has all current values, and then waits for one change.
    ///
    /// @return `key=value` for each value and for the change
    List<String> watch(String prefix, String cursor, Runnable whenLive) throws InterruptedException;

    RecordId broadcast(String topic, String payload, Wait wait);

    /// Returns the payload of the first record after the cursor.
    String readFirst(String cursor) throws InterruptedException;

    /// Returns the number of members that have stored the record.
    int receipts(RecordId id);

    @Override
    void close();
}
