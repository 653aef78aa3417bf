package dev.rumor.clients;

import static dev.rumor.clients.Driver.failure;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.clients.Driver.Until;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import dev.rumor.security.TestAuthority;
import dev.rumor.trial.AdminFiles;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/// The clients for Python and Node.js send a token only to a daemon that the token file identifies.
@Tag("clients")
@ParameterizedClass
@EnumSource(
        value = Language.class,
        names = {"PYTHON", "NODE"})
@SuppressWarnings("NullAway.Init") // JUnit sets the fields
class ClientProofIT {

    /// No certificate of these tests names this address.
    private static final String HOST = "127.0.0.2";

    private final List<AutoCloseable> running = new ArrayList<>();
    private final List<String> requestsOfStrangers = new CopyOnWriteArrayList<>();
    private final int port = DaemonProcess.freePorts(1).getFirst();

    @Parameter
    private Language language;

    @TempDir
    private Path directory;

    private AdminFiles admin;

    @BeforeEach
    void createCredentials() throws IOException {
        admin = AdminFiles.create(directory);
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : running) {
            each.close();
        }
    }

    @Test
    void aTokenFileIsEnoughAtEachAddress() throws IOException {
        daemon("n1", admin.settings());
        Driver app = withToken(admin.token());
        app.consume();
        assertThat(app.broadcast("/a", Until.HANDLED).hosts()).isOne();
        assertWorks(withToken(admin.token(), "RUMOR_URL", "https://" + HOST + ":" + port));
        // Python resolves this short form itself, and the daemon would take it for an unknown name.
        assertWorks(withToken(admin.token(), "RUMOR_URL", "https://127.2:" + port));
        assertWorks(withToken(directory.resolve("n1/local.token")));
        // On loopback, this variable is a setting of the daemon.
        assertWorks(withToken(admin.token(), "RUMOR_TLS_CA", "missing.crt"));
    }

    @Test
    void aTokenWorksWhileItSharesASecretWithTheDaemon() throws IOException {
        DaemonNode node = daemon("n1", admin.settings());
        String first = Files.readString(admin.secret());
        String second = ClusterSecrets.generate();
        Path both = renewedToken(first + "\n" + second);
        Path onlySecond = renewedToken(second);
        assertWorks(withToken(both));
        assertRefused(withToken(onlySecond), "not from the cluster", "rumor token --renew");

        replaceSecret(node, first + "\n" + second);
        assertWorks(withToken(admin.token()));
        assertWorks(withToken(onlySecond));

        replaceSecret(node, second);
        assertWorks(withToken(both));
        assertRefused(withToken(admin.token()), "not from the cluster");
    }

    /// The daemon would accept the new token, and the client has an open connection to it.
    @Test
    void aProofDoesNotCoverTheNextTokenOfAnotherCluster() throws IOException {
        daemon("n1", admin.settings());
        Driver app = withToken(admin.token());
        assertWorks(app);
        AppHosts.replace(admin.token(), Files.readString(renewedToken(ClusterSecrets.generate())));
        assertRefused(app, "not from the cluster");
    }

    @Test
    void noClientFollowsADaemonWithoutSecurity() throws IOException {
        DaemonNode secured = daemon("n1", admin.settings());
        Map<String, String> local = Map.of(
                "RUMOR_URL",
                "http://" + HOST + ":" + port,
                "RUMOR_DATA_DIR",
                directory.resolve("n1").toString());
        List<Driver> apps = new ArrayList<>(List.of(withToken(admin.token()), start(local)));
        apps.forEach(ClientProofIT::assertWorks);
        secured.close();

        daemon("stranger", Map.of());
        apps.addAll(List.of(withToken(admin.token()), start(local)));
        apps.forEach(each -> assertRefused(each, "does not use encryption"));

        // Only the running client knows the token now.
        Files.delete(directory.resolve("n1/local.token"));
        assertRefused(apps.get(1), "restart this program");
        Files.createFile(directory.resolve("n1/unsecured-7400"));
        assertWorks(apps.get(1));
    }

    /// After a restore, the old directory still has its token, and renewing it would not help.
    @Test
    void theLocalTokenOfAnotherDaemonNeedsNoRenewal() throws IOException {
        DaemonNode original = daemon("n1", admin.settings());
        String data = directory.resolve("n1").toString();
        Driver app = start(Map.of("RUMOR_URL", "http://" + HOST + ":" + port, "RUMOR_DATA_DIR", data));
        assertWorks(app);
        original.close();
        daemon("restored", admin.settings());
        assertThat(failure("unreachable", () -> app.get("key")))
                .contains("set RUMOR_DATA_DIR")
                .doesNotContain("--renew");
    }

    /// A daemon of 0.7 shows this certificate for each name.
    @Test
    void aSelfSignedCertificateProvesNothing() throws Exception {
        daemon("n1", admin.settings()).close();
        stranger(directory.resolve("n1/https.crt"), directory.resolve("n1/https.key"));
        assertRefused(withToken(admin.token(), "NODE_TLS_REJECT_UNAUTHORIZED", "0"), "upgrade the daemon first");
        assertRefused(
                withToken(
                        admin.token(),
                        "RUMOR_URL",
                        "https://" + HOST + ":" + port,
                        "NODE_TLS_REJECT_UNAUTHORIZED",
                        "0"),
                "upgrade the daemon first",
                "check RUMOR_TLS_CA");
    }

    @Test
    void aNodeOfTheAuthorityGetsTheToken() throws Exception {
        TestAuthority authority = new TestAuthority();
        Path token = tokenOf(new TestAuthority().markedPem() + authority.markedPem());
        String own =
                authority.issue(directory.resolve("n1.pem"), "default/node/n1").toString();
        String trusted = directory.resolve("ca.crt").toString();
        daemon("n1", Map.of("tls-cert", own, "tls-key", own, "tls-ca", trusted, "access-file", "" + admin.access()));
        assertWorks(withToken(token));
        assertWorks(start(Map.of("RUMOR_NODE", node(), "RUMOR_DATA_DIR", "" + directory.resolve("n1"))));
    }

    @Test
    void noOtherCertificateOfTheAuthorityGetsTheToken() throws Exception {
        TestAuthority authority = new TestAuthority();
        Driver app = withToken(tokenOf(authority.markedPem()));
        for (String owner : List.of("default/client/web", "other/node/n1", "default/nodes/n1")) {
            Path file = authority.issue(directory.resolve("stranger.pem"), owner);
            HttpsServer stranger = stranger(file, file);
            assertRefused(app, "not for a node of cluster 'default'");
            stranger.stop(0);
        }
    }

    /// This is the case of a proxy with a public certificate.
    @Test
    void onlyAUrlAdmitsACertificateOfTheSystem() throws Exception {
        TestAuthority authority = new TestAuthority();
        String system = Files.writeString(directory.resolve("system.crt"), authority.markedPem())
                .toString();
        Path proxy = authority.issueForHost(directory.resolve("proxy.pem"), "localhost", 90);
        stranger("127.0.0.1", proxy, proxy);
        Map<String, String> environment = new HashMap<>(
                Map.of("SSL_CERT_FILE", system, "NODE_EXTRA_CA_CERTS", system, "RUMOR_TOKEN_FILE", "" + admin.token()));
        environment.put("RUMOR_NODE", "localhost:" + (port - 100));
        assertRefused(start(environment), "not from the cluster");

        environment.put("RUMOR_URL", "https://localhost:" + port);
        Driver app = start(environment);
        failure("unreachable", () -> app.get("key"));
        assertThat(requestsOfStrangers)
                .containsExactly("Bearer " + Token.read(admin.token()).bearer());
    }

    private static void assertWorks(Driver app) {
        app.set("key", "value", Until.STORED);
        assertThat(app.get("key")).contains("value");
    }

    private void assertRefused(Driver app, String... texts) {
        assertThat(failure("unreachable", () -> app.get("key"))).contains(texts);
        assertThat(requestsOfStrangers).isEmpty();
    }

    private Path renewedToken(String secrets) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "secrets", ""), secrets);
        return withTrust(Token.Trust.ofKeys(ClusterSecrets.read(file).publicKeys()));
    }

    private Path tokenOf(String authorities) throws IOException {
        Path file = Files.writeString(directory.resolve("ca.crt"), authorities);
        return withTrust(new Token.Trust(List.of(), Certificates.read(file), "default"));
    }

    private Path withTrust(Token.Trust trust) throws IOException {
        String text = Token.read(admin.token()).withTrust(trust).encode();
        return Files.writeString(Files.createTempFile(directory, "app", ".token"), text);
    }

    private void replaceSecret(DaemonNode node, String text) {
        AppHosts.replace(admin.secret(), text);
        AssembledNode.of(node.rumor()).security().orElseThrow().refresh(LoggerFactory.getLogger("rumor.n1"));
    }

    private DaemonNode daemon(String name, Map<String, String> security) throws IOException {
        Map<String, String> settings = new HashMap<>(security);
        settings.putAll(Map.of("name", name, "listen", "127.0.0.1:0", "http", HOST + ":" + port));
        settings.put("data-dir", directory.resolve(name).toString());
        DaemonNode node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        running.add(node);
        return node;
    }

    private HttpsServer stranger(Path certificate, Path key) throws Exception {
        return stranger(HOST, certificate, key);
    }

    private HttpsServer stranger(String host, Path certificate, Path key) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(CertifiedKey.read(certificate, key).keyManagers(), null, null);
        HttpsServer server = HttpsServer.create(new InetSocketAddress(host, port), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        server.createContext("/", exchange -> {
            requestsOfStrangers.add("" + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.sendResponseHeaders(502, -1);
            exchange.close();
        });
        server.start();
        running.add(() -> server.stop(0));
        return server;
    }

    /// Nothing listens here. The clients only add 100 to the port.
    private String node() {
        return HOST + ":" + (port - 100);
    }

    /// @param variables names and values in turn
    private Driver withToken(Path token, String... variables) {
        Map<String, String> environment = new HashMap<>(Map.of("RUMOR_NODE", node(), "RUMOR_TOKEN_FILE", "" + token));
        for (int k = 0; k < variables.length; k += 2) {
            environment.put(variables[k], variables[k + 1]);
        }
        return start(environment);
    }

    private Driver start(Map<String, String> environment) {
        Driver driver = new Driver(Clients.CURRENT, language, TestTimeout.LIMIT, environment, directory);
        running.addFirst(driver);
        driver.beginScenario(0);
        return driver;
    }
}
