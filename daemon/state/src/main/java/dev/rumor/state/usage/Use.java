package dev.rumor.state.usage;

import org.jspecify.annotations.NullMarked;

/// The strongest use of one key on one member. A later constant shows a new value sooner.
@NullMarked
public enum Use {
    NONE,
    /// A client has only listed all keys, as a backup does.
    EXPORT,
    /// The table of the member is incomplete, and lacks the key.
    UNKNOWN,
    /// The sources of a job contain the key, but the job does not run.
    STOPPED,
    /// A program has read the key in the last 30 days.
    READ,
    /// A program reads the key repeatedly, and has done so in the last minutes.
    POLL,
    /// A watcher or a blocked query covers the key.
    WATCH,
    /// The sources of a running job contain the key, but its current files do not need it.
    JOB,
    /// Like [#JOB], on a member that also has a reader. Each of the two programs can need a test.
    JOB_AND_READ,
    JOB_AND_POLL,
    JOB_AND_WATCH,
    /// A watcher runs a command for each change of the key, or the current files of a job need it.
    COMMAND;

    public boolean isUser() {
        return compareTo(STOPPED) >= 0;
    }

    /// Whether only a rollout can show that a job needs the key.
    public boolean hasPossibleJob() {
        return compareTo(JOB) >= 0 && this != COMMAND;
    }

    /// This use, and a running job whose current files do not need the key.
    public Use withPossibleJob() {
        return switch (this) {
            case NONE, EXPORT, UNKNOWN, STOPPED -> JOB;
            case READ -> JOB_AND_READ;
            case POLL -> JOB_AND_POLL;
            case WATCH -> JOB_AND_WATCH;
            case JOB, JOB_AND_READ, JOB_AND_POLL, JOB_AND_WATCH, COMMAND -> this;
        };
    }

    /// The use of the reader if there is one beside a possible job. Without one, the job counts as a command.
    public Use preferringReader() {
        return switch (this) {
            case JOB -> COMMAND;
            case JOB_AND_READ -> READ;
            case JOB_AND_POLL -> POLL;
            case JOB_AND_WATCH -> WATCH;
            case NONE, EXPORT, UNKNOWN, STOPPED, READ, POLL, WATCH, COMMAND -> this;
        };
    }
}
