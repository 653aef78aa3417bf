package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.Certificates;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.program.ProgramSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Verifies daemons with the output of `rumor authority`, and with the check of the host name.
class AuthorityCommandTest {

    private static final String OLD = "the-first-secret-of-this-cluster\n";
    private static final String NEW = "the-second-secret-of-this-cluster\n";

    @TempDir
    private Path directory;

    private Path secret;
    private Path authority;

    @BeforeEach
    void createFiles() throws IOException {
        secret = Files.writeString(directory.resolve("secret"), OLD);
        authority = directory.resolve("ca.crt");
        assertThat(run("--secret-file=" + secret, "--output=" + authority).code())
                .isZero();
    }

    @Test
    void oneFileVerifiesEachDaemonOfTheSecret() throws Exception {
        for (String name : List.of("n1", "n2")) {
            try (DaemonNode node = start(name, "rumor,Rumor-Client.shop.svc")) {
                connect(node, authority, "rumor");
                connect(node, authority, "rumor-client.SHOP.svc");
                assertRefused(node, authority, "other");
            }
        }
        Files.writeString(secret, NEW);
        try (DaemonNode stranger = start("n3", "rumor")) {
            assertRefused(stranger, authority, "rumor");
        }
    }

    @Test
    void oneNameVerifiesEachDaemonWithoutASetting() throws Exception {
        try (DaemonNode node = start("n1", "", false)) {
            connect(node, authority, "daemon.rumor.internal");
        }
        Files.writeString(secret, NEW);
        try (DaemonNode stranger = start("n2", "", false)) {
            assertRefused(stranger, authority, "daemon.rumor.internal");
        }
    }

    @Test
    void aNameThatTlsForbidsIsRefusedOnlyIfTheAuthorityMustCertifyIt() throws IOException {
        for (String name : List.of("shop_rumor.internal", "rumor-.internal", "x".repeat(64))) {
            assertThatThrownBy(() -> start("n1", "rumor," + name)).hasMessageContainingAll(name, "network alias");
        }
        start("n1", "shop_rumor.internal", false).close();
    }

    @Test
    void aCopyOfHttpsCrtRemainsValidForItsNames() throws Exception {
        start("n1", "").close();
        Path copy = Files.copy(directory.resolve("n1/https.crt"), directory.resolve("copy.crt"));
        Certificate issued;
        try (DaemonNode node = start("n1", "n1,rumor")) {
            for (String host : List.of("n1", "localhost", "127.0.0.1")) {
                connect(node, copy, host);
            }
            issued = connect(node, authority, "rumor");
        }
        try (DaemonNode node = start("n1", "n1,rumor")) {
            assertThat(connect(node, authority, "rumor")).isEqualTo(issued);
        }
    }

    /// A client of an earlier release can trust this file under any name.
    @Test
    void withoutTheOptionEachNameGetsHttpsCrt() throws Exception {
        try (DaemonNode node = start("n1", "rumor", false)) {
            assertRefused(node, authority, "rumor");
            assertThatThrownBy(() -> connect(node, directory.resolve("n1/https.crt"), "rumor"))
                    .hasMessageContaining("matching rumor");
        }
    }

    @Test
    void clientsCanVerifyAfterEachStepOfAReplacementOfTheSecret() throws Exception {
        Path first = Files.copy(authority, directory.resolve("first.crt"));
        try (DaemonNode node = start("n1", "rumor")) {
            replaceSecret(node, OLD + NEW);
            connect(node, first, "rumor");
            run("--secret-file=" + secret, "--output=" + authority);
            connect(node, authority, "rumor");
            replaceSecret(node, NEW);
            connect(node, authority, "rumor");
            assertRefused(node, first, "rumor");
        }
    }

    /// Clients keep the file through upgrades of the daemons.
    @Test
    void theNameOfTheAuthorityDependsOnlyOnTheSecret() throws IOException {
        assertThat(Certificates.read(authority).getFirst().getSubjectX500Principal())
                .hasToString("CN=rumor authority faaad9d70dfdf7ecda59b399994b4263");
        assertThat(Files.getPosixFilePermissions(authority)).isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
        Files.writeString(secret, "# ours\n" + OLD.strip() + " # since May\n");
        assertThat(run("--secret-file=" + secret).out()).isEqualTo(Files.readString(authority));
    }

    @Test
    void wrongArgumentsChangeNothing() {
        assertThat(run().err()).contains("--secret-file is missing");
        assertThat(run("--secret-file=" + directory.resolve("none")).code()).isOne();
        assertThat(run("--secret-file=" + secret, "--output=" + secret).err()).contains("contains no certificate");
        assertThat(secret).hasContent(OLD);
    }

    private void replaceSecret(DaemonNode node, String text) throws IOException {
        Files.writeString(secret, text);
        AssembledNode.of(node.rumor()).security().orElseThrow().refresh(LoggerFactory.getLogger("rumor.n1"));
    }

    private DaemonNode start(String name, String hosts) throws IOException {
        return start(name, hosts, true);
    }

    private DaemonNode start(String name, String hosts, boolean usesAuthority) throws IOException {
        Map<String, String> settings = Map.of(
                "name",
                name,
                "data-dir",
                directory.resolve(name).toString(),
                "listen",
                "127.0.0.1:0",
                "http",
                "127.0.0.1:0",
                "http-hosts",
                hosts,
                "https-authority",
                String.valueOf(usesAuthority),
                "secret-file",
                secret.toString());
        return DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
    }

    private static void assertRefused(DaemonNode node, Path trusted, String host) {
        assertThatThrownBy(() -> connect(node, trusted, host)).isInstanceOf(SSLHandshakeException.class);
    }

    /// Returns the verified certificate of the daemon.
    private static Certificate connect(DaemonNode node, Path trusted, String host) throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (X509Certificate each : Certificates.read(trusted)) {
            store.setCertificateEntry("trusted " + store.size(), each);
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        int port = node.httpAddress().orElseThrow().port();
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket(new Socket("127.0.0.1", port), host, port, true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            // By default, Java sends only names with a dot.
            parameters.setServerNames(host.equals("127.0.0.1") ? List.of() : List.of(new SNIHostName(host)));
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private static RunningCommand.Result run(String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] all = Stream.concat(Stream.of("authority"), Stream.of(options)).toArray(String[]::new);
        int code = RumorCommand.commandLine(Stdio.of(InputStream.nullInputStream(), out, err), Map.of(), all)
                .execute(all);
        return new RunningCommand.Result(code, out.toString(UTF_8), err.toString(UTF_8));
    }
}
