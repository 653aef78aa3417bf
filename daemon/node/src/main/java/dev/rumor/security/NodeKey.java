package dev.rumor.security;

import dev.rumor.client.security.CredentialFiles;
import dev.rumor.client.security.Encoding;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/// An Ed25519 key of a node. The identity key is independent of TLS, so it remains the same when secrets and
/// certificates are replaced. All methods can be called from any thread.
public final class NodeKey {

    static final String FILE = "identity.key";

    private final byte[] seed;
    private final byte[] publicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];

    NodeKey(byte[] seed) {
        this.seed = seed;
        Ed25519.generatePublicKey(seed, 0, publicKey, 0);
    }

    /// Creates a key that exists only in memory.
    public static NodeKey generate() {
        return new NodeKey(Encoding.random());
    }

    /// Reads the identity key of a data directory, or creates it.
    ///
    /// @throws IOException with a sentence for the user
    public static NodeKey open(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (Files.notExists(file)) {
            NodeKey key = generate();
            PrivateFiles.write(file, key.encode() + "\n");
            return key;
        }
        return read(file);
    }

    static NodeKey read(Path file) throws IOException {
        String text = CredentialFiles.read(file, "key").strip();
        String damaged = "the key file " + file
                + " is damaged: restore it, or evict this node and start it with an empty data directory";
        try {
            NodeKey key = new NodeKey(Encoding.parseKey(text.split(" ")[0]));
            if (!key.encode().equals(text)) {
                throw new IOException(damaged);
            }
            return key;
        } catch (IllegalArgumentException invalid) {
            throw new IOException(damaged, invalid);
        }
    }

    /// The public key serves as a checksum.
    private String encode() {
        return Encoding.text(seed) + " " + Encoding.text(publicKey);
    }

    /// Has 32 bytes.
    public byte[] publicKey() {
        return publicKey.clone();
    }

    /// Returns a signature of 64 bytes.
    public byte[] sign(byte[] message) {
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(seed, 0, publicKey, 0, message, 0, message.length, signature, 0);
        return signature;
    }

    /// Returns 64 bits of a hash that only the owner of this key can compute.
    public long keyedHash(byte[] message) {
        return ByteBuffer.wrap(Encoding.hash("keyed hash", seed, message)).getLong();
    }

    /// Returns false for malformed keys and signatures.
    public static boolean verify(byte[] publicKey, byte[] message, byte[] signature) {
        return publicKey.length == Ed25519.PUBLIC_KEY_SIZE
                && signature.length == Ed25519.SIGNATURE_SIZE
                && Ed25519.verify(signature, 0, publicKey, 0, message, 0, message.length);
    }
}
