package dev.rumor.security;

import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.security.TlsContext.Role;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/// Everything that a node derives from its secret file, or from its certificate files.
///
/// @param secrets the keys of the secrets; empty with an authority
/// @param warnings sentences for the user about the secret file
/// @param authorities empty with a secret
/// @param httpsChain the certificates that the HTTPS server presents
record TlsMaterial(
        List<NodeKey> secrets,
        List<String> warnings,
        List<X509Certificate> authorities,
        byte[] admission,
        SslContext accepting,
        SslContext connecting,
        SslContext https,
        List<X509Certificate> httpsChain) {

    static TlsMaterial ofSecret(Path file, CertifiedKey https, List<String> httpHosts, NodeKey key) throws IOException {
        ClusterSecrets secrets = ClusterSecrets.read(file);
        // Every host that connects receives one of these certificates, so they contain no name.
        CertifiedKey own = SelfSigned.generateEd25519();
        // Not every TLS library of a client supports Ed25519.
        CertifiedKey forClients = SelfSigned.generate(List.of());
        List<NodeKey> keys = secrets.privateKeys().stream().map(NodeKey::new).toList();
        HttpsKeys httpsKeys = new HttpsKeys(
                https,
                Stream.concat(keys.stream(), Stream.of(key)).toList(),
                secrets.authoritySeeds().getFirst(),
                httpHosts);
        return new TlsMaterial(
                keys,
                secrets.warnings(),
                List.of(),
                new byte[0],
                accepting(List.of(own, forClients)),
                connecting(own),
                new TlsContext(Role.SERVER, httpsKeys),
                https.chain());
    }

    static TlsMaterial ofAuthority(NodeSecurity.Authority files, String cluster, String name, NodeKey key)
            throws IOException {
        CertifiedKey own = CertifiedKey.read(files.certificate(), files.key());
        List<X509Certificate> authorities = Certificates.read(files.authorities());
        try {
            String owner = Certificates.verify(own.chain(), authorities, Instant.now(), cluster, Certificates.NODE);
            if (!owner.equals(name)) {
                throw new CertificateException("the certificate is for node '" + owner + "', not for '" + name + "'");
            }
            byte[] admission = Admission.create(own, cluster, name, key.publicKey());
            HttpsKeys keys = new HttpsKeys(own, List.of(key), new byte[0], List.of());
            SslContext https =
                    new TlsContext(Role.SERVER_WITH_CLIENT_CERTIFICATES, keys, new HttpsClients(authorities));
            return new TlsMaterial(
                    List.of(),
                    List.of(),
                    authorities,
                    admission,
                    accepting(List.of(own)),
                    connecting(own),
                    https,
                    own.chain());
        } catch (GeneralSecurityException | SSLException e) {
            throw new IOException("cannot use " + files.certificate() + ": " + e.getMessage(), e);
        }
    }

    /// Names the authorities to a client, and lets each certificate pass, because
    /// [NodeSecurity#rightsOfCertificate] verifies it for each request. A process whose certificate has expired can
    /// then still say that it runs, and it gets an explanation.
    private record HttpsClients(List<X509Certificate> authorities) implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("this context is only for a server");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return authorities.toArray(X509Certificate[]::new);
        }
    }

    // In the following contexts, TLS checks only that the other side has the key of its certificate.
    // Authentication checks the certificate itself before any data is exchanged, and can explain a refusal.

    private static SslContext accepting(List<CertifiedKey> own) throws IOException {
        return new TlsContext(
                Role.SERVER_WITH_CLIENT_CERTIFICATES, own, InsecureTrustManagerFactory.INSTANCE.getTrustManagers());
    }

    private static SslContext connecting(CertifiedKey own) throws IOException {
        return new TlsContext(Role.CLIENT, List.of(own), InsecureTrustManagerFactory.INSTANCE.getTrustManagers());
    }
}
