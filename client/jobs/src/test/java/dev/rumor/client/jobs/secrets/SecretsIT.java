package dev.rumor.client.jobs.secrets;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the real `sops` and `age`.
@Tag("jobs")
class SecretsIT {

    private static final Map<String, String> DOCUMENTS = Map.of(
            "yaml",
                    "# hunter2\ndb:\n    password: hunter2\n    list:\n        - hunter2\n"
                            + "name_unencrypted: ä\n---\nb: hunter2\n",
            "json",
                    "{\n\t\"db\": {\n\t\t\"password\": \"hunter2\"\n\t},\n"
                            + "\t\"port_unencrypted\": 80,\n\t\"b\": \"hunter2\"\n}\n",
            "env", "#hunter2\nPASSWORD=hunter2\n",
            "ini", "[db]\npassword = hunter2\n",
            "pem", "hunter2");

    @TempDir
    private Path directory;

    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer vault;
    private String vaultKey;
    private String recipient;
    private Secrets secrets;
    private Secrets stranger;

    static Stream<String> formats() {
        return DOCUMENTS.keySet().stream().sorted();
    }

    @BeforeEach
    void start() throws Exception {
        vault = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        vault.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("{\"data\":{\"ciphertext\":\"vault:v1:x\"}}".getBytes(UTF_8));
            exchange.close();
        });
        vault.start();
        vaultKey = "http://127.0.0.1:" + vault.getAddress().getPort() + "/v1/transit/keys/k";
        assumeThat(run("command -v age >/dev/null && command -v sops || true"))
                .as("age and sops are on the PATH")
                .isNotEmpty();
        recipient = run("age-keygen -o own && age-keygen -o other && age-keygen -y own")
                .strip();
        secrets = new Secrets(directory.resolve("own"));
        stranger = new Secrets(directory.resolve("other"));
    }

    @AfterEach
    void stop() {
        vault.stop(0);
    }

    private String run(String script) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment().putAll(Map.of("HOME", directory.toString(), "VAULT_TOKEN", "test"));
        Process process =
                builder.redirectError(directory.resolve("errors").toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor())
                .as(Files.readString(directory.resolve("errors")))
                .isZero();
        return output;
    }

    private String encrypt(String format, String options) throws Exception {
        Files.writeString(directory.resolve("a." + format), DOCUMENTS.get(format));
        String text = run("sops -e -i " + options + " a." + format + " && cat a." + format);
        requests.set(0);
        return text;
    }

    private static String decrypt(Secrets with, String format, String text) {
        assertThat(Secrets.isEncrypted("a." + format, text.getBytes(UTF_8))).isTrue();
        return new String(with.decrypt("a." + format, text.getBytes(UTF_8)), UTF_8);
    }

    @ParameterizedTest
    @MethodSource("formats")
    void eachFormatIsDecryptedAndMasked(String format) throws Exception {
        String text = encrypt(format, "--age " + recipient);
        String plain = DOCUMENTS.get(format);
        assertThat(decrypt(secrets, format, text)).isEqualTo(plain);
        assertThat(decrypt(secrets, format, "\uFEFF" + text.replace("\n", "\r\n")))
                .isEqualTo(plain);
        assertThat(secrets.decrypt("a", text.getBytes(UTF_16))).asString(UTF_8).isEqualTo(plain);
        assertThat(new String(Secrets.masked("a", text.getBytes(UTF_8)), UTF_8)
                        .replaceAll("secret-[0-9a-f]{6}", "hunter2"))
                .isEqualTo(plain.replace("# ", "#"));
        for (String damaged :
                List.of(text.substring(0, text.indexOf("sops")), text.replaceFirst("type:str", "type:int"))) {
            assertThatThrownBy(() -> decrypt(secrets, format, damaged))
                    .isInstanceOf(RumorException.class)
                    .hasMessageNotContaining("hunter2")
                    .hasMessageNotContaining("unknown reason")
                    .hasNoCause();
        }
    }

    @ParameterizedTest
    @MethodSource("formats")
    void noKeyServiceIsContacted(String format) throws Exception {
        String onlyVault = encrypt(format, "--hc-vault-transit " + vaultKey);
        String both = encrypt(format, "--age " + recipient + " --hc-vault-transit " + vaultKey);
        assertThat(decrypt(secrets, format, both)).isEqualTo(DOCUMENTS.get(format));
        assertThatThrownBy(() -> decrypt(stranger, format, both))
                .hasMessageContaining("not encrypted for this identity");
        assertThatThrownBy(() -> decrypt(secrets, format, onlyVault)).hasMessageContaining("no age recipient");
        for (String odd : List.of(
                both + both, both.replace("hc_vault", "HC_VAULT"), both.replace("hc_vault", "hc_v\\u0061ult"))) {
            assertThatThrownBy(() -> decrypt(stranger, format, odd)).isInstanceOf(RumorException.class);
        }
        assertThat(requests).hasValue(0);
        run("! env -u HOME -u VAULT_TOKEN sops -d a." + format);
        assertThat(requests).as("sops alone asks Vault").hasPositiveValue();
    }

    @ParameterizedTest
    @MethodSource("formats")
    void keyGroupsKeepOnlyTheirAgeRecipients(String format) throws Exception {
        Files.writeString(directory.resolve(".sops.yaml"), """
            creation_rules:
              - shamir_threshold: 2
                key_groups: [{hc_vault: ['%1$s']}, {age: [%2$s], hc_vault: ['%1$s']}, {age: [%2$s]}]
            """.formatted(vaultKey, recipient));
        String text = encrypt(format, "");
        assertThat(decrypt(secrets, format, text)).isEqualTo(DOCUMENTS.get(format));
        assertThatThrownBy(() -> decrypt(stranger, format, text)).isInstanceOf(RumorException.class);
        assertThat(requests).hasValue(0);
    }

    @Test
    void theKeyOfAnIniFileCanBeOnOneLine() throws Exception {
        String text = Pattern.compile("\"{3}([^\"]*)\"{3}")
                .matcher(encrypt("ini", "--age " + recipient))
                .replaceAll(key -> key.group(1).replace("\n", "\\\\n"));
        assertThat(decrypt(secrets, "ini", text)).isEqualTo(DOCUMENTS.get("ini"));
    }

    @Test
    void otherSpellingsOfTheMetadataReachNoKeyService() throws Exception {
        String json = encrypt("json", "--age " + recipient + " --hc-vault-transit " + vaultKey)
                .replaceAll("[\n\t]", "");
        String metadata = json.substring(json.indexOf("\"sops\":") + 7, json.length() - 1);
        String yaml = encrypt("yaml", "--age " + recipient);
        assertThat(decrypt(secrets, "yaml", "---\n" + yaml)).isEqualTo(DOCUMENTS.get("yaml"));
        for (String text : List.of(
                "<<: {sops:" + metadata + "}\n" + yaml,
                "\"s\\x6fps\":" + metadata + "\n" + yaml,
                "? sops\n:" + metadata + "\n---\n" + yaml,
                "# a\u0085sops:" + metadata + "\n" + yaml,
                yaml.replace("sops:\n", "sops:\n    <<:" + metadata + "\n"),
                "{\"SOPS\":" + metadata + "," + json.substring(1),
                "{\"s\\u006fps\":" + metadata + "," + json.substring(1))) {
            assertThatThrownBy(() -> decrypt(stranger, "any", text)).isInstanceOf(RumorException.class);
        }
        assertThat(requests).hasValue(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--armor"})
    void ageDecryptsMoreThanAPipeHolds(String option) throws Exception {
        byte[] plain = new byte[1 << 20];
        new Random(1).nextBytes(plain);
        Files.write(directory.resolve("plain"), plain);
        run("age " + option + " -r " + recipient + " -o encrypted plain");
        byte[] value = Files.readAllBytes(directory.resolve("encrypted"));
        assertThat(Secrets.isEncrypted("a", value)).isTrue();
        assertThat(secrets.decrypt("a", value)).isEqualTo(plain);
        assertThat(Secrets.masked("a", value)).asString(UTF_8).matches("secret-[0-9a-f]{6}");
        assertThatThrownBy(() -> stranger.decrypt("a", value)).hasMessageContaining("not encrypted for this identity");
        assertThatThrownBy(() -> secrets.decrypt("a", Arrays.copyOf(value, 500_000)))
                .hasMessageContaining("damaged");

        Path identity = directory.resolve("own");
        String keys = Files.readString(identity);
        for (byte[] saved : List.of(
                ("\uFEFF" + keys.replace("\n", " \r\n")).getBytes(UTF_8),
                ("\uFEFF" + keys).getBytes(UTF_8),
                keys.replace('\n', '\r').getBytes(UTF_8))) {
            Files.write(identity, saved);
            assertThat(secrets.decrypt("a", value)).isEqualTo(plain);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/password/d",
                "/mac:/d",
                "s/lastmodified: \"2/&x/",
                "s/lastmodified: \"2/lastmodified: \"1/",
                "s/db:/db/"
            })
    void anEditedFileIsCalledDamaged(String edit) throws Exception {
        encrypt("yaml", "--age " + recipient);
        String text = run("sed '" + edit + "' a.yaml");
        assertThatThrownBy(() -> decrypt(secrets, "yaml", text)).hasMessageContaining("it is damaged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec sops-3", "echo HOME is not defined >&2; exit 1", "kill -9 $$"})
    void aFailedWrapperDoesNotBlameTheFile(String script) {
        assertThatThrownBy(() -> DecryptionProcess.run(
                        List.of("sh", "-c", script), Map.of(), new byte[0], Duration.ofMinutes(2)))
                .hasMessageContainingAll("sh has failed", "wrapper", "exited with code")
                .hasMessageNotContaining("damaged");
    }

    @Test
    void aProgramHasLimitsAndNoEnvironment() throws IOException {
        Duration patient = Duration.ofMinutes(2);
        assertThat(DecryptionProcess.run(List.of("env"), Map.of(), new byte[0], patient))
                .isEmpty();
        assertThatThrownBy(() -> DecryptionProcess.run(List.of("yes"), Map.of(), new byte[0], patient))
                .hasMessageContaining("exceeds 16");
        assertThatThrownBy(() -> DecryptionProcess.run(
                        List.of("sleep", "600"), Map.of(), new byte[1 << 20], Duration.ofMillis(50)))
                .hasMessageContaining("did not finish");
    }
}
