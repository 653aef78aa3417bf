package dev.rumor.api;

import dev.rumor.client.security.Rights;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/// Identifies the clients of a node that uses security.
public interface Authenticator {

    /// Call this for each connection, because the certificate can change.
    SslContext httpsContext();

    /// Empty if the token is unknown.
    Optional<Rights> rightsOfBearer(String bearer);

    /// Whether the node is new, so that an unknown token may be a valid one.
    boolean awaitsGrants();

    /// Empty if the client has no known certificate.
    Optional<Rights> rightsOfCertificate(SSLSession session);

    /// Calls the listener, on any thread, when credentials or rights have changed.
    void onChange(Runnable listener);
}
