package dev.rumor.api;

import org.jspecify.annotations.NullMarked;

/// The state of one watcher, for the doctor and the metrics. Any thread can call these methods.
@NullMarked
public interface WatcherState {
    /// The name of a watcher that is no job of `rumor apply`.
    static String name(String prefix, String program) {
        return prefix + "* (" + program + ")";
    }

    /// @param problem why the watcher has not applied the current values; empty if it has
    void report(String problem);

    /// The node has accepted the watch. This ends the finding of [#interrupted] for its name.
    void accepted();

    /// The node is about to end the watch. The finding outlasts [#close] for a limited time.
    ///
    /// @param reconnects whether the watcher can continue by itself, possibly at another node
    void interrupted(String reason, boolean reconnects);

    /// The watch has ended.
    void close();
}
