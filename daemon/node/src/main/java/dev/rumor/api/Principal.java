package dev.rumor.api;

import dev.rumor.client.security.Rights;

/// The client of a [Session].
public interface Principal {

    /// The current rights. They can change while a request waits or a stream is open.
    Rights rights();

    /// Whether the client runs on the host of the node. Without security, only such a client can remove members.
    boolean isOnThisHost();

    /// Where the client is, for the log.
    String address();

    /// The address without its port; empty if the client runs on this host.
    default String remoteHost() {
        return isOnThisHost() ? "" : address().replaceFirst(":\\d+$", "");
    }
}
