package dev.rumor.api;

import java.time.Duration;
import java.util.Optional;

/// A running node, as its front ends see it.
public interface NodeApi {

    /// A session holds no resources, so a front end can open one for each request.
    ///
    /// @param maxWait how long a request waits until the node has the keys, or has reached a cursor. It then fails
    ///     with [dev.rumor.client.ErrorCode#NOT_READY]. A query also fails after about this time if the node hangs
    Session open(Principal client, Duration maxWait);

    /// Empty if the node does not use security. All clients then have all rights.
    Optional<Authenticator> authenticator();

    /// A process of a consumer or a watch has called with credentials that are not accepted, so it still runs.
    void processRefused(long process);

    /// For how long no member is connected; empty if one is, or if the node is a cluster of its own.
    Optional<Duration> outOfContact();

    /// The size of the largest payload or value, so that a front end need not receive a larger one.
    int maxPayload();
}
