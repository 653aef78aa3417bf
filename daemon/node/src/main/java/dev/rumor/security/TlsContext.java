package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Handshake;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.interfaces.EdECKey;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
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
    private final boolean prefersEd25519;

    TlsContext(Role role, List<CertifiedKey> own, TrustManager[] trust) throws IOException {
        this(role, keyManagers(own), trust, own.getFirst().key() instanceof EdECKey);
    }

    TlsContext(Role role, HttpsKeys keys, TrustManager... trust) throws IOException {
        this(role, new KeyManager[] {keys}, trust, false);
    }

    private TlsContext(Role role, KeyManager[] keys, TrustManager[] trust, boolean prefersEd25519) throws IOException {
        this.role = role;
        this.prefersEd25519 = prefersEd25519;
        try {
            context = SSLContext.getInstance("TLS");
            context.init(keys, trust, null);
        } catch (GeneralSecurityException e) {
            throw new SSLException(e.getMessage(), e);
        }
        context.getServerSessionContext().setSessionCacheSize(MAX_SESSIONS);
    }

    private static KeyManager[] keyManagers(List<CertifiedKey> own) throws IOException {
        try {
            return CertifiedKey.keyManagers(own);
        } catch (GeneralSecurityException e) {
            throw new SSLException(e.getMessage(), e);
        }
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

    /// For a handshake whose expensive steps run on the executor.
    @Override
    protected SslHandler newHandler(ByteBufAllocator buffers, boolean startTls, Executor executor) {
        Executor withProvider = step -> executor.execute(() -> HandshakeProvider.SCOPE.run(step));
        return new SslHandler(newEngine(buffers), startTls, withProvider) {
            /// The first message of a client needs a new key, which TLS does not leave to the executor.
            @Override
            public void channelActive(ChannelHandlerContext channel) throws Exception {
                HandshakeProvider.SCOPE.call(() -> {
                    super.channelActive(channel);
                    return null;
                });
            }
        };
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
            if (prefersEd25519) {
                parameters.setSignatureSchemes(Handshake.ed25519First());
            }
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
