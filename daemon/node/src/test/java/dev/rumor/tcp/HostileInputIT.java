package dev.rumor.tcp;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.client.Address;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.host.DropReason;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.tcp.channel.PendingConnections;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// Invalid and malicious input at the port of a node. After each test, the node still serves a client and a
/// peer, and its log contains no stack trace.
@Tag("node")
class HostileInputIT {

    /// The default of the setting.
    private static final int MAX_CLIENTS = 1_024;

    private static final byte[] PEER = "RUMP".getBytes(US_ASCII);
    private static final byte[] CLIENT = "RUMC".getBytes(US_ASCII);
    private static final byte[] STATUS = {0, 0, 0, 4, 8, 1, 42, 0};
    private static final int MIB = 1 << 20;
    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger("rumor.n1");

    private final List<Rumor> nodes = new ArrayList<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final long process = System.nanoTime();
    private Rumor node;
    private Rumor peer;

    @BeforeEach
    void start() throws IOException {
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        LOGGER.setLevel(Level.WARN);
        LOGGER.addAppender(log);
        node = start("n1", Map.of("max-payload", "8MiB"));
        peer = start("n2", Map.of("seeds", node.address().toString(), "max-payload", "1KiB"));
        await().until(() -> peer.status().connected() == 1);
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket each : sockets) {
            each.close();
        }
        nodes.forEach(Rumor::close);
        LOGGER.detachAppender(log);
        LOGGER.setLevel(null);
    }

    @Test
    void aPeerOfAnotherClusterIsRefusedWithAReason() throws Exception {
        Socket other = connect(PEER);
        send(other, hello("x", "elsewhere", Message.PROTOCOL));
        assertThat(receiveRefusal(other)).isEqualTo("'x' belongs to the cluster 'elsewhere', but 'n1' to 'default'");
        assertStillWorking();
    }

    @Test
    void aPeerWithAnotherProtocolVersionIsRefusedWithAReason() throws Exception {
        Socket other = connect(PEER);
        send(other, hello("x", "default", 9));
        assertThat(receiveRefusal(other)).isEqualTo("'x' uses protocol version 9, but 'n1' version 2");
        assertStillWorking();
    }

    @Test
    void aNewConnectionReplacesADeadOneOfTheSameMember() throws Exception {
        Socket oldConnection = connectPeer("x");
        Socket newConnection = connect(PEER);
        send(newConnection, hello("x", "default", Message.PROTOCOL));
        assertThat(receive(newConnection)).isInstanceOf(Hello.class);
        assertClosed(oldConnection);
        assertStillWorking();
    }

    @Test
    void theLogDoesNotReportThatANewConnectionReplacedAnOlderOne() throws Exception {
        LOGGER.setLevel(Level.INFO);
        Socket older = connectPeer("x");
        Socket newer = connectPeer("x");
        assertClosed(older);
        newer.close();
        await().untilAsserted(() -> assertThat(lines())
                .filteredOn(line -> line.contains(" x at "))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("connected to x at 127.0.0.1:" + older.getLocalPort()),
                        line -> assertThat(line)
                                .startsWith("disconnected from x at 127.0.0.1:" + newer.getLocalPort())));
    }

    @Test
    void aNodeThatIsItsOwnSeedWorksAlone() throws IOException {
        String self = ReservedPorts.address();
        Rumor alone = start("n3", Map.of("listen", self, "seeds", self));
        alone.ready().join();
        alone.broadcast("", new byte[0]).join();
        assertThat(alone.status().connected()).isZero();
        assertThat(alone.ended()).isNotDone();
    }

    @Test
    void connectionsWithAnUnknownProtocolAreClosedAndLoggedOnce() throws Exception {
        for (int k = 0; k < 200; k++) {
            assertClosed(connect(("garbage " + k).getBytes(US_ASCII)));
        }
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.UNKNOWN_PROTOCOL))
                .isEqualTo(200);
        assertThat(lines())
                .filteredOn(line -> line.contains("unknown protocol"))
                .hasSize(1);
        assertStillWorking();
    }

    @Test
    void remoteHostsCannotWriteControlCharactersIntoTheLog() throws Exception {
        String controlCharacters = "a\u001b]0;owned\u0007\nERROR forged line\u202e\u009b31m";
        for (Message sent : List.of(
                new Message.Refusal(Message.Refusal.Reason.UNEXPECTED_MESSAGE, controlCharacters, "x"),
                new Message.Refusal(Message.Refusal.Reason.WRONG_CLUSTER, controlCharacters, "x"),
                helloWithVersion(controlCharacters))) {
            Socket socket = connect(PEER);
            send(socket, sent);
            assertClosed(socket);
        }
        assertThat(lines())
                .anyMatch(line -> line.contains("forged line"))
                .noneMatch(line -> line.matches("(?s).*[\\p{Cc}\\p{Cf}].*"));
        assertStillWorking();
    }

    @Test
    void anHttpRequestIsAnsweredWithAnHttpError() throws Exception {
        Socket browser = connect("POST / HTTP/1.1\r\nContent-Length: 500000\r\n\r\n".getBytes(US_ASCII));
        browser.getOutputStream().write(new byte[500_000]);
        browser.shutdownOutput();
        assertThat(new String(browser.getInputStream().readAllBytes(), US_ASCII))
                .startsWith("HTTP/1.1 400")
                .contains("not for HTTP");
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.UNEXPECTED_HTTP))
                .isEqualTo(1);
        assertStillWorking();
    }

    @Test
    void anOversizedFrameOfAClientIsRefusedWithTheLimit() throws Exception {
        Socket client = connect(CLIENT, new byte[] {(byte) 0x80, 0, 0, 0});
        assertThat(reply(client)).contains("the length of a frame must be 1 to 9437184 bytes, not 2147483648");
        assertClosed(client);
        assertStillWorking();
    }

    @Test
    void anOversizedFrameOfAPeerClosesItsConnectionAndIsLogged() throws Exception {
        Socket connection = connectPeer("x");
        connection.getOutputStream().write(new byte[] {(byte) 0x80, 0, 0, 0});
        assertClosed(connection);
        assertThat(lines())
                .anyMatch(line -> line.contains("the length of a frame must be 1 to 9437184 bytes, not 2147483648"));
        assertStillWorking();
    }

    @Test
    void emptyFramesAreRefused() throws Exception {
        assertThat(reply(connect(CLIENT, new byte[MIB])))
                .contains("the length of a frame must be 1 to 9437184 bytes, not 0");
        Socket connection = connectPeer("x");
        writeUntilClosed(connection, new byte[MIB]);
        assertClosed(connection);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.INVALID_CLIENT_REQUEST))
                .isEqualTo(1);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.INVALID_PEER_MESSAGE))
                .isEqualTo(1);
        assertStillWorking();
    }

    @Test
    void connectionsWithoutAHandshakeAreLimitedTo256() throws Exception {
        for (int k = 0; k < 300; k++) {
            connect();
        }
        await().until(() -> AssembledNode.of(node).tcp().dropCount(DropReason.TOO_MANY_HANDSHAKES)
                == 300 - PendingConnections.MAX_PENDING);
        assertThat(lines())
                .filteredOn(line -> line.contains("too many connections without a handshake"))
                .hasSize(1);
        assertStillWorking();
    }

    @Test
    void aNewClientReplacesTheOldestIdleClient() throws Exception {
        for (int k = 0; k < MAX_CLIENTS + 10; k++) {
            connect(CLIENT);
        }
        await().until(() -> AssembledNode.of(node).tcp().dropCount(DropReason.IDLE_CLIENT) == 10);
        assertThat(reply(sockets.getFirst())).contains("it was idle");
        assertStillWorking();
    }

    @Test
    void anAdditionalClientIsRefusedWithTheLimit() throws Exception {
        for (int k = 0; k < MAX_CLIENTS; k++) {
            reply(connect(CLIENT, STATUS));
        }
        assertThat(reply(connect(CLIENT))).contains("too many clients are connected: the limit is 1024");
        sockets.removeLast().close();
        sockets.removeFirst().close();
        assertStillWorking();
    }

    @Test
    void theMemoryForIncompleteFramesIsLimited() throws Exception {
        long before = directBytes();
        byte[] half = new byte[9 * MIB / 2];
        int count = (int) (2 * ConnectionLimits.maxBufferedBytes() / half.length);
        for (int k = 0; k < count; k++) {
            writeUntilClosed(connect(CLIENT, new byte[] {0, (byte) 0x90, 0, 0}), half);
            assertThat(directBytes() - before).isLessThan(ConnectionLimits.maxBufferedBytes() + 64L * MIB);
        }
        await().until(() -> AssembledNode.of(node).tcp().dropCount(DropReason.MEMORY_LIMIT) > 0);
        assertStillWorking();
    }

    @Test
    void theMemoryForClientsThatNeverReadIsLimited() throws Exception {
        node.broadcast("", new byte[8 * MIB]).join();
        long before = directBytes();
        byte[] read = {0, 0, 0, 4, 8, 1, 26, 0};
        // The kernel buffers a part of each reply, so more clients are necessary than the limit suggests.
        int count = (int) (3 * ConnectionLimits.maxBufferedBytes() / (8 * MIB));
        for (int k = 0; k < count; k++) {
            connect(CLIENT, read, read, STATUS, STATUS);
            assertThat(directBytes() - before).isLessThan(ConnectionLimits.maxBufferedBytes() + 64L * MIB);
        }
        await().until(() -> AssembledNode.of(node).tcp().dropCount(DropReason.MEMORY_LIMIT) > 0);
        assertThat(directBytes() - before).isLessThan(ConnectionLimits.maxBufferedBytes() + 64L * MIB);
        assertStillWorking();
    }

    @Test
    void aPeerThatSendsPingsAndNeverReadsIsDisconnected() throws Exception {
        LOGGER.setLevel(Level.INFO);
        long before = directBytes();
        Socket connection = connectPeer("x");
        byte[] ping = PeerCodec.encode(new Message.Ping(1));
        byte[] pings = new byte[MIB / ping.length * ping.length];
        for (int k = 0; k < pings.length; k++) {
            pings[k] = ping[k % ping.length];
        }
        for (int k = 0; k < 100; k++) {
            writeUntilClosed(connection, pings);
        }
        // On a slow machine, the connection times out before it reaches the memory limit.
        await().until(() -> lines().stream().anyMatch(line -> line.startsWith("disconnected from x at ")));
        assertThat(directBytes() - before).isLessThan(ConnectionLimits.maxBufferedBytes() + 64L * MIB);
        assertStillWorking();
    }

    @Test
    void nodesWithDifferentPayloadLimitsExchangeRecords() throws Exception {
        byte[] large = new byte[MIB];
        node.broadcast("", large).join();
        peer.broadcast("", new byte[1 << 10]).join();
        await().until(() -> node.status().records() == 2 && peer.status().records() == 2);
        assertStillWorking();
    }

    // --- helpers

    /// Checks that the node still serves a client and its peer, and that the log contains no exception.
    private void assertStillWorking() {
        long records = peer.status().records();
        try (RumorClient client =
                RumorClient.connect(new Address("127.0.0.1", node.address().port()), TestTimeout.LIMIT)) {
            client.broadcast("", new byte[1]);
            assertThat(client.status().connected()).isPositive();
        }
        await().until(() -> peer.status().records() > records);
        assertThat(log.list).noneMatch(event -> event.getThrowableProxy() != null);
    }

    private List<String> lines() {
        return List.copyOf(log.list).stream()
                .map(ILoggingEvent::getFormattedMessage)
                .toList();
    }

    private static long directBytes() {
        return ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT)
                .metric()
                .usedDirectMemory();
    }

    private Rumor start(String name, Map<String, String> settings) throws IOException {
        Map<String, String> all =
                new HashMap<>(Map.of("name", name, "listen", ReservedPorts.address(), "ephemeral", "true"));
        all.putAll(settings);
        Rumor started = Rumor.start(Config.of(all));
        nodes.add(started);
        return started;
    }

    private Socket connect(byte[]... sent) throws IOException {
        Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.address().port());
        socket.setSoTimeout((int) TestTimeout.LIMIT.toMillis());
        sockets.add(socket);
        for (byte[] each : sent) {
            socket.getOutputStream().write(each);
        }
        return socket;
    }

    /// Connects as a peer and completes the handshake.
    private Socket connectPeer(String name) throws Exception {
        Socket connection = connect(PEER);
        send(connection, hello(name, "default", Message.PROTOCOL));
        assertThat(receive(connection)).isInstanceOf(Hello.class);
        return connection;
    }

    /// All connections of a test belong to the same process.
    private Hello hello(String name, String cluster, int protocol) {
        return new Hello(
                cluster, protocol, new Origin(name, 1), process, 1, false, 0, "0.7.0", ClusterVersion.LOWEST, null);
    }

    private static Hello helloWithVersion(String software) {
        return new Hello(
                "default", Message.PROTOCOL, new Origin("x", 1), 1, 1, false, 0, software, ClusterVersion.LOWEST, null);
    }

    private static void send(Socket socket, Message message) throws IOException {
        socket.getOutputStream().write(PeerCodec.encode(message));
    }

    private static Message receive(Socket socket) throws IOException, MalformedException {
        return PeerCodec.decode(ByteBuffer.wrap(frame(socket)));
    }

    private static String receiveRefusal(Socket socket) throws IOException, MalformedException {
        return ((Message.Refusal) receive(socket)).text();
    }

    private static String reply(Socket client) throws IOException {
        return new String(frame(client), US_ASCII);
    }

    private static byte[] frame(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return in.readNBytes(in.readInt());
    }

    /// The node can close the connection at any time.
    private static void writeUntilClosed(Socket socket, byte[] bytes) throws IOException {
        try {
            OutputStream out = socket.getOutputStream();
            out.write(bytes);
        } catch (SocketException closed) {
            assertThat(closed).hasMessageMatching("(?i).*(broken pipe|reset|closed).*");
        }
    }

    private static void assertClosed(Socket socket) throws IOException {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException reset) {
            assertThat(reset).hasMessageContaining("reset");
        }
    }
}
