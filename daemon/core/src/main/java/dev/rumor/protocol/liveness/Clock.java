package dev.rumor.protocol.liveness;

/// The time of the event that the node is handling.
public interface Clock {

    /// Monotonic time in nanoseconds.
    long now();

    /// Milliseconds since 1970.
    long wallMillis();
}
