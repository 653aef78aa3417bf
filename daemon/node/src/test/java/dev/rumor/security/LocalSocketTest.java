package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.security.LocalSocket;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems use TLS")
class LocalSocketTest extends SecuredNodes {

    private Rumor node;
    private Token token;
    private Path socket;

    private void start(String name) throws IOException {
        Path data = file(name);
        Map<String, String> settings = Map.of(
                "secret-file",
                file("secret").toString(),
                "data-dir",
                data.toString(),
                "ephemeral",
                "false",
                "log-changes",
                "true");
        node = nodes.start("n1", settings).ready().join();
        token = Token.read(data.resolve(Token.LOCAL_FILE));
        socket = data.resolve(LocalSocket.FILE);
    }

    private Credentials local() {
        return localCredentials(() -> List.of(token));
    }

    private ServerSocketChannel replaceSocket() throws IOException {
        Files.deleteIfExists(socket);
        return closeLater(ServerSocketChannel.open(StandardProtocolFamily.UNIX))
                .bind(UnixDomainSocketAddress.of(socket));
    }

    /// The log line of a registration, which names the client and its address.
    private String logOfChange(RumorClient client) {
        String name = "web" + System.nanoTime();
        client.register(ServiceDefinition.of(name, 80));
        return await().atMost(TIMEOUT)
                .until(() -> log().lines().filter(line -> line.contains(name)).toList(), lines -> !lines.isEmpty())
                .getFirst();
    }

    @Test
    void theSocketIsPrivateAndEndsWithTheNode() throws IOException {
        start("data");
        RumorClient client = connect(node, local());
        byte[] value = new byte[900_000];
        new Random(1).nextBytes(value);
        client.set("large", value);

        assertThat(client.get("large").orElseThrow().value()).isEqualTo(value);
        assertThat(logOfChange(client)).contains("author=\"local\" verified=true", LocalSocket.FILE);
        assertThat(Files.getPosixFilePermissions(socket)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        node.close();
        assertThat(socket).doesNotExist();
        assertThatThrownBy(client::status).isInstanceOf(RumorException.class);
    }

    @Test
    void aNamedTokenAndAnAmbiguousPortUseTls() throws IOException {
        start("data");
        Token other = Token.generate("local", Token.Trust.ofKeys(List.of()))
                .withNode(node.address().host(), node.address().port());

        assertThat(logOfChange(connect(node, Credentials.token(token.file().orElseThrow()))))
                .contains("127.0.0.1:");
        assertThat(logOfChange(connect(node, localCredentials(() -> List.of(token, other)))))
                .contains("127.0.0.1:");
    }

    @Test
    void theSocketServesOnlyTheAddressInItsToken() throws IOException {
        start("data");
        Address other = new Address("127.0.0.2", node.address().port());
        token = Token.read(write(
                "data/local.token", token.withNode(other.host(), other.port()).encode()));

        assertThat(logOfChange(connect(node, local()))).contains("127.0.0.1:");
    }

    @Test
    void theFilesOfAKilledNodeAreIgnoredAndReplaced() throws IOException {
        start("data");
        replaceSocket().close();
        assertThat(logOfChange(connect(node, local()))).contains("127.0.0.1:");

        node.close();
        replaceSocket().close();
        Files.createFile(Files.createDirectory(file("data/sock.new")).resolve("s"));
        start("data");
        assertThat(logOfChange(connect(node, local()))).contains(LocalSocket.FILE);
        assertThat(file("data/sock.new")).doesNotExist();
    }

    @Test
    void aDirectoryWithALongPathUsesTls() throws IOException {
        start("d".repeat(100));

        assertThat(logOfChange(connect(node, local()))).contains("127.0.0.1:");
        assertThat(log()).contains("at most 107 bytes");
    }

    @Test
    void aNodeInAnotherNetworkNamespaceReceivesNothing() throws IOException {
        start("data");
        ServerSocketChannel container = replaceSocket();
        CompletableFuture<RumorClient> client = CompletableFuture.supplyAsync(() -> connect(node, local()));

        try (SocketChannel accepted = container.accept()) {
            accepted.write(ByteBuffer.allocate(LocalSocket.greeting().length));
            assertThat(Channels.newInputStream(accepted)).isEmpty();
        }
        assertThat(logOfChange(client.join())).contains("127.0.0.1:");
    }

    @Test
    void aSilentNodeIsUnreachable() throws IOException {
        start("data");
        replaceSocket();
        ConnectOptions options = new ConnectOptions(Duration.ofMillis(50), local());

        assertThatThrownBy(() -> RumorClient.connect(node.address(), options))
                .isInstanceOfSatisfying(
                        RumorException.class,
                        failure -> assertThat(failure.code()).isEqualTo(ErrorCode.UNREACHABLE));
    }
}
