package dev.rumor.client;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A job of `rumor apply` at one moment.
///
/// @param name empty for a host before release 0.6, whose jobs are unknown
/// @param description the state for people, such as `failing: check: the command ended with exit code 1`
/// @param installed empty if the job has not reported one, or if the client may not get all sources of the job
@NullMarked
public record JobStatus(
        String host,
        String name,
        String directory,
        ConsumerStatus.State state,
        String description,
        Optional<Change> installed) {

    /// Distinguishes a job from a consumer of broadcasts, in [ConsumerResult#name] and [RumorClient#removeConsumer].
    public static final String PREFIX = "job:";

    /// The newest write or deletion among the keys from which the files of a job were made.
    ///
    /// @param message empty if the write has none, or if the daemon does not have the write any more
    /// @param isStaged whether a rollout was still testing it
    public record Change(RecordId id, Instant time, String message, boolean isStaged) {}

    /// Whether the job is stuck, failing or stopped.
    public boolean needsAttention() {
        return state != ConsumerStatus.State.RUNNING && state != ConsumerStatus.State.UNKNOWN;
    }
}
