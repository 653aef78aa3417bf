package dev.rumor.client;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of one consumer for one record.
///
/// @param host empty in a result that says that the daemon may not know all consumers
/// @param description the state for people, such as `failing: exit code 1` or `stopped for 2 h`
/// @param reply empty if the consumer gave none, if its daemon has dropped it, or if the client may not read the topic
@NullMarked
public record ConsumerResult(String host, String name, State state, String description, Optional<String> reply) {

    /// Later releases can add states, so a `switch` needs a `default`.
    public enum State {
        HANDLED(true),
        /// The consumer runs, and has not acknowledged the record yet.
        WAITING(false),
        /// The consumer repeats this record or an earlier one.
        FAILING(false),
        STOPPED(false),
        FAILED(true),
        SKIPPED(true),
        /// The consumer has got a gap in place of the record.
        LOST(true),
        REMOVED(true),
        /// The host has not answered, or does not have the result any more.
        UNKNOWN(false),
        /// Only for a job: it waits for its turn, or uses it.
        RESTARTING(false);

        private final boolean isFinal;

        State(boolean isFinal) {
            this.isFinal = isFinal;
        }

        /// Whether waiting cannot change this state.
        public boolean isFinal() {
            return isFinal;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
