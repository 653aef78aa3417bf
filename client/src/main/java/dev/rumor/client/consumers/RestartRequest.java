package dev.rumor.client.consumers;

import dev.rumor.client.Labelled;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The current step of a job that restarts its program in turns. A request has the whole state of the job, so a daemon
/// can continue after its own restart.
///
/// @param directory identifies the job, together with its name
/// @param change the same on all hosts that apply the same write
/// @param sinceReload for [Step#VERIFY]: earlier results of the health checks do not count
@NullMarked
public record RestartRequest(
        String job, String directory, Pacing pacing, String change, Step step, Duration sinceReload) {

    /// A daemon takes the step [Step#DONE] for a job that is silent for this time.
    public static final Duration LEASE = Duration.ofSeconds(10);

    /// For how long [RumorClient#skipTurns] applies.
    public static final Duration SKIP_TIME = Duration.ofMinutes(1);

    private static final int MAX_CHANGE_CHARACTERS = 256;

    public enum Step implements Labelled {
        /// The job waits for its turn, and then for the end of the draining.
        WAIT,
        /// Its commands run.
        RELOAD,
        /// It waits until its instance is healthy.
        VERIFY,
        /// The change has failed, so the job keeps its turn. The instance returns to discovery.
        FAILED,
        /// The instance returns to discovery, and the turn ends when the instance is healthy.
        DONE
    }

    /// @param isReady whether the job can take its next step
    /// @param description the reason for a delay, or a warning; can be empty
    public record Reply(boolean isReady, boolean hasTurn, String description) {}

    public RestartRequest {
        if (change.length() > MAX_CHANGE_CHARACTERS) {
            throw new IllegalArgumentException("a change has at most " + MAX_CHANGE_CHARACTERS + " characters");
        }
    }
}
