package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.HandlingReply;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The result of one consumer or job for one record.
@NullMarked
public final class ConsumerResult extends WrappedResult<HandlingReply.Result> {

    /// Later releases can add states, so a `switch` needs a `default`.
    public enum State implements Labelled {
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
    }

    private final State state;

    ConsumerResult(HandlingReply.Result content) {
        super(content);
        this.state = Labels.parse(content.getState(), State.UNKNOWN);
    }

    /// Empty in a result that concerns the whole wait, for example because the daemon may not know all consumers.
    public String host() {
        return content.getHost();
    }

    public String name() {
        return content.getName();
    }

    public State state() {
        return state;
    }

    /// The state for people, such as `failing: exit code 1` or `stopped for 2 h`.
    public String description() {
        return content.getDescription();
    }

    /// Empty if the consumer gave none, if its daemon has dropped it, or if the client may not read the topic.
    public Optional<String> reply() {
        return Optional.of(content.getReply()).filter(text -> !text.isEmpty());
    }

    /// The number of processes that have handled the record; 0 in each other state than [State#HANDLED].
    public int processes() {
        return state == State.HANDLED && !host().isEmpty() ? content.getFurtherProcesses() + 1 : 0;
    }

    /// Whether all processes of a temporary consumer or job have ended without a result. Its state is then
    /// [State#REMOVED]. A wait reports this only if no other program is left.
    public boolean hasEnded() {
        return content.getEnded();
    }

    /// Whether this result says that the daemon has stopped during the wait. Wait again when it is back.
    public boolean isCutShort() {
        return content.getCutShort();
    }
}
