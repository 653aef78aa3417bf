package dev.rumor.client.consumers;

import org.jspecify.annotations.NullMarked;

/// The records or the keys that a [ReopeningThread] reads.
@NullMarked
public interface Source {

    /// The lease of the stream that the application reads now.
    StreamLease lease();

    /// Ends the stream, but not its process.
    void close();
}
