package dev.rumor.client.security;

import dev.rumor.client.text.HostAndPort;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The content of a token file: the private key of a client, and the data with which the client recognises nodes.
///
/// The key never leaves the client. HTTP clients send the [#bearer] value, which is a hash of the key. Nodes store
/// only the [#id].
public final class Token {

    /// The file in the data directory with an admin token that only this node accepts.
    public static final String LOCAL_FILE = "local.token";

    /// The nodes that a client trusts.
    ///
    /// @param keys public keys, of which a node must prove one: those of the secrets, or the key of one node
    /// @param authorities or else one of these must have issued the certificate of the node
    /// @param cluster the cluster that the certificate must name
    public record Trust(List<String> keys, List<X509Certificate> authorities, String cluster) {

        public static Trust ofKeys(List<String> keys) {
            return new Trust(keys, List.of(), "");
        }

        /// Identifies a cluster in an [AccessStatement]. Its name alone would not, because many have the default.
        public List<String> clusterIds(String name) {
            return Stream.concat(
                            keys.stream().map(Encoding::utf8),
                            authorities.stream().map(each -> each.getPublicKey().getEncoded()))
                    .map(key -> Encoding.text(Arrays.copyOf(Encoding.hash("cluster", Encoding.utf8(name), key), 12)))
                    .distinct()
                    .toList();
        }

        /// @throws CertificateException with a sentence for the user if the node is not trusted
        public void verify(List<X509Certificate> chain, List<Handshake.Proof> proofs, byte[] statement)
                throws CertificateException {
            if (!authorities.isEmpty()) {
                Certificates.verify(chain, authorities, Instant.now(), cluster, Certificates.NODE);
            } else if (proofs.stream()
                    .noneMatch(
                            each -> keys.contains(Encoding.text(each.key())) && SigningKey.verify(each, statement))) {
                throw new CertificateException("the token is for another cluster or node; if the secret was replaced,"
                        + " or if Rumor 0.2 used a comment as the secret, use 'rumor token --renew'");
            }
        }
    }

    private final String name;
    private final byte[] seed;
    private final Trust trust;
    private final Optional<HostAndPort> node;
    private final Optional<Path> file;

    private Token(String name, byte[] seed, Trust trust, Optional<HostAndPort> node, Optional<Path> file) {
        this.name = name;
        this.seed = seed;
        this.trust = trust;
        this.node = node;
        this.file = file;
    }

    public static Token generate(String name, Trust trust) {
        return new Token(Rights.parseName(name), Encoding.random(), trust, Optional.empty(), Optional.empty());
    }

    /// @throws IOException with a sentence for the user
    public static Token read(Path file) throws IOException {
        List<List<String>> lines = CredentialFiles.readWords(file, "token");
        try {
            List<X509Certificate> authorities = new ArrayList<>();
            for (String each : values(lines, "authority").toList()) {
                authorities.addAll(Certificates.decode(Base64.getUrlDecoder().decode(each)));
            }
            return new Token(
                    Rights.parseName(value(lines, "name")),
                    Encoding.parseKey(value(lines, "key")),
                    new Trust(values(lines, "server").toList(), authorities, value(lines, "cluster")),
                    values(lines, "node").findFirst().map(HostAndPort::parse),
                    Optional.of(file));
        } catch (IllegalArgumentException | CertificateException invalid) {
            String cause = Stream.of("name", "key")
                    .filter(field -> value(lines, field).isEmpty())
                    .map(field -> "the line '" + field + "' is missing")
                    .findFirst()
                    .orElse("a line is incomplete or was changed");
            throw new IOException("the file " + file + " contains no valid token: " + cause
                    + "; copy the whole file, or create one with 'rumor token'");
        }
    }

    private static Stream<String> values(List<List<String>> lines, String field) {
        return lines.stream()
                .filter(words -> words.size() > 1 && words.get(0).equals(field))
                .map(words -> String.join(" ", words.subList(1, words.size())));
    }

    private static String value(List<List<String>> lines, String field) {
        return values(lines, field).findFirst().orElse("");
    }

    /// The text of the token file.
    public String encode() {
        List<String> lines = new ArrayList<>();
        lines.add("# A token for Rumor. Keep this file private. For HTTP, send only the bearer value.");
        lines.add("name " + name);
        lines.add("key " + Encoding.text(seed));
        lines.add("bearer " + bearer());
        trust.keys().forEach(each -> lines.add("server " + each));
        if (!trust.authorities().isEmpty()) {
            lines.add("cluster " + trust.cluster());
            lines.add("authority " + Encoding.text(Certificates.encode(trust.authorities())));
        }
        node.ifPresent(address -> lines.add("node " + address));
        return String.join("\n", lines) + "\n";
    }

    public Token withTrust(Trust other) {
        return new Token(name, seed, other, node, Optional.empty());
    }

    public Token withNode(String host, int port) {
        return new Token(name, seed, trust, Optional.of(new HostAndPort(host, port)), Optional.empty());
    }

    public String name() {
        return name;
    }

    public Trust trust() {
        return trust;
    }

    /// The address of the node if this is its local token.
    public Optional<HostAndPort> node() {
        return node;
    }

    /// The file from which this token was read.
    public Optional<Path> file() {
        return file;
    }

    /// The bytes of the Ed25519 key. A node uses them instead of [#key], which would load a second library.
    public byte[] privateKey() {
        return seed.clone();
    }

    public SigningKey key() {
        return new SigningKey(seed);
    }

    /// The value for the HTTP header `Authorization: Bearer`.
    public String bearer() {
        return Encoding.text(Encoding.hash("bearer", seed));
    }

    public static String bearerHash(String bearer) {
        return Encoding.text(Encoding.hash("bearer hash", Encoding.utf8(bearer)));
    }

    /// Identifies the token in an access file: the public key, a dot, and the hash of the bearer value.
    public String id() {
        return Encoding.text(key().publicKey()) + "." + bearerHash(bearer());
    }
}
