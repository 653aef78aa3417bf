package dev.rumor.client.security;

import dev.rumor.client.wire.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;

/// Hashes, random values, and their text form in files.
public final class Encoding {

    /// The size of keys, hashes and random values.
    public static final int KEY_BYTES = 32;

    private static final SecureRandom RANDOM = new SecureRandom();

    public static byte[] random() {
        byte[] bytes = new byte[KEY_BYTES];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    /// SHA-256 over the parts and their lengths.
    ///
    /// @param purpose prevents that a hash or its signature is valid in another context
    public static byte[] hash(String purpose, byte[]... parts) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(utf8("rumor " + purpose + "\n"));
        for (byte[] part : parts) {
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
            digest.update(part);
        }
        return digest.digest();
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static String text(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /// @throws IllegalArgumentException if the text is not a key; the message does not contain the text
    public static byte[] parseKey(String text) {
        if (!text.matches("[A-Za-z0-9_-]{43}")) {
            throw new IllegalArgumentException("a key must have 43 characters of A-Z a-z 0-9 _ -");
        }
        return Base64.getUrlDecoder().decode(text);
    }

    private Encoding() {}
}
