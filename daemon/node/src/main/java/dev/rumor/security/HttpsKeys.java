package dev.rumor.security;

import dev.rumor.client.security.CertifiedKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Chooses the HTTPS certificate of a daemon by the host name that the client has sent (SNI): its own, one from the
/// [SecretAuthority], or a [TokenProof]. All of them certify the same key.
///
/// Clients may trust a copy of `https.crt`, and no chain is valid both for them and for the [SecretAuthority]. So the
/// authority certifies only the names that `https.crt` lacks.
@NullMarked
final class HttpsKeys extends X509ExtendedKeyManager {

    private static final String OWN = "own";
    private static final String ISSUED = "issued";

    private final CertifiedKey own;
    private final List<NodeKey> tokenKeys;
    private final byte[] authoritySeed;
    private final List<String> issuedHosts;

    /// By alias. Each is issued at its first use, because the classes for that remain in memory.
    private final Map<String, CertifiedKey> certificates = new ConcurrentHashMap<>();

    /// @param tokenKeys the keys that a token can trust; at least one
    /// @param httpHosts the names for the authority; without any, its seed is not used
    HttpsKeys(CertifiedKey own, List<NodeKey> tokenKeys, byte[] authoritySeed, List<String> httpHosts)
            throws IOException {
        List<String> ownHosts = hosts(own.chain().getFirst());
        this.own = own;
        this.tokenKeys = tokenKeys;
        this.authoritySeed = authoritySeed;
        issuedHosts = httpHosts.stream()
                .filter(host -> ownHosts.stream().noneMatch(each -> covers(each, host)))
                .toList();
        certificates.put(OWN, own);
    }

    private static List<String> hosts(X509Certificate certificate) throws IOException {
        try {
            return Stream.ofNullable(certificate.getSubjectAlternativeNames())
                    .flatMap(Collection::stream)
                    .map(each -> each.get(1).toString())
                    .toList();
        } catch (CertificateParsingException e) {
            throw new IOException("the names in the HTTPS certificate are invalid: " + e.getMessage(), e);
        }
    }

    /// A user may have replaced `https.crt` with a certificate for a wildcard.
    private static boolean covers(String name, String host) {
        return name.equalsIgnoreCase(host) || name.equalsIgnoreCase(host.replaceFirst("^[^.]+", "*"));
    }

    @Override
    public @Nullable String chooseEngineServerAlias(String type, Principal @Nullable [] issuers, SSLEngine engine) {
        String alias = ((ExtendedSSLSession) engine.getHandshakeSession())
                .getRequestedServerNames().stream()
                        .filter(SNIHostName.class::isInstance)
                        .map(each -> aliasOf(((SNIHostName) each).getAsciiName().toLowerCase(Locale.ROOT)))
                        .findFirst()
                        .orElse(OWN);
        return type.equals(own.chain().getFirst().getPublicKey().getAlgorithm()) ? alias : null;
    }

    /// A token of another cluster gets a proof too. So its client can distinguish this case from an older daemon.
    private String aliasOf(String host) {
        if (!host.endsWith(TokenProof.DOMAIN)) {
            return issuedHosts.contains(host) ? ISSUED : OWN;
        }
        List<String> ids = tokenKeys.stream().map(TokenProof::id).toList();
        return ids.stream().filter(host::contains).findFirst().orElse(ids.getFirst());
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return certificates.computeIfAbsent(alias, this::issue).chain().toArray(X509Certificate[]::new);
    }

    private CertifiedKey issue(String alias) {
        try {
            for (NodeKey each : tokenKeys) {
                if (TokenProof.id(each).equals(alias)) {
                    return TokenProof.issue(own, each);
                }
            }
            return new SecretAuthority(authoritySeed).issue(own, issuedHosts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
