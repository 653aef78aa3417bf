package dev.rumor.client.security;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Reads a private key in PEM format: PKCS #8, PKCS #1 (RSA) or SEC1 (EC).
///
/// The JDK reads only PKCS #8, which consists of a version, an algorithm, and a key in one of the other formats.
/// This class adds the first two and leaves the parsing to the JDK, so the client needs no ASN.1 library.
@NullMarked
final class PrivateKeyFile {

    private static final Pattern PKCS8 = Pattern.compile("-----BEGIN PRIVATE KEY-----([^-]*)-----END ");
    private static final Pattern BARE = Pattern.compile("-----BEGIN (?:RSA|EC) PRIVATE KEY-----([^-]*)-----END ");

    private static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    private static final int SEQUENCE = 0x30;

    /// In DER, a length with this bit is the number of the bytes that contain the real length.
    private static final int LONG_LENGTH = 0x80;

    /// @param publicKey the key in the certificate, which names the algorithm and the curve
    /// @throws IOException with a sentence for the user
    static PKCS8EncodedKeySpec read(Path file, PublicKey publicKey) throws IOException {
        String text = CredentialFiles.readPem(file, "key");
        Matcher complete = PKCS8.matcher(text);
        if (complete.find()) {
            return new PKCS8EncodedKeySpec(decode(complete.group(1), file));
        }
        Matcher bare = BARE.matcher(text);
        if (bare.find()) {
            byte[] key = element(OCTET_STRING, decode(bare.group(1), file));
            return new PKCS8EncodedKeySpec(element(SEQUENCE, element(INTEGER, new byte[1]), algorithm(publicKey), key));
        }
        String problem = text.contains("ENCRYPTED")
                ? " contains an encrypted key; decrypt it"
                : " contains no complete private key in PEM format (PKCS #8, PKCS #1 or SEC1); convert another format";
        throw new IOException("the file " + file + problem + " with 'openssl pkey -in FILE'");
    }

    private static byte[] decode(String base64, Path file) throws IOException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException invalid) {
            throw new IOException("the key in " + file + " is not valid Base64; copy the whole file again", invalid);
        }
    }

    /// An encoded public key is a sequence whose first element is the algorithm. For RSA and for named curves,
    /// the length of this element has one byte.
    private static byte[] algorithm(PublicKey key) {
        byte[] encoded = key.getEncoded();
        int start = 2 + Math.max(0, Byte.toUnsignedInt(encoded[1]) - LONG_LENGTH);
        return Arrays.copyOfRange(encoded, start, start + 2 + Byte.toUnsignedInt(encoded[start + 1]));
    }

    private static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(each -> each.length).sum();
        int lengthBytes = length < LONG_LENGTH ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        out.write(lengthBytes == 0 ? length : LONG_LENGTH + lengthBytes);
        for (int k = lengthBytes - 1; k >= 0; k--) {
            out.write(length >>> (k * Byte.SIZE));
        }
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    private PrivateKeyFile() {}
}
