package dev.rumor.state.rollout;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What the rollouts ask about the reloads and the turns of jobs. The defaults describe a cluster without jobs.
@NullMarked
public interface JobRestarts {
    JobRestarts NONE = new JobRestarts() {};

    /// How far a job that takes turns is with the staged values. A member that is soaking reports the text as its
    /// reason, so the texts are part of the format.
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

        static Progress of(RolloutNote note) {
            return Stream.of(values())
                    .filter(each -> note.step() == RolloutNote.Step.SOAKING && each.text.equals(note.reason()))
                    .findAny()
                    .orElse(NONE);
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
