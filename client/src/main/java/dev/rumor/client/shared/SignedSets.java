package dev.rumor.client.shared;

import dev.rumor.client.RumorException;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Sha256;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Selects the keys that a trusted client has signed.
@NullMarked
public final class SignedSets {

    private static final Pattern SIGNER = Pattern.compile("([\\w-]{43})(\\.[\\w-]{43})?");

    private SignedSets() {}

    /// Returns the public key. A private key has the same form, so no message may quote the text or the result.
    ///
    /// @param text a public key, or the id of a token
    public static String parseSigner(String text) {
        Matcher signer = SIGNER.matcher(text.strip());
        if (!signer.matches()) {
            throw new IllegalArgumentException("a signer must be a public key of 43 characters, or the id of a token: "
                    + "print the key with 'rumor token --public-key FILE'");
        }
        return Encoding.text(Encoding.parseKey(signer.group(1)));
    }

    /// The keys of all manifests that can cover a prefix or a key, the outermost first.
    public static List<String> manifestKeys(String source) {
        List<String> keys = new ArrayList<>();
        for (int slash = source.indexOf('/'); slash >= 0; slash = source.indexOf('/', slash + 1)) {
            keys.add(source.substring(0, slash + 1) + ManifestKey.NAME);
        }
        return keys;
    }

    /// Returns the signed keys below the sources.
    ///
    /// @param signers results of [#parseSigner]
    /// @param keys the keys below the sources, and their [#manifestKeys]
    /// @throws RumorException if a source is not signed, or does not match its manifest
    public static SortedMap<String, byte[]> verify(
            List<String> sources, List<String> signers, SortedMap<String, byte[]> keys) {
        Map<String, Optional<Manifest>> manifests = new HashMap<>();
        SortedMap<String, byte[]> verified = new TreeMap<>();
        for (String source : sources) {
            outermost(source, signers, keys, manifests).hashes().forEach((key, hash) -> {
                if (key.startsWith(source)) {
                    verified.put(key, matching(key, hash, keys.get(key)));
                }
            });
        }
        return verified;
    }

    /// An inner manifest must not win, because any writer could then replace one layer with an older one.
    ///
    /// @param manifests a cache, because most sources share one manifest
    private static Manifest outermost(
            String source, List<String> signers, Map<String, byte[]> keys, Map<String, Optional<Manifest>> manifests) {
        List<String> problems = new ArrayList<>();
        for (String key : manifestKeys(source)) {
            byte[] value = keys.get(key);
            if (value != null) {
                Optional<Manifest> manifest = manifests.computeIfAbsent(key, each -> Manifest.read(each, value));
                if (manifest.isPresent() && signers.contains(manifest.get().signer())) {
                    return manifest.get();
                }
                // An operator could copy an unknown signer from the message to the job, so the message omits it.
                problems.add(key
                        + (manifest.isEmpty()
                                ? " has no valid signature"
                                : " has a signer that the job does not list"));
            }
        }
        throw RumorException.failed(
                problems.isEmpty()
                        ? source + " is not signed: deploy it, or a prefix above it, with --sign"
                        : problems.get(0));
    }

    private static byte[] matching(String key, String hash, byte @Nullable [] value) {
        if (value == null) {
            throw RumorException.failed("the signed key " + key + " is missing");
        }
        if (!Sha256.hex(value).equals(hash)) {
            throw RumorException.failed(key + " differs from its signed value");
        }
        return value;
    }
}
