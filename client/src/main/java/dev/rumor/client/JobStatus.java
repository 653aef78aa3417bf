package dev.rumor.client;

import dev.rumor.client.consumers.JobMessages;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.client.wire.Labels;
import dev.rumor.proto.client.v2.JobsReply;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A job of `rumor apply` at one moment.
@NullMarked
public final class JobStatus extends WrappedResult<JobsReply.Job> {

    /// Distinguishes a job from a consumer of broadcasts, in [ConsumerResult#name] and [RumorClient#removeConsumer].
    public static final String PREFIX = "job:";

    /// The newest write or deletion among the keys from which the files of a job were made.
    public static final class Change extends WrappedResult<JobsReply.Change> {

        private final RecordId id;

        Change(JobsReply.Change content) {
            super(content);
            this.id = new RecordId(content.getOrigin(), content.getNumber());
        }

        public RecordId id() {
            return id;
        }

        public Instant time() {
            return Instant.ofEpochMilli(content.getTimeMs());
        }

        /// Empty if the write has none, or if the daemon does not have the write any more.
        public String message() {
            return content.getMessage();
        }

        /// Whether a rollout was still testing the write.
        public boolean isStaged() {
            return content.getStaged();
        }
    }

    private final Optional<Change> installed;

    JobStatus(JobsReply.Job content) {
        super(content);
        this.installed = JobMessages.installed(content);
    }

    public String host() {
        return content.getHost();
    }

    public String name() {
        return content.getName();
    }

    public String directory() {
        return content.getDirectory();
    }

    public ConsumerStatus.State state() {
        return Labels.parse(content.getState(), ConsumerStatus.State.UNKNOWN);
    }

    /// The state for people, such as `failing: check: the command ended with exit code 1`.
    public String description() {
        return content.getDescription();
    }

    /// Empty if the job has not reported a change, or if the client may not get all sources of the job.
    public Optional<Change> installed() {
        return installed;
    }

    /// Whether the job is stuck, failing or stopped.
    public boolean needsAttention() {
        return state() != ConsumerStatus.State.RUNNING && state() != ConsumerStatus.State.UNKNOWN;
    }
}
