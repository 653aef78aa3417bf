package dev.rumor.http.api;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The metrics of the daemon. Any thread can call the methods.
@NullMarked
public interface Metrics {

    /// The type of [#scrape].
    String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    record Sample(String name, Map<String, String> labels, double value) {}

    /// The gauges and counters that have a finite value. This is too slow for an event loop.
    List<Sample> samples();

    /// All metrics in the text format of Prometheus. This is too slow for an event loop.
    String scrape();

    /// The time since the event loop of the node last responded.
    Duration loopSilence();
}
