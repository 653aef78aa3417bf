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
    /// A watcher runs a command for each change of the key, or the current files of a job need it.
    COMMAND;

    public boolean isUser() {
        return compareTo(STOPPED) >= 0;
    }
}
