package dev.rumor.client;

import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Identifies a client to nodes that use security, and lets the client recognise these nodes. The client reads the
/// files for each new connection, so you can replace them while it runs.
///
/// ```java
/// var options = new ConnectOptions(Duration.ofSeconds(10), Credentials.token(Path.of("billing.token")));
/// ```
public final class Credentials {

    /// @param tokens the client uses the first token that trusts the node
    /// @param certificate null if the client has tokens
    /// @param trust null if the client has tokens
    record Loaded(List<Token> tokens, CertifiedKey certificate, Token.Trust trust) {

        boolean trustsAuthority() {
            return certificate != null
                    || tokens.stream()
                            .anyMatch(each -> !each.trust().authorities().isEmpty());
        }
    }

    private interface Source {
        Loaded load() throws IOException;
    }

    private final Source source;

    /// Null unless the client uses local tokens.
    private final DowngradeGuard guard;

    private final Supplier<List<Address>> localNodes;

    /// Null until the files were readable.
    private volatile Loaded lastUsable;

    private Credentials(Source source, DowngradeGuard guard) {
        this(source, guard, List::of);
    }

    private Credentials(Source source, DowngradeGuard guard, Supplier<List<Address>> localNodes) {
        this.source = source;
        this.guard = guard;
        this.localNodes = localNodes;
    }

    /// @param file the output of `rumor token`, or the file `local.token` in the data directory of the node
    public static Credentials token(Path file) {
        Arguments.required(file, "file");
        return new Credentials(() -> new Loaded(List.of(Token.read(file)), null, null), null);
    }

    /// All files have the PEM format.
    ///
    /// @param certificate has the subject alternative name `URI:rumor://CLUSTER/client/NAME`
    /// @param authorities the authorities that issue the certificates of the nodes
    public static Credentials certificate(Path certificate, Path key, Path authorities) {
        Arguments.required(certificate, "certificate");
        Arguments.required(key, "key");
        Arguments.required(authorities, "authorities");
        return new Credentials(() -> readCertificate(certificate, key, authorities), null);
    }

    private static Loaded readCertificate(Path certificate, Path key, Path authorities) throws IOException {
        CertifiedKey own = CertifiedKey.read(certificate, key);
        try {
            String cluster = Certificates.owner(own.chain().get(0)).cluster();
            return new Loaded(List.of(), own, new Token.Trust(List.of(), Certificates.read(authorities), cluster));
        } catch (CertificateException e) {
            throw new IOException("cannot use " + certificate + ": " + e.getMessage(), e);
        }
    }

    /// The tokens of the nodes on this host, which are searched for each connection, because a new data directory has a
    /// new token. The guard decides whether the client also connects to nodes without security.
    static Credentials local(Supplier<List<Token>> tokens, DowngradeGuard guard) {
        return new Credentials(() -> new Loaded(tokens.get(), null, null), guard);
    }

    /// For the command line: after a lost connection, watches, subscriptions and consumers also try these nodes. So
    /// they follow a daemon on this host that has restarted with another address.
    public Credentials following(Supplier<List<Address>> nodes) {
        return new Credentials(source, guard, Arguments.required(nodes, "nodes"));
    }

    List<Address> localNodes() {
        return localNodes.get();
    }

    boolean isLocal() {
        return guard != null;
    }

    /// Only for local tokens.
    Optional<String> objectionToPlain(Address address) throws IOException {
        return guard.objection(address);
    }

    void connectedSecurely(Address address) {
        if (isLocal()) {
            guard.remember(tokensOfPort(address.port()));
        }
    }

    /// Local tokens apply to the ports of their nodes, and wherever the client needs security.
    boolean appliesTo(Address address) throws IOException {
        return !isLocal()
                || !tokensOfPort(address.port()).isEmpty()
                || objectionToPlain(address).isPresent();
    }

    /// The file of the local token whose node has this address on this host. Empty if several tokens name the port,
    /// because only a handshake shows which of their nodes has it.
    Optional<Path> localTokenOf(Address address, InetAddress resolved) throws IOException {
        List<Token> tokens = isLocal() ? tokensOfPort(address.port()) : List.of();
        if (tokens.size() != 1) {
            return Optional.empty();
        }
        String host = tokens.get(0).node().orElseThrow().host();
        boolean isNamed = host.equals(address.host()) || host.equals(resolved.getHostAddress());
        return isNamed && (resolved.isLoopbackAddress() || NetworkInterface.getByInetAddress(resolved) != null)
                ? tokens.get(0).file()
                : Optional.empty();
    }

    private List<Token> tokensOfPort(int port) {
        return load().tokens().stream()
                .filter(each -> each.node().isPresent() && each.node().get().port() == port)
                .toList();
    }

    Loaded load() {
        try {
            Loaded loaded = source.load();
            if (loaded.certificate() != null || !loaded.tokens().isEmpty()) {
                lastUsable = loaded;
            }
            return loaded;
        } catch (IOException e) {
            throw RumorException.of(ErrorCode.DENIED, e.getMessage());
        }
    }

    /// The client uses these to recognise a node after the files have gone. It never identifies itself with them.
    Optional<Loaded> lastUsable() {
        return Optional.ofNullable(lastUsable);
    }
}
