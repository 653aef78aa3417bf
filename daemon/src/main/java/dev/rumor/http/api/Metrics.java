package dev.rumor.http.api;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The metrics of the daemon. Any thread can call the methods.
@NullMarked
public interface Metrics {

    /// All metrics in the text format of Prometheus. This is too slow for an event loop.
    String scrape();

    /// The time since the event loop of the node last responded.
    Duration loopSilence();

    /// The number of records that were broadcast on this node since its start.
    long broadcastCount();
}
