package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.ProgramSettings;
import dev.rumor.security.SecretAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Uses the files of the `openssl` commands in `docs/guides/security.md` in a daemon, the Java client and Python.
@Tag("guides")
class OpensslIT {

    /// The flag is the default since Python 3.13.
    private static final String STRICT_CLIENT = """
        import http.client, ssl, sys
        context = ssl.create_default_context(cafile=sys.argv[1])
        context.verify_flags |= ssl.VERIFY_X509_STRICT
        connection = http.client.HTTPConnection("127.0.0.1", int(sys.argv[2]), timeout=60)
        connection.connect()
        try:
            connection.sock = context.wrap_socket(connection.sock, server_hostname=sys.argv[3])
            connection.request("GET", "/live")
            print(connection.getresponse().status)
        except ssl.SSLCertVerificationError as error:
            print(error.verify_message)
        """;

    private final List<String> commands = DocumentationPage.read("docs/guides/security.md")
            .blocks("sh")
            .flatMap(each -> each.text().replace("\\\n", "").lines())
            .filter(each -> each.startsWith("openssl req"))
            .toList();
    private final String createAuthority = commands.get(0);
    private final String createNode = commands.get(1).replace("10.0.0.1", "127.0.0.1");
    private final List<Integer> ports = DaemonProcess.freePorts(2);

    @TempDir
    private Path directory;

    private DaemonNode node;

    @AfterEach
    void stop() {
        if (node != null) {
            node.close();
        }
    }

    @Test
    void pythonAcceptsTheDocumentedCertificates() throws IOException {
        shell(createAuthority, createNode);
        startWithCertificate();
        assertThat(python("ca.crt")).isEqualTo("200");
    }

    @Test
    void anAuthorityCanGetItsKeyUsageLater() throws IOException {
        shell(createAuthority.replaceAll("-addext keyUsage=\\S+", ""), createNode);
        startWithCertificate();
        assertThat(python("ca.crt")).contains("key usage");
        shell(withExistingKey(createAuthority));
        assertThat(python("ca.crt")).isEqualTo("200");
    }

    @Test
    void pythonAcceptsTheCertificateOfADaemonWithASecret() throws IOException {
        shell("openssl rand -base64 32 > secret");
        start(Map.of("secret-file", "secret"));
        assertThat(python("data/https.crt")).isEqualTo("200");
        Files.writeString(file("ca.crt"), SecretAuthority.certificates(file("secret")));
        assertThat(python("ca.crt", "rumor")).isEqualTo("200");
        assertThat(python("ca.crt", "daemon.rumor.internal")).isEqualTo("200");
    }

    @Test
    void theDocumentedCurlSendsItsTokenOnlyToADaemonOfTheSecret() throws IOException {
        ExternalTool.required("curl");
        String recipe = DocumentationPage.read("docs/reference/http.md")
                .blocks("sh")
                .map(DocumentationPage.Block::text)
                .filter(each -> each.contains("web.header"))
                .findFirst()
                .orElseThrow()
                .strip()
                .replace("10.0.0.2", "127.0.0.1")
                .replace(":7500", ":" + ports.get(1))
                .concat(" --fail --noproxy '*'");
        shell("openssl rand -base64 32 > secret", "openssl rand -base64 32 > other");
        start(Map.of("secret-file", "secret"));
        Files.writeString(file("ca.crt"), SecretAuthority.certificates(file("secret")));
        shell("umask 022", "cp data/local.token web.token", recipe, "test $(stat -c %a web.header) = 600");

        // 60 is the exit code of a failed verification.
        Files.writeString(file("ca.crt"), SecretAuthority.certificates(file("other")));
        shell(recipe + " || code=$?", "test $code = 60");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "genrsa -traditional",
                "ecparam -genkey -name prime256v1",
                "ecparam -genkey -name secp521r1 -noout",
                "genpkey -algorithm ed25519"
            })
    void daemonAndClientAcceptTheKey(String generate) throws IOException {
        String create = "openssl " + generate + " > n1.key; " + withExistingKey(createNode);
        shell(createAuthority, create, create.replace("n1", "web").replace("/node/", "/client/"));
        startWithCertificate();
        assertThat(python("ca.crt")).isEqualTo("200");
        Credentials web = Credentials.certificate(file("web.crt"), file("web.key"), file("ca.crt"));
        Address address = new Address("127.0.0.1", ports.get(0));
        try (RumorClient client = RumorClient.connect(address, new ConnectOptions(Duration.ofMinutes(1), web))) {
            assertThat(client.status().members()).isEqualTo(1);
        }
        assertRefused("web.key", "does not belong to the certificate");
    }

    @Test
    void theErrorSaysWhyAKeyIsUnusable() {
        shell(
                createAuthority,
                createNode,
                "openssl pkey -in n1.key -aes256 -passout pass:test -out pkcs8",
                "openssl pkey -in n1.key -aes256 -passout pass:test -traditional -out sec1",
                "openssl pkey -in n1.key -outform DER -out der");
        assertRefused("pkcs8", "contains an encrypted key");
        assertRefused("sec1", "contains an encrypted key");
        assertRefused("der", "no complete private key in PEM format");
    }

    private void assertRefused(String key, String message) {
        assertThatThrownBy(() -> CertifiedKey.read(file("n1.crt"), file(key))).hasMessageContaining(message);
    }

    private static String withExistingKey(String command) {
        return command.replaceAll("-(newkey|pkeyopt) \\S+", "").replace("-keyout", "-key");
    }

    private void startWithCertificate() throws IOException {
        shell("echo 'web get *' > access");
        start(Map.of("tls-cert", "n1.crt", "tls-key", "n1.key", "tls-ca", "ca.crt", "access-file", "access"));
    }

    private void start(Map<String, String> files) throws IOException {
        Map<String, String> settings = new HashMap<>(files);
        settings.put("data-dir", "data");
        settings.replaceAll((name, path) -> file(path).toString());
        settings.put("name", "n1");
        settings.put("listen", "127.0.0.1:" + ports.get(0));
        settings.put("http", "127.0.0.1:" + ports.get(1));
        settings.put("http-hosts", "rumor");
        settings.put("https-authority", "true");
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
    }

    private String python(String trusted) {
        return python(trusted, "127.0.0.1");
    }

    private String python(String trusted, String host) {
        return ExternalTool.required("python3").run(STRICT_CLIENT, "-", "" + file(trusted), "" + ports.get(1), host);
    }

    private void shell(String... lines) {
        ExternalTool.required("openssl");
        ExternalTool.required("sh").run("", "-ec", "cd \"$0\"\n" + String.join("\n", lines), directory.toString());
    }

    private Path file(String name) {
        return directory.resolve(name);
    }
}
