package dev.rumor.client.shared;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.SigningKey;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Utf8;
import java.util.Base64;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The signed list of the keys below a prefix. Clusters store its text, so the format must not change. The text has no
/// time, so that a repeated deployment changes nothing.
///
/// @param signer the public key
/// @param hashes by full key
@NullMarked
public record Manifest(String prefix, String signer, SortedMap<String, String> hashes) {

    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{64})  ([^\n]*)");
    private static final Pattern SIGNATURE = Pattern.compile("signature ([\\w-]{43}) ([\\w-]{86})\n");

    public static byte[] sign(String prefix, SortedMap<String, String> hashes, SigningKey key) {
        StringBuilder text = new StringBuilder(header(prefix));
        hashes.forEach((name, hash) -> text.append(hash + "  " + name.substring(prefix.length()) + "\n"));
        Handshake.Proof proof = key.prove(statement(text.toString()));
        return (text + "signature " + Encoding.text(proof.key()) + " " + Encoding.text(proof.signature()) + "\n")
                .getBytes(UTF_8);
    }

    /// Returns nothing unless the value has a valid signature for the folder of this key.
    public static Optional<Manifest> read(String key, byte[] value) {
        String prefix = prefixOf(key);
        String text = Utf8.decode(value).orElse("");
        String signed = text.substring(0, text.lastIndexOf('\n', text.length() - 2) + 1);
        Matcher last = SIGNATURE.matcher(text.substring(signed.length()));
        if (!signed.startsWith(header(prefix)) || !last.matches()) {
            return Optional.empty();
        }
        Handshake.Proof proof = new Handshake.Proof(
                Encoding.parseKey(last.group(1)), Base64.getUrlDecoder().decode(last.group(2)));
        if (!SigningKey.verify(proof, statement(signed))) {
            return Optional.empty();
        }
        SortedMap<String, String> hashes = new TreeMap<>();
        for (String line : signed.substring(header(prefix).length()).lines().toList()) {
            Matcher entry = ENTRY.matcher(line);
            if (!entry.matches()) {
                return Optional.empty();
            }
            hashes.put(prefix + entry.group(2), entry.group(1));
        }
        return Optional.of(new Manifest(prefix, Encoding.text(proof.key()), hashes));
    }

    public static String prefixOf(String key) {
        return key.substring(0, key.length() - ManifestKey.NAME.length());
    }

    private static String header(String prefix) {
        return "rumor-manifest 1\nprefix " + prefix + "\n";
    }

    private static byte[] statement(String text) {
        return Encoding.hash("manifest", text.getBytes(UTF_8));
    }
}
