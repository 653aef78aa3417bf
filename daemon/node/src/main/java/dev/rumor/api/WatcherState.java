package dev.rumor.api;

import org.jspecify.annotations.NullMarked;

/// The state of one watcher, for the doctor and the metrics. Any thread can call these methods.
@NullMarked
public interface WatcherState {
    /// @param problem why the watcher has not applied the current values; empty if it has
    void report(String problem);

    /// The watch has ended.
    void close();
}
