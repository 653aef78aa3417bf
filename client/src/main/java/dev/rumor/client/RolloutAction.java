package dev.rumor.client;

import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A request with which a client has changed a rollout after its start.
///
/// @param author empty if it is not known
/// @param time from the clock of the member that has accepted the request
@NullMarked
public record RolloutAction(Kind kind, Optional<Author> author, Instant time) {

    public enum Kind {
        APPROVE,
        PROMOTE,
        ABORT,
        RESUME,
        UNDO;

        /// The name in JSON and in the client protocol.
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
