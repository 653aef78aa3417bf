package dev.rumor.client.consumers;

import dev.rumor.client.Outcome;
import dev.rumor.client.RecordRange;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// One run of a command for a record or a gap; see `AttemptRequest` in client.proto.
///
/// @param runner identifies the object that runs the command
/// @param number from 1
/// @param outcome empty until the command has ended
@NullMarked
public record Attempt(RecordRange records, long runner, long number, Optional<Outcome> outcome) {

    /// A consumer whose daemon stores attempts.
    public interface Store {

        /// @param begins whether the command has not started. Only the current connection of the consumer can begin
        Answer store(Attempt attempt, boolean begins);
    }

    public enum State {
        SAVED,
        /// The daemon has accepted the attempt, but its disk has not.
        UNSAVED,
        /// The command of another runner has not ended.
        BUSY,
        /// An attempt with this number has been made already.
        OUTDATED,
        /// The record is acknowledged.
        DONE,
        /// The daemon has forgotten the attempt.
        UNKNOWN,
        /// The request has failed, and can be repeated.
        UNANSWERED
    }

    /// @param number with [State#OUTDATED], the last attempt, which has failed for this reason and has this age
    public record Answer(State state, long number, String reason, Duration age) {

        public static Answer of(State state) {
            return new Answer(state, 0, "", Duration.ZERO);
        }
    }

    public Attempt ended(Outcome result) {
        return new Attempt(records, runner, number, Optional.of(result));
    }
}
