package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Handshake;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;

/// Lets Netty use the TLS 1.3 of the JDK. The contexts of Netty itself load all authorities of the system and all
/// algorithms of Bouncy Castle into memory, although a node uses none of them.
final class TlsContext extends SslContext {

    private static final List<String> CIPHER_SUITES = List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384");

    /// Strangers can fill the cache, and a session can contain 32 KiB of certificates.
    private static final int MAX_SESSIONS = 64;

    enum Role {
        CLIENT,
        SERVER,
        /// Clients may send a certificate.
        SERVER_WITH_CLIENT_CERTIFICATES
    }

    private final SSLContext context;
    private final Role role;

    TlsContext(Role role, CertifiedKey own, TrustManager[] trust) throws IOException {
        this.role = role;
        try {
            context = SSLContext.getInstance("TLS");
            context.init(own.keyManagers(), trust, null);
        } catch (GeneralSecurityException e) {
            throw new SSLException(e.getMessage(), e);
        }
        context.getServerSessionContext().setSessionCacheSize(MAX_SESSIONS);
    }

    SSLContext context() {
        return context;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers) {
        return configure(context.createSSLEngine());
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
        return configure(context.createSSLEngine(host, port));
    }

    private SSLEngine configure(SSLEngine engine) {
        engine.setUseClientMode(isClient());
        engine.setEnabledProtocols(new String[] {Handshake.TLS_VERSION});
        engine.setEnabledCipherSuites(CIPHER_SUITES.toArray(String[]::new));
        engine.setWantClientAuth(role == Role.SERVER_WITH_CLIENT_CERTIFICATES);
        if (isClient()) {
            // By default, the JDK also generates a key for P-256, which no node chooses.
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setNamedGroups(new String[] {"x25519"});
            engine.setSSLParameters(parameters);
        }
        return engine;
    }

    @Override
    public boolean isClient() {
        return role == Role.CLIENT;
    }

    @Override
    public List<String> cipherSuites() {
        return CIPHER_SUITES;
    }

    @Override
    public SSLSessionContext sessionContext() {
        return isClient() ? context.getClientSessionContext() : context.getServerSessionContext();
    }

    @Override
    @SuppressWarnings("deprecation") // the superclass requires this method
    public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return List::of;
    }
}
