package dev.rumor.client;

import java.time.Duration;
import java.util.List;

/// How a client connects to a node.
///
/// @param timeout the time limit for the connection and for each answer, 1 ms to 24 h; the time limit of a wait
///     replaces it
/// @param credentials null if the nodes do not use security
public record ConnectOptions(Duration timeout, Credentials credentials) {

    public ConnectOptions {
        Arguments.required(timeout, "timeout");
        if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofHours(24)) > 0) {
            throw new IllegalArgumentException("the timeout must be 1 ms to 24 h, not " + timeout);
        }
    }

    /// Connections without encryption.
    public static ConnectOptions of(Duration timeout) {
        return new ConnectOptions(timeout, null);
    }

    /// Where this daemon listens now. The local one can have restarted with another address.
    Address follow(Address node) {
        List<Address> local = credentials == null ? List.of() : credentials.localNodes();
        return local.isEmpty() || local.contains(node) ? node : local.get(0);
    }
}
