package dev.rumor.client;

import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.ConsumersReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// A consumer at one moment.
@NullMarked
public final class ConsumerStatus extends WrappedResult<ConsumersReply.Status> {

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

    public static final class LastFailure extends WrappedResult<ConsumersReply.LastFailure> {

        private final RecordId id;

        LastFailure(ConsumersReply.LastFailure message) {
            super(message);
            this.id = new RecordId(message.getOrigin(), message.getNumber());
        }

        public RecordId id() {
            return id;
        }

        public String reason() {
            return message.getReason();
        }

        public Instant time() {
            return Instant.ofEpochMilli(message.getTimeMs());
        }
    }

    private final Optional<LastFailure> lastFailure;

    ConsumerStatus(ConsumersReply.Status message) {
        super(message);
        this.lastFailure =
                message.hasLastFailure() ? Optional.of(new LastFailure(message.getLastFailure())) : Optional.empty();
    }

    public String host() {
        return message.getHost();
    }

    public String name() {
        return message.getName();
    }

    /// The name of the client to which the consumer belongs.
    public String client() {
        return message.getClient();
    }

    public List<String> topics() {
        return List.copyOf(message.getTopicsList());
    }

    public State state() {
        return ConsumerMessages.state(message.getState());
    }

    /// The state for people, such as `stopped for 2 h`.
    public String description() {
        return message.getDescription();
    }

    /// A problem of the senders that the consumer trusts.
    public Optional<String> warning() {
        return Optional.of(message.getWarning()).filter(text -> !text.isEmpty());
    }

    /// The number of records and gaps that the consumer has not acknowledged; empty if its host has not answered.
    public OptionalLong lag() {
        return message.hasLag() ? OptionalLong.of(message.getLag()) : OptionalLong.empty();
    }

    public Optional<LastFailure> lastFailure() {
        return lastFailure;
    }

    /// See [ConsumerOptions#expiry(Duration)].
    public Optional<Duration> expiry() {
        return ConsumerMessages.expiry(message.getExpiryMs());
    }

    public boolean isTemporary() {
        return message.getTemporary();
    }

    /// The number of processes of a temporary consumer; 0 for a durable one, and if its host has not reported it.
    public int processes() {
        return message.getProcesses();
    }

    /// The number of the [#processes] that have the [#state]. The others have a better one.
    public int processesInState() {
        return message.getProcessesInState();
    }

    /// Whether the consumer is stuck, failing, or stopped while records wait for it.
    public boolean needsAttention() {
        State state = state();
        return state == State.STUCK || state == State.FAILING || state == State.STOPPED && message.getLag() > 0;
    }
}
