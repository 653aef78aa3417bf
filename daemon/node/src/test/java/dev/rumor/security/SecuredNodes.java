package dev.rumor.security;

import static dev.rumor.client.internal.ClientAccess.ACCESS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.SslContext;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// The files, nodes and connections of a security test.
abstract class SecuredNodes {

    static final Duration TIMEOUT = Duration.ofSeconds(40);
    static final byte[] DATA = {1};

    private static final ch.qos.logback.classic.Logger LOGGER =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("rumor.n1");

    @TempDir
    Path directory;

    final TestNodes nodes = new TestNodes();
    private final List<AutoCloseable> connections = new ArrayList<>();
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();

    @BeforeEach
    void createFiles() throws IOException {
        write("secret", ClusterSecrets.generate());
        write("access");
        events.list = new CopyOnWriteArrayList<>();
        events.start();
        LOGGER.setLevel(Level.INFO);
        LOGGER.addAppender(events);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : connections) {
            each.close();
        }
        nodes.all().stream()
                .map(each -> AssembledNode.of(each).tcp().close())
                .toList()
                .forEach(CompletableFuture::join);
        LOGGER.detachAppender(events);
        LOGGER.setLevel(null);
        assertThat(log()).doesNotContain("internal error");
    }

    /// The log of n1.
    String log() {
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"));
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    Path write(String name, String... lines) throws IOException {
        PrivateFiles.write(file(name), String.join("\n", lines) + "\n");
        return file(name);
    }

    Rumor startWithSecret(String name, String secret) throws IOException {
        return start(name, Map.of("secret-file", file(secret).toString()));
    }

    Rumor startWithCertificate(String name, TestAuthority issuer, String authorities) throws Exception {
        String pem = issuer.issue(file(name + ".pem"), "default/node/" + name).toString();
        return start(
                name,
                Map.of(
                        "tls-cert",
                        pem,
                        "tls-key",
                        pem,
                        "tls-ca",
                        file(authorities).toString()));
    }

    private Rumor start(String name, Map<String, String> security) throws IOException {
        Map<String, String> settings = new HashMap<>(security);
        settings.put("access-file", file("access").toString());
        settings.put(
                "seeds",
                nodes.all().isEmpty() ? "" : TestNodes.address(nodes.all().getFirst()));
        return nodes.start(name, settings);
    }

    void awaitCluster() {
        await().atMost(TIMEOUT)
                .until(() -> nodes.all().stream()
                        .allMatch(each -> each.status().connected()
                                        == nodes.all().size() - 1
                                && each.members().size() == nodes.all().size()
                                && each.members().stream()
                                        .allMatch(member -> member.state().equals("active"))));
    }

    Credentials localCredentials(Supplier<List<Token>> tokens) {
        return ACCESS.localCredentials(
                tokens, new DowngradeGuard(Map.of("RUMOR_DATA_DIR", directory.toString()), List::of));
    }

    static NodeSecurity security(Rumor node) {
        return AssembledNode.of(node).security().orElseThrow();
    }

    /// Returns when the node has applied its files to all connections.
    static void reload(Rumor node) {
        security(node).refresh(LoggerFactory.getLogger("rumor." + node.name()));
        AssembledNode.of(node).tcp().queues().join(); // passes through the event loops of the clients and of the node
    }

    static void awaitDrops(Rumor node, DropReason reason, int count) {
        await().pollInterval(Duration.ofMillis(10))
                .atMost(TIMEOUT)
                .until(() -> AssembledNode.of(node).tcp().dropCount(reason) >= count);
    }

    /// Creates a token for the file `secret`, and adds it to the access file.
    Token addToken(String name, String rights) throws IOException {
        Token token = Token.generate(
                name, Token.Trust.ofKeys(ClusterSecrets.read(file("secret")).publicKeys()));
        write("access", Files.readString(file("access")), name + " " + rights, name + " token " + token.id());
        return token;
    }

    RumorClient connect(Rumor node, Token token) throws IOException {
        return connect(node, Credentials.token(write(token.name() + ".token", token.encode())));
    }

    RumorClient connect(Rumor node, Credentials credentials) {
        return closeLater(RumorClient.connect(node.address(), new ConnectOptions(TIMEOUT, credentials)));
    }

    <T extends AutoCloseable> T closeLater(T connection) {
        connections.add(connection);
        return connection;
    }

    /// The credentials of a node that does not run.
    static NodeSecurity credentials(String name, NodeSecurity.Mode mode) throws IOException {
        return NodeSecurity.open(new NodeSecurity.Options(
                name, "default", mode, Optional.empty(), Optional.empty(), List.of(), List.of()));
    }

    Socket openTcp(Rumor node) throws IOException {
        Socket socket =
                closeLater(new Socket(node.address().host(), node.address().port()));
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.setTcpNoDelay(true);
        return socket;
    }

    SSLSocket openTls(Rumor node, SslContext context) throws IOException {
        SSLSocket socket = (SSLSocket) ((TlsContext) context)
                .context()
                .getSocketFactory()
                .createSocket(
                        openTcp(node), node.address().host(), node.address().port(), true);
        socket.startHandshake();
        return socket;
    }

    /// Authenticates the connection as one of a peer.
    static SSLSocket authenticate(SSLSocket socket, NodeSecurity own) throws IOException {
        Authentication authentication =
                new Authentication(own, socket.getSession(), false, frame -> send(socket, frame));
        authentication.receive(receive(socket));
        authentication.receive(receive(socket));
        return socket;
    }

    /// Reads a message of the handshake.
    static byte[] receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readUnsignedShort());
    }

    /// Sends all parts at once.
    static void send(Socket socket, byte[]... parts) {
        try {
            socket.getOutputStream().write(ByteBufUtil.getBytes(Unpooled.wrappedBuffer(parts)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Waits until the node has closed the connection.
    static void awaitClose(Socket socket) throws IOException {
        awaitClose(socket, OutputStream.nullOutputStream());
    }

    static void awaitClose(Socket socket, OutputStream received) throws IOException {
        try (socket) {
            socket.getInputStream().transferTo(received);
        } catch (SocketException | SSLException reset) {
            // The node has not read all data.
        }
    }

    static byte[] hello(String cluster, String name) {
        return PeerCodec.encode(new Message.Hello(
                cluster, 2, new Origin(name, 9), 7, 5, true, 3, "0.7.0", ClusterVersion.LOWEST, null));
    }
}
