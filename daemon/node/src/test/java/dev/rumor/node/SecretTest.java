package dev.rumor.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.Cache;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.Flags;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Nodes and clients with a shared secret (`--secret-file`).
class SecretTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Token TOKEN = Token.generate("ops", Token.Trust.ofKeys(List.of()));

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();
    private Path file;

    @BeforeEach
    void createSecret() throws IOException {
        file = secretFile("cluster.secret", ClusterSecrets.generate());
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    private Path secretFile(String name, String... secrets) throws IOException {
        return Files.write(directory.resolve(name), List.of(secrets));
    }

    private static RumorClient connect(Address address, Path secret) throws IOException {
        return RumorClient.connect(address, new ConnectOptions(TIMEOUT, Credentials.token(writeToken(secret))));
    }

    private static Path writeToken(Path secret) throws IOException {
        Token token =
                TOKEN.withTrust(Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        return Files.writeString(secret.resolveSibling("ops.token"), token.encode());
    }

    private Rumor startSecured(String name, Rumor... seed) throws IOException {
        Path access = Files.write(directory.resolve(name + ".access"), List.of("ops admin", "ops token " + TOKEN.id()));
        return nodes.start(
                name,
                seed.length == 0
                        ? Map.of("secret-file", file.toString(), "access-file", access.toString())
                        : Map.of("secret-file", file.toString(), "seeds", TestNodes.address(seed[0])));
    }

    @Test
    void aTokenFileCanAppearAfterTheStartOfAClient() throws IOException {
        String node = TestNodes.address(startSecured("n1"));
        String token = directory.resolve("ops.token").toString();
        try (RumorClient client = RumorClient.create(Map.of("RUMOR_NODE", node, "RUMOR_TOKEN_FILE", token))) {
            Cache<String> rows = client.cache("rows");
            Flags flags = client.flags("flags/", "shop", Map.of("limit", 10));
            assertThatThrownBy(client::status).hasMessageContaining("ops.token");
            writeToken(file);
            await().until(() -> rows.isConnected() && flags.isConnected());
            assertThat(client.members()).hasSize(1);
        }
    }

    @Test
    void nodesWithTheSecretAndClientsWithATokenWorkTogether() throws IOException {
        Rumor first = startSecured("n1");
        startSecured("n2", first);
        startSecured("n3", first);
        await().until(() -> first.status().connected() == 2);
        try (RumorClient client = connect(first.address(), file)) {
            assertThat(client.broadcast("topic", new byte[100_000], Wait.members(3, TIMEOUT))
                            .reached())
                    .isTrue();
        }
    }

    @Test
    void aClientWithoutATokenLearnsWhatItNeeds() throws IOException {
        Rumor node = startSecured("n1");
        assertThatThrownBy(() -> RumorClient.connect(node.address(), TIMEOUT))
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("this node needs credentials: use --token-file");
        assertThat(node.host().tcp().dropCount(DropReason.AUTHENTICATION_FAILED))
                .isEqualTo(1);
    }

    @Test
    void aClientRefusesANodeWithAnotherSecret() throws IOException {
        Rumor node = startSecured("n1");
        Path other = secretFile("other", ClusterSecrets.generate());
        assertThatThrownBy(() -> connect(node.address(), other))
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("the node is not trusted: the token is for another cluster");
    }

    @Test
    void aClientWithATokenDoesNotUseANodeWithoutEncryption() throws IOException {
        Rumor open = nodes.start("n1");
        assertThatThrownBy(() -> connect(open.address(), file))
                .isInstanceOf(RumorException.class)
                .hasMessageContaining("it does not use encryption");
    }

    @Test
    void aNodeWithoutTheSecretCannotJoin() throws IOException {
        Rumor node = startSecured("n1");
        Path other = secretFile("other", ClusterSecrets.generate());
        nodes.start("n2", node);
        nodes.start("n3", Map.of("secret-file", other.toString(), "seeds", TestNodes.address(node)));
        await().until(() -> node.host().tcp().dropCount(DropReason.AUTHENTICATION_FAILED) >= 4);
        assertThat(node.members()).hasSize(1);
    }

    @Test
    void theNetworkTrafficDoesNotContainTheData() throws Exception {
        Rumor node = startSecured("secret-name");
        String traffic;
        try (Recorder recorder = new Recorder(node.address());
                RumorClient client = connect(recorder.address(), file)) {
            client.broadcast("secret-topic", "secret-payload".getBytes(UTF_8));
            assertThat(client.status().name()).isEqualTo("secret-name");
            traffic = recorder.traffic();
        }
        assertThat(traffic).hasSizeGreaterThan(500).doesNotContain("secret");
    }

    /// Forwards one connection and records its bytes.
    private static final class Recorder implements AutoCloseable {
        private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Recorder(Address target) throws IOException {
            Thread.startVirtualThread(() -> {
                try (Socket client = server.accept();
                        Socket node = new Socket(target.host(), target.port())) {
                    Thread answers = Thread.startVirtualThread(() -> copy(node, client));
                    copy(client, node);
                    answers.join();
                } catch (IOException | InterruptedException ended) {
                    return;
                }
            });
        }

        private void copy(Socket from, Socket to) {
            try (InputStream in = from.getInputStream();
                    OutputStream out = to.getOutputStream()) {
                byte[] buffer = new byte[10_000];
                for (int size = in.read(buffer); size > 0; size = in.read(buffer)) {
                    bytes.write(buffer, 0, size);
                    out.write(buffer, 0, size);
                }
            } catch (IOException ended) {
                return;
            }
        }

        Address address() {
            return new Address("127.0.0.1", server.getLocalPort());
        }

        String traffic() {
            return bytes.toString(ISO_8859_1);
        }

        @Override
        public void close() throws IOException {
            server.close();
        }
    }
}
