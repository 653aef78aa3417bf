package dev.rumor.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// A consumer at one moment.
///
/// @param client the name of the client to which it belongs
/// @param description the state for people, such as `stopped for 2 h`
/// @param lag the number of records and gaps that it has not acknowledged; empty if its host has not answered
/// @param expiry see [ConsumerOptions]
@NullMarked
public record ConsumerStatus(
        String host,
        String name,
        String client,
        List<String> topics,
        State state,
        String description,
        OptionalLong lag,
        Optional<LastFailure> lastFailure,
        Optional<Duration> expiry) {

    /// Later releases can add states, so a `switch` needs a `default`.
    public enum State {
        RUNNING,
        /// A record has waited for a minute.
        STUCK,
        /// Its last attempt has failed.
        FAILING,
        /// No program is connected.
        STOPPED,
        /// Its host has not answered.
        UNKNOWN;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public record LastFailure(RecordId id, String reason, Instant time) {}

    /// Whether the consumer is stuck, failing, or stopped while records wait for it.
    public boolean needsAttention() {
        return state == State.STUCK || state == State.FAILING || state == State.STOPPED && lag.orElse(0) > 0;
    }

    public boolean isTemporary() {
        return expiry.filter(Duration::isZero).isPresent();
    }
}
