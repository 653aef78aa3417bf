package dev.rumor.state.rollout;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// What the rollouts ask about the reloads and the turns of jobs. The defaults describe a cluster without jobs.
@NullMarked
public interface JobRestarts {
    JobRestarts NONE = new JobRestarts() {};

    /// How far a job that takes turns is with the staged values. The order is part of the format, and
    /// so are the texts, because release 0.7 reads and writes only them.
    enum Progress {
        NONE(""),
        WAITING("waiting for its turn"),
        RESTARTING("restarting"),
        /// The soak time has begun after the restart.
        RESTARTED("has restarted");

        final String text;

        Progress(String text) {
            this.text = text;
        }

        boolean isOpen() {
            return this == WAITING || this == RESTARTING;
        }
    }

    /// The time since a job of this member has last reloaded its program. It is 0 only during a reload.
    default long reloadAgeNanos() {
        return Long.MAX_VALUE;
    }

    /// For the jobs of this member that take turns and use one of the keys. Never [Progress#RESTARTED].
    default Progress progress(List<String> keys) {
        return Progress.NONE;
    }

    /// How long the turns of all jobs that use one of the keys can take, if they begin in this number of stages.
    default Duration longestTime(List<String> keys, int stages) {
        return Duration.ZERO;
    }
}
