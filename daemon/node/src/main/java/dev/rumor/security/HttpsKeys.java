package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import java.io.IOException;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the HTTPS certificate of a daemon with a secret by the host name that the client has sent (SNI).
///
/// Clients may trust a copy of `https.crt`, and no chain is valid both for them and for the [SecretAuthority]. So the
/// authority certifies only the configured names that `https.crt` lacks.
@NullMarked
final class HttpsKeys extends X509ExtendedKeyManager {

    private static final String OWN = "own";
    private static final String ISSUED = "issued";

    private final CertifiedKey own;
    private final CertifiedKey issued;
    private final List<String> issuedHosts;

    HttpsKeys(CertifiedKey own, byte[] authoritySeed, List<String> httpHosts) throws IOException {
        List<String> ownHosts = hosts(own.chain().getFirst());
        this.own = own;
        issuedHosts = httpHosts.stream()
                .filter(host -> ownHosts.stream().noneMatch(each -> covers(each, host)))
                .toList();
        issued = issuedHosts.isEmpty() ? own : new SecretAuthority(authoritySeed).issue(own, issuedHosts);
    }

    private static List<String> hosts(X509Certificate certificate) throws IOException {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .map(each -> each.get(1).toString())
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IOException("the names in https.crt are invalid: " + e.getMessage(), e);
        }
    }

    /// A user may have replaced `https.crt` with a certificate for a wildcard.
    private static boolean covers(String name, String host) {
        return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal @Nullable [] issuers, SSLEngine engine) {
        boolean isIssued = ((ExtendedSSLSession) engine.getHandshakeSession())
                .getRequestedServerNames().stream()
                        .anyMatch(each -> each instanceof SNIHostName name
                                && issuedHosts.stream().anyMatch(name.getAsciiName()::equalsIgnoreCase));
        String alias = isIssued ? ISSUED : OWN;
        return type.equals(own.chain().getFirst().getPublicKey().getAlgorithm()) ? alias : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return (alias.equals(ISSUED) ? issued : own).chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return own.key();
    }

    // TLS calls the remaining methods only for clients and for blocking sockets.

    @Override
    public String[] getServerAliases(String type, Principal @Nullable [] issuers) {
        return new String[] {OWN, ISSUED};
    }

    @Override
    public @Nullable String chooseServerAlias(String type, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }

    @Override
    public String[] getClientAliases(String type, Principal @Nullable [] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseClientAlias(String[] types, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return null;
    }
}
