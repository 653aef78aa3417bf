package dev.rumor.api;

import dev.rumor.client.security.Rights;
import io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;

/// Identifies the clients of a node that uses security.
public interface Authenticator {

    /// Call this for each connection, because the certificate can change.
    SslContext httpsContext();

    /// Empty if the token is unknown.
    Optional<Rights> rightsOfBearer(String bearer);

    /// Whether the node is new, and accepts no granted token yet.
    boolean awaitsGrants();

    /// Whether the node is new or has just returned, so that an unknown token may be a valid one.
    boolean mayLackGrants();

    /// Present if the node has just returned, and may have missed the revocation of this client's grant. The future
    /// completes within seconds, on any thread. Look up the rights again before the write.
    Optional<CompletableFuture<Void>> delayOfWrites(Rights client);

    /// Empty if the client has no known certificate.
    Optional<Rights> rightsOfCertificate(SSLSession session);

    /// Calls the listener, on any thread, when credentials or rights have changed.
    void onChange(Runnable listener);
}
