package dev.rumor.client.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// The secret that the nodes of a cluster share. During a rotation, there are two.
///
/// A secret is the source of an Ed25519 key. A node proves that it knows the secret with a signature, see
/// [Handshake]. A [Token] contains only the public key, so a client can recognise a node but cannot pretend to be one.
public final class ClusterSecrets {

    private static final int MAX_SECRETS = 2;

    /// An attacker can compare the public key with the keys of all short secrets.
    private static final int MIN_CHARACTERS = 32;

    private final List<String> secrets;

    private ClusterSecrets(List<String> secrets) {
        this.secrets = secrets;
    }

    /// Returns a new random secret.
    public static String generate() {
        return Encoding.text(Encoding.random());
    }

    /// Reads a file with one or two secrets, each on its own line.
    ///
    /// @throws IOException with a sentence for the user if the file cannot be read or has no valid secret
    public static ClusterSecrets read(Path file) throws IOException {
        List<String> lines = CredentialFiles.read(file, "secret")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
        if (lines.isEmpty() || lines.size() > MAX_SECRETS) {
            throw new IOException("the secret file " + file + " has " + lines.size()
                    + " lines: it needs one secret, or two while you replace it");
        }
        if (lines.stream().anyMatch(line -> line.length() < MIN_CHARACTERS)) {
            throw new IOException("a secret in " + file + " is too short: it needs at least " + MIN_CHARACTERS
                    + " characters; create one with 'rumor secret'");
        }
        if (lines.stream().anyMatch(line -> line.contains("\uFFFD"))) {
            throw new IOException("a secret in " + file + " is not text; create one with 'rumor secret'");
        }
        return new ClusterSecrets(lines);
    }

    public List<byte[]> privateKeys() {
        return secrets.stream()
                .map(each -> Encoding.hash("cluster key", Encoding.utf8(each)))
                .toList();
    }

    public List<String> publicKeys() {
        return privateKeys().stream()
                .map(each -> Encoding.text(new SigningKey(each).publicKey()))
                .toList();
    }
}
