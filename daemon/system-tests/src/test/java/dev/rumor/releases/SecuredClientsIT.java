package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.acceptance.Program;
import dev.rumor.client.cli.ClientProgram;
import dev.rumor.node.TestTimeout;
import dev.rumor.security.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The current client connects over TLS to real daemons, on the oldest and on the current Java.
@NullMarked
@Tag("upgrades")
class SecuredClientsIT {

    private static final String JAVA_25 = System.getProperty("java.home");
    private static final String JAVA_17 = System.getenv().getOrDefault("JAVA17_HOME", JAVA_25);
    private static final List<String> TOKEN = List.of("--token-file=token");
    private static final List<String> CERTIFICATE =
            List.of("--client-cert=web.pem", "--client-key=web.pem", "--client-ca=ca");

    /// The JDK computes its table for P-256 in this class.
    private static final String P256_TABLE = "ECOperations$Secp256R1GeneratorMontgomeryMultiplier";

    private final Path directory;
    private final String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();

    SecuredClientsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @Test
    void aTokenConnectsToADaemonWithASecret() throws IOException {
        try (Program _ = startWithSecret()) {
            connect(JAVA_17, TOKEN);
            connect(JAVA_25, TOKEN);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void aCertificateAndATokenConnectToADaemonWithAnAuthority(String algorithm) throws Exception {
        TestAuthority authority = new TestAuthority(algorithm);
        Files.writeString(directory.resolve("ca"), authority.markedPem());
        authority.issue(directory.resolve("n1.pem"), "default/node/n1");
        authority.issue(directory.resolve("web.pem"), "default/client/web");
        createToken("--tls-ca=ca");
        try (Program _ = start(Map.of(), "--tls-cert=n1.pem", "--tls-key=n1.pem", "--tls-ca=ca")) {
            for (String java : List.of(JAVA_17, JAVA_25)) {
                connect(java, CERTIFICATE);
                connect(java, TOKEN);
            }
        }
    }

    @Test
    void theClientAvoidsP256UnlessItsUserPrefersIt() throws IOException {
        String log = "-Xlog:class+load";
        try (Program _ = startWithSecret()) {
            assertThat(connect(JAVA_25, TOKEN, log)).doesNotContain(P256_TABLE);
            assertThat(connect(JAVA_25, TOKEN, log, "-Djdk.tls.namedGroups=x25519,secp256r1,secp384r1"))
                    .contains(P256_TABLE);
            assertThat(connect(JAVA_25, TOKEN, log, "-Djdk.tls.client.SignatureSchemes=ecdsa_secp256r1_sha256"))
                    .contains(P256_TABLE);
        }
    }

    @Test
    void aSecurityPolicyOfEitherSideMayForbidThePreferredAlgorithms() throws IOException {
        Files.writeString(directory.resolve("policy"), "jdk.tls.disabledAlgorithms=x25519, secp384r1, ed25519");
        String policy = "-Djava.security.properties=policy";
        try (Program _ = startWithSecret()) {
            connect(JAVA_25, TOKEN, policy);
        }
        try (Program _ = start(Map.of("JAVA_TOOL_OPTIONS", policy), "--secret-file=secret")) {
            connect(JAVA_25, TOKEN);
        }
    }

    private Program startWithSecret() throws IOException {
        Files.write(directory.resolve("secret"), CURRENT.run(directory, "secret"));
        createToken("--secret-file=secret");
        return start(Map.of(), "--secret-file=secret");
    }

    /// The access file gives its rights also to a certificate with the same name.
    private void createToken(String trust) throws IOException {
        Files.write(
                directory.resolve("token"),
                CURRENT.run(directory, "token", "--as=web", "--allow=admin", trust, "--access-file=access"));
    }

    private Program start(Map<String, String> variables, String... security) {
        List<String> arguments = new ArrayList<>(
                List.of("daemon", "--name=n1", "--listen=" + address, "--data-dir=n1", "--access-file=access"));
        arguments.addAll(List.of(security));
        Program daemon = CURRENT.start(directory, variables, arguments);
        await("ready line").until(() -> !daemon.outputLines().isEmpty() || !daemon.isAlive());
        assertThat(daemon.isAlive()).as(() -> "" + daemon.errorLines()).isTrue();
        return daemon;
    }

    /// Writes a key, and returns the output of the JVM.
    private String connect(String javaHome, List<String> credentials, String... jvmOptions) {
        List<String> command = new ArrayList<>(List.of(jvmOptions));
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", CURRENT.home().resolve("lib") + "/*"));
        command.addAll(List.of(ClientProgram.class.getName(), "set", "key", "value"));
        command.addAll(List.of("--node", address, "--timeout", TestTimeout.OPTION));
        command.addAll(credentials);
        try (Program client = Program.start(directory, javaHome + "/bin/java", command.toArray(String[]::new))) {
            assertThat(client.exitCode())
                    .as(() -> javaHome + " " + command + ": " + client.errorLines())
                    .isZero();
            return String.join("\n", client.outputLines());
        }
    }
}
