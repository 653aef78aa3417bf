package dev.rumor.security;

import dev.rumor.api.Authenticator;
import dev.rumor.client.Address;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.Token;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;

/// The credentials of one node, and its decisions about peers and clients. All methods can be called from any
/// thread. Their results can change with each [#refresh].
public final class NodeSecurity implements Authenticator {

    /// With a secret, this file in the data directory contains the certificate of the HTTPS server.
    public static final String HTTPS_CERTIFICATE_FILE = "https.crt";

    private static final Duration EXPIRY_WARNING = Duration.ofDays(14);
    private static final Duration WARNING_INTERVAL = Duration.ofHours(1);
    private static final Rights LOCAL = Rights.admin("local");

    /// How the nodes of a cluster recognise each other.
    public sealed interface Mode {}

    public record Secret(Path file) implements Mode {}

    public record Authority(Path certificate, Path key, Path authorities) implements Mode {}

    /// @param dataDir empty for an ephemeral node
    /// @param hosts the host names and IP addresses for a new self-signed HTTPS certificate
    /// @param httpHosts the host names for the certificate from the [SecretAuthority]
    public record Options(
            String name,
            String cluster,
            Mode mode,
            Optional<Path> accessFile,
            Optional<Path> dataDir,
            List<String> hosts,
            List<String> httpHosts) {}

    private final Options options;
    private final NodeKey key;
    private final Reloaded<TlsMaterial> tls;
    private final Reloaded<AccessRules> access;
    private final Token localToken;
    private final byte[] localKey;
    private final String localBearerHash;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> reloadListeners = new CopyOnWriteArrayList<>();
    private volatile StatementIndex statements = StatementIndex.NONE;

    /// Incomplete while the node may have missed statements, see [#beginReturn].
    private volatile CompletableFuture<Void> returned = CompletableFuture.completedFuture(null);

    private Instant nextWarning = Instant.MIN;
    private boolean isFirstRefresh = true;

    private NodeSecurity(Options options) throws IOException {
        this.options = options;
        Optional<Path> directory = options.dataDir();
        Optional<Path> accessFile = options.accessFile();
        key = directory.isPresent() ? NodeKey.open(directory.get()) : NodeKey.generate();
        tls = switch (options.mode()) {
            case Secret(Path file) -> {
                CertifiedKey https = directory.isPresent()
                        ? SelfSigned.open(directory.get(), options.hosts())
                        : SelfSigned.generate(options.hosts());
                yield new Reloaded<>(
                        List.of(file), "secret", () -> TlsMaterial.ofSecret(file, https, options.httpHosts(), key));
            }
            case Authority files ->
                new Reloaded<>(
                        List.of(files.certificate(), files.key(), files.authorities()),
                        "TLS",
                        () -> TlsMaterial.ofAuthority(files, options.cluster(), options.name(), key));
        };
        access = new Reloaded<>(
                accessFile.stream().toList(),
                "access",
                () -> accessFile.isPresent() ? AccessRules.read(accessFile.get()) : AccessRules.NONE);
        Token.Trust self = Token.Trust.ofKeys(List.of(Encoding.text(key.publicKey())));
        localToken = savedLocalToken()
                .filter(saved -> saved.trust().equals(self))
                .orElseGet(() -> Token.generate(LOCAL.name(), self));
        localKey = new NodeKey(localToken.privateKey()).publicKey();
        localBearerHash = Token.bearerHash(localToken.bearer());
    }

    /// @throws IOException with a sentence for the user if a file is missing or invalid
    public static NodeSecurity open(Options options) throws IOException {
        return new NodeSecurity(options);
    }

    // --- this node

    /// The identity key.
    public NodeKey key() {
        return key;
    }

    /// The file of the secret, or of the key of the certificate.
    public Path secretFile() {
        return switch (options.mode()) {
            case Secret secret -> secret.file();
            case Authority files -> files.key();
        };
    }

    public boolean hasAuthority() {
        return options.mode() instanceof Authority;
    }

    /// Binds the identity key to the current certificate, see [#isAdmitted]. Empty with a secret. The bytes change
    /// only at a start and when the TLS files change.
    public byte[] admission() {
        return tls.get().admission().clone();
    }

    /// For the port of peers and clients. The connection is not authenticated until [Authentication] has ended.
    public SslContext tcpContext(boolean isServer) {
        return isServer ? tls.get().accepting() : tls.get().connecting();
    }

    /// Call this method for each new connection. With an authority, clients may send a certificate.
    @Override
    public SslContext httpsContext() {
        return tls.get().https();
    }

    public X509Certificate httpsCertificate() {
        return tls.get().httpsChain().getFirst();
    }

    List<Handshake.Proof> prove(byte[] statement) {
        return Stream.concat(Stream.of(key), tls.get().secrets().stream())
                .map(each -> new Handshake.Proof(each.publicKey(), each.sign(statement)))
                .toList();
    }

    /// An admin token that only this node accepts.
    public Token localToken() {
        return localToken;
    }

    /// A client that has the local token.
    public Identity localClient() {
        return new Identity(false, List.of(localKey.clone()), List.of(), Instant.now());
    }

    /// The directory of the local token; empty for an ephemeral node.
    public Optional<Path> dataDir() {
        return options.dataDir();
    }

    private Optional<Token> savedLocalToken() {
        try {
            return options.dataDir().isEmpty()
                    ? Optional.empty()
                    : Optional.of(Token.read(options.dataDir().get().resolve(Token.LOCAL_FILE)));
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /// Writes the local token to the data directory. An unchanged file is kept, so the node can start on a full disk.
    ///
    /// @param address the address at which programs on this host reach the node
    public void saveLocalToken(Address address) throws IOException {
        String text = localToken.withNode(address.host(), address.port()).encode();
        if (options.dataDir().isPresent()
                && !savedLocalToken().map(Token::encode).equals(Optional.of(text))) {
            PrivateFiles.write(options.dataDir().get().resolve(Token.LOCAL_FILE), text);
        }
    }

    // --- peers

    /// Whether a trusted authority has certified that this identity key belongs to this node of the cluster. Always
    /// true with a secret.
    public boolean isAdmitted(String name, byte[] identityKey, byte[] admission) {
        return !hasAuthority() || certificateIn(admission, name, identityKey).isPresent();
    }

    private Optional<X509Certificate> certificateIn(byte[] admission, String name, byte[] identityKey) {
        return Admission.verify(admission, tls.get().authorities(), options.cluster(), name, identityKey);
    }

    /// The names in the revoked certificates of nodes. Another host can have such a name now.
    public Set<String> revokedNodes() {
        return hasAuthority() ? statements.revokedNodes() : Set.of();
    }

    /// Whether the admission contains a revoked certificate. An invalid admission proves nothing, because an honest
    /// member can have one from a former authority.
    public boolean isRevoked(String name, byte[] identityKey, byte[] admission) {
        return revokedNodes().contains(name)
                && certificateIn(admission, name, identityKey)
                        .filter(this::isRevoked)
                        .isPresent();
    }

    private boolean isRevoked(X509Certificate certificate) {
        return clients().isRevoked(AccessStatement.subjectOf(certificate));
    }

    /// Whether an authenticated peer may use this name. Always true with a secret.
    public boolean mayUseName(Identity peer, String cluster, String name) {
        try {
            return !hasAuthority()
                    || Certificates.owner(peer.chain().getFirst())
                            .equals(new Certificates.Owner(cluster, Certificates.NODE, name));
        } catch (CertificateException invalid) {
            return false;
        }
    }

    /// Whether a token with the right `admin` in the access file has signed the statement. The local token does not
    /// count, because other nodes do not accept it.
    ///
    /// @param approval the public key of the token, followed by the signature
    public boolean isSignedByAdmin(byte[] statement, byte[] approval) {
        if (approval.length != Handshake.PROOF_BYTES) {
            return false;
        }
        Handshake.Proof proof = Handshake.Proof.decode(approval, 0);
        return clients().isAdmin(Encoding.text(proof.key()))
                && NodeKey.verify(proof.key(), statement, proof.signature());
    }

    /// The key of the token of an approval that [#isSignedByAdmin] accepts.
    public static String adminOf(byte[] approval) {
        return Encoding.text(Handshake.Proof.decode(approval, 0).key());
    }

    /// Returns a sentence for the user if this node does not accept the peer or client.
    public Optional<String> refusal(Identity other) {
        try {
            if (!other.isPeer()) {
                verifyClient(other);
            } else if (hasAuthority()) {
                verifyCertificate(other, Certificates.NODE);
            } else if (!provesAny(other, tls.get().secrets())) {
                return Optional.of("it has another secret");
            }
            return Optional.empty();
        } catch (GeneralSecurityException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    /// The first key of a peer is its identity key, and the others belong to its secrets.
    private static boolean provesAny(Identity peer, List<NodeKey> keys) {
        return peer.keys().stream()
                .skip(1)
                .anyMatch(proven -> keys.stream().anyMatch(each -> Arrays.equals(each.publicKey(), proven)));
    }

    private String verifyCertificate(Identity other, String role) throws CertificateException {
        String name =
                Certificates.verify(other.chain(), tls.get().authorities(), other.time(), options.cluster(), role);
        if (isRevoked(other.chain().getFirst())) {
            throw new CertificateException("the certificate of '" + name + "' was revoked");
        }
        return name;
    }

    // --- clients

    public KnownClients clients() {
        // In the other order, the missed statements could arrive between the two reads.
        boolean isReturning = !returned.isDone();
        return new KnownClients(access.get(), statements, hasAuthority(), isReturning);
    }

    /// Whether a client with this name may still be able to connect.
    public boolean mayConnect(String name) {
        return name.equals(LOCAL.name())
                || name.equals(Rights.ALL.name())
                || clients().mayConnect(name);
    }

    /// The ids that the current secrets or authorities give this cluster.
    public List<String> clusterIds() {
        TlsMaterial current = tls.get();
        List<String> keys = current.secrets().stream()
                .map(each -> Encoding.text(each.publicKey()))
                .toList();
        return new Token.Trust(keys, current.authorities(), options.cluster()).clusterIds(options.cluster());
    }

    @Override
    public boolean awaitsGrants() {
        return clients().awaitsGrants();
    }

    @Override
    public boolean mayLackGrants() {
        return clients().mayLackGrants();
    }

    @Override
    public Optional<CompletableFuture<Void>> delayOfWrites(Rights client) {
        return returned.isDone() || !clients().isGranted(client) ? Optional.empty() : Optional.of(returned.copy());
    }

    /// The current rights of a client; empty if it is not accepted.
    public Optional<Rights> rights(Identity client) {
        try {
            return client.isPeer() ? Optional.empty() : Optional.of(verifyClient(client));
        } catch (GeneralSecurityException refused) {
            return Optional.empty();
        }
    }

    /// The current rights of an HTTP client. Only hashes are compared, so the time reveals nothing about a token.
    @Override
    public Optional<Rights> rightsOfBearer(String bearer) {
        String hash = Token.bearerHash(bearer);
        return hash.equals(localBearerHash) ? Optional.of(LOCAL) : clients().ofBearerHash(hash);
    }

    /// The current rights of the client certificate of an HTTPS connection; empty if there is none.
    @Override
    public Optional<Rights> rightsOfCertificate(SSLSession session) {
        return rights(new Identity(false, List.of(), Certificates.remote(session), Instant.now()));
    }

    private Rights verifyClient(Identity client) throws GeneralSecurityException {
        if (!client.keys().isEmpty()) {
            byte[] token = client.keys().getFirst();
            KnownClients known = clients();
            String text = Encoding.text(token);
            return Arrays.equals(token, localKey)
                    ? LOCAL
                    : known.ofKey(text)
                            .orElseThrow(() -> known.refusal(text)
                                    .map(GeneralSecurityException::new)
                                    .orElseGet(() -> unknown("the token")));
        }
        if (!hasAuthority()) {
            throw new GeneralSecurityException("the client has no token");
        }
        String name = verifyCertificate(client, Certificates.CLIENT);
        return access.get().ofName(name).orElseThrow(() -> unknown("client '" + name + "'"));
    }

    private GeneralSecurityException unknown(String client) {
        return new GeneralSecurityException(client
                + (options.accessFile().isPresent()
                        ? " is not in the access file, and has no grant"
                        : " is unknown, because the node has no --access-file"));
    }

    // --- changes

    /// Calls the listener after secrets, certificates or rights have changed, on any thread.
    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /// Calls the listener after a file has changed, on the thread of [#refresh].
    public void onReload(Runnable listener) {
        reloadListeners.add(listener);
    }

    /// Applies the statements to new requests and to open connections.
    public void apply(StatementIndex verified) {
        statements = verified;
        listeners.forEach(Runnable::run);
    }

    /// Until [#endReturn], unknown tokens get "not ready", and the writes of granted tokens wait.
    public void beginReturn() {
        returned = new CompletableFuture<>();
    }

    /// Call this method after [#apply].
    public void endReturn() {
        returned.complete(null);
    }

    /// Reads all files again, and warns about doubtful lines and about a certificate that expires soon. Must not
    /// run on an event loop.
    public synchronized void refresh(Logger log) {
        boolean hasNewTls = tls.refresh(log);
        if (isFirstRefresh || hasNewTls) {
            tls.get().warnings().forEach(log::warn);
        }
        boolean hasNewAccess = access.refresh(log);
        if (isFirstRefresh || hasNewAccess) {
            access.get().warnings().forEach(log::warn);
        }
        isFirstRefresh = false;
        if (hasNewAccess || hasNewTls) {
            reloadListeners.forEach(Runnable::run);
            listeners.forEach(Runnable::run);
        }
        Instant now = Instant.now();
        if (expiresSoon(now) && now.isAfter(nextWarning)) {
            nextWarning = now.plus(WARNING_INTERVAL);
            log.warn(
                    "the certificate of this node or of its authority is valid only until {}: replace the files;"
                            + " no restart is needed",
                    expiry().orElseThrow());
        }
    }

    /// The time at which the certificate of this node, or of one of its issuers, expires. Empty with a secret.
    public Optional<Instant> expiry() {
        TlsMaterial current = tls.get();
        List<X509Certificate> chain = new ArrayList<>(current.httpsChain());
        current.authorities().stream()
                .filter(each -> each.getSubjectX500Principal()
                        .equals(current.httpsChain().getLast().getIssuerX500Principal()))
                .max(Comparator.comparing(X509Certificate::getNotAfter))
                .ifPresent(chain::add);
        return hasAuthority() ? Optional.of(Certificates.validUntil(chain)) : Optional.empty();
    }

    /// Tools renew a certificate when a third of its lifetime is left, so the warning starts in the last quarter.
    public boolean expiresSoon(Instant now) {
        Instant begin = httpsCertificate().getNotBefore().toInstant();
        return expiry().filter(end -> endsSoon(begin, end, now)).isPresent();
    }

    /// Whether a credential has less than 14 days and a quarter of its lifetime left.
    public static boolean endsSoon(Instant begin, Instant end, Instant now) {
        return now.isAfter(end.minus(EXPIRY_WARNING))
                && now.isAfter(end.minus(Duration.between(begin, end).dividedBy(4)));
    }
}
