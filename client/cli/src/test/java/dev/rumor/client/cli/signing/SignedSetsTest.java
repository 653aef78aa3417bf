package dev.rumor.client.cli.signing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.security.Token;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignedSetsTest {

    /// Clusters store this format. The signature was computed with OpenSSL, from a private key of zeros.
    private static final String GOLDEN = """
        rumor-manifest 1
        prefix web/
        6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b  base/a
        d4735e3a265e16eee03f59718b9b5d03019c07d8b6c51f90da3a666eec13ab35  zone/ä b
        signature O2onvM62pC1io6jQKm8Nc2UyFXcd4kOmOsBIoYtZ2ik \
        mwszCCQM9zRambS0006nvZpA8zqO3wc8w4UOjRHQi8e3TdVoBEGtN9V5bzDFryu8Rhu5fMdBBiG4nau_qEzzDQ
        """;
    private static final String SIGNER = "O2onvM62pC1io6jQKm8Nc2UyFXcd4kOmOsBIoYtZ2ik";
    private static final String MANIFEST = "web/.rumor-manifest";

    private final SortedMap<String, byte[]> keys = new TreeMap<>();
    private Token token;

    @BeforeEach
    void fill(@TempDir Path directory) throws IOException {
        token = Token.read(Files.writeString(directory.resolve("token"), "name ci\nkey " + "A".repeat(43)));
        set("web/base/a", "1");
        set("web/zone/ä b", "2");
        set(MANIFEST, GOLDEN);
    }

    private void set(String key, String value) {
        keys.put(key, value.getBytes(UTF_8));
    }

    private void sign(String prefix, Token signer, String... listed) {
        SortedMap<String, String> hashes = new TreeMap<>();
        Stream.of(listed).forEach(key -> hashes.put(key, Sha256.hex(keys.get(key))));
        keys.put(prefix + ManifestKey.NAME, Manifest.sign(prefix, hashes, signer.key()));
    }

    private Set<String> verify(String... sources) {
        return SignedSets.verify(List.of(sources), List.of(SIGNER), keys).keySet();
    }

    @Test
    void theFormatIsStable() {
        sign("web/", token, "web/zone/ä b", "web/base/a");
        assertThat(keys.get(MANIFEST)).asString(UTF_8).isEqualTo(GOLDEN);
    }

    @Test
    void onlyListedKeysBelowTheSourcesCount() {
        set("web/base/unlisted", "x");
        assertThat(verify("web/")).containsExactly("web/base/a", "web/zone/ä b");
        keys.remove("web/zone/ä b");
        assertThat(verify("web/base/", "web/host/n1/")).containsExactly("web/base/a");
        assertThatThrownBy(() -> verify("web/")).hasMessage("the signed key web/zone/ä b is missing");
        assertThatThrownBy(() -> verify("web/base/", "db/")).hasMessageStartingWith("db/ is not signed");
    }

    @Test
    void theOutermostTrustedManifestDecides() {
        set("web/base/a", "other");
        sign("web/base/", token, "web/base/a");
        assertThatThrownBy(() -> verify("web/base/")).hasMessage("web/base/a differs from its signed value");
        sign("web/", Token.generate("other", token.trust()));
        assertThat(verify("web/base/")).containsExactly("web/base/a");
        assertThatThrownBy(() -> verify("web/")).hasMessageEndingWith("a signer that the job does not list");
    }

    @Test
    void aChangedOrMovedManifestIsInvalid() {
        set("db/.rumor-manifest", GOLDEN);
        assertThatThrownBy(() -> verify("db/")).hasMessageEndingWith("has no valid signature");
        for (String text : List.of(
                "",
                "\n",
                GOLDEN.strip(),
                GOLDEN + "x\n",
                GOLDEN.replaceFirst(".*base/a\n", ""),
                GOLDEN.replace(SIGNER, "_".repeat(43)))) {
            set(MANIFEST, text);
            assertThatThrownBy(() -> verify("web/")).hasMessage(MANIFEST + " has no valid signature");
        }
    }

    @Test
    void aSignerIsAPublicKeyOrAnId() {
        assertThat(SignedSets.parseSigner(token.id())).isEqualTo(SIGNER);
        assertThat(SignedSets.parseSigner(SIGNER + "\r\n")).isEqualTo(SIGNER);
        assertThatThrownBy(() -> SignedSets.parseSigner(token.encode()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("AAAA");
    }
}
