package dev.rumor.client;

import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.ConsumersReply;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// A consumer at one moment.
@NullMarked
public final class ConsumerStatus extends WrappedResult<ConsumersReply.Status> {

    /// Later releases can add states, so a `switch` needs a `default`.
    public enum State implements Labelled {
        RUNNING,
        /// A record has waited for a minute.
        STUCK,
        /// Its last attempt has failed.
        FAILING,
        /// No program is connected.
        STOPPED,
        /// Its host has not answered.
        UNKNOWN
    }

    public static final class LastFailure extends WrappedResult<ConsumersReply.LastFailure> {

        private final RecordId id;

        LastFailure(ConsumersReply.LastFailure content) {
            super(content);
            this.id = new RecordId(content.getOrigin(), content.getNumber());
        }

        public RecordId id() {
            return id;
        }

        public String reason() {
            return content.getReason();
        }

        public Instant time() {
            return Instant.ofEpochMilli(content.getTimeMs());
        }
    }

    private final Optional<LastFailure> lastFailure;

    ConsumerStatus(ConsumersReply.Status content) {
        super(content);
        this.lastFailure =
                content.hasLastFailure() ? Optional.of(new LastFailure(content.getLastFailure())) : Optional.empty();
    }

    public String host() {
        return content.getHost();
    }

    public String name() {
        return content.getName();
    }

    /// The name of the client to which the consumer belongs.
    public String client() {
        return content.getClient();
    }

    public List<String> topics() {
        return List.copyOf(content.getTopicsList());
    }

    public State state() {
        return Labels.parse(content.getState(), State.UNKNOWN);
    }

    /// The state for people, such as `stopped for 2 h`.
    public String description() {
        return content.getDescription();
    }

    /// The number of records and gaps that the consumer has not acknowledged; empty if its host has not answered.
    public OptionalLong lag() {
        return content.hasLag() ? OptionalLong.of(content.getLag()) : OptionalLong.empty();
    }

    public Optional<LastFailure> lastFailure() {
        return lastFailure;
    }

    /// See [ConsumerOptions#expiry(Duration)].
    public Optional<Duration> expiry() {
        return ConsumerMessages.expiry(content.getExpiryMs());
    }

    public boolean isTemporary() {
        return content.getTemporary();
    }

    /// The number of processes of a temporary consumer; 0 for a durable one, and if its host has not reported it.
    public int processes() {
        return content.getProcesses();
    }

    /// The number of the [#processes] that have the [#state]. The others have a better one.
    public int processesInState() {
        return content.getProcessesInState();
    }

    /// Whether the consumer is stuck, failing, or stopped while records wait for it.
    public boolean needsAttention() {
        State state = state();
        return state == State.STUCK || state == State.FAILING || state == State.STOPPED && content.getLag() > 0;
    }
}
