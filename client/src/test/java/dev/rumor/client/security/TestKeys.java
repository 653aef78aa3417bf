package dev.rumor.client.security;

/// Derives keys for the tests of other packages.
public final class TestKeys {

    /// The public key that release 0.2 derives from a line of a secret file.
    public static String key(String line) {
        return publicKey(Encoding.hash("cluster key", Encoding.utf8(line)));
    }

    public static String publicKey(byte[] privateKey) {
        return Encoding.text(new SigningKey(privateKey).publicKey());
    }

    private TestKeys() {}
}
