package dev.rumor.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.host.DropReason;
import dev.rumor.host.LinkedHostContract;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.ScriptedNode;
import dev.rumor.node.TestHost;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.tcp.peers.SeedVisitors;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.PeerCodec;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TcpHostTest extends LinkedHostContract {

    private static final byte[] PEER = "RUMP".getBytes(StandardCharsets.US_ASCII);

    private static final Message HELLO = new Message.Hello(
            "default", Message.PROTOCOL, new Origin("peer", 1), 1, 1, true, 0, "0.7.0", ClusterVersion.LOWEST, null);

    /// Exceeds the limit for the frames of a handshake, as the member list of a few dozen members does.
    private static final Message LARGE = new Message.Entries(
            IntStream.range(0, 1_000)
                    .<Entry>mapToObj(k -> new Absence(new Origin("n" + k, 1), 1))
                    .toList(),
            true);

    private final List<TcpHost> hosts = new ArrayList<>();

    private record StartedHost(TcpHost tcp) implements Host {
        @Override
        public void stop() {
            tcp.close().join();
        }
    }

    @Override
    protected Host start(ProtocolNode node) throws IOException {
        return new StartedHost(host(node, List.of()));
    }

    @Override
    protected Host start(ProtocolNode node, Host target) throws IOException {
        return new StartedHost(host(node, List.of(addressOf(((StartedHost) target).tcp))));
    }

    @AfterEach
    void closeAll() {
        hosts.forEach(each -> each.close().exceptionally(stopped -> null).join());
    }

    @Test
    void theErrorNamesAPortThatIsInUse() throws IOException {
        TcpHost first = host(passiveNode(), List.of());
        assertThatThrownBy(() -> host(passiveNode(), List.of(), addressOf(first)))
                .isInstanceOf(IOException.class)
                .hasMessage("cannot listen on " + addressOf(first) + ": the port is in use");
    }

    @Test
    void anHttpRequestIsAnsweredWithAnExplanation() throws IOException {
        try (Socket socket = connect(host(passiveNode(), List.of()))) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answer).startsWith("HTTP/1.1 400").contains("not for HTTP");
        }
    }

    @Test
    void aConnectionWithAnUnknownProtocolIsClosed() throws IOException {
        ScriptedNode node = passiveNode();
        try (Socket socket = connect(host(node, List.of()))) {
            socket.getOutputStream().write("\0\0\0\7hi".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes()).isEmpty();
        }
        assertThat(node.events(Event.Connected.class)).isEmpty();
    }

    @Test
    void aPeerCanSendOnlySmallFramesBeforeItIsAccepted() throws IOException {
        ScriptedNode node = passiveNode();
        try (Socket socket = connect(host(node, List.of()))) {
            socket.getOutputStream().write(PEER);
            socket.getOutputStream().write(new byte[] {0, 0, 0x10, 1});
            assertThat(socket.getInputStream().readAllBytes()).isEmpty();
        }
        await().until(() -> node.events(Event.Disconnected.class).size() == 1);
        assertThat(node.events(Event.Received.class)).isEmpty();
    }

    /// Two nodes have dialled each other, and only this one knows it yet.
    @Test
    void largeFramesBehindARefusedHelloAreNoError() throws IOException {
        ScriptedNode node = ScriptedNode.of(event -> event instanceof Event.Received received
                ? List.of(new Effect.Close(received.link(), "peer", "another connection exists"))
                : List.of());
        try (ServerSocket seed = listen()) {
            TcpHost host = host(node, List.of(addressOf(seed)));
            try (Socket socket = seed.accept()) {
                write(socket, HELLO, LARGE);
                await().until(() -> !node.events(Event.Disconnected.class).isEmpty());
            }
            assertThat(host.dropCount(DropReason.INVALID_PEER_MESSAGE)).isZero();
        }
    }

    /// The node first asks whether a former process of the peer still runs.
    @Test
    void framesBehindAHelloWaitUntilTheNodeAcceptsIt() throws IOException {
        ScriptedNode node = new ScriptedNode((event, now) -> switch (event) {
            case Event.Received(long _, Message.Hello _) -> List.of(new Effect.SetAlarm(now + 1_000_000));
            case Event.AlarmExpired _ -> List.of(new Effect.Accept(1, "peer"));
            default -> List.of();
        });
        try (ServerSocket seed = listen()) {
            TcpHost host = host(node, List.of(addressOf(seed)));
            try (Socket socket = seed.accept()) {
                write(socket, HELLO, LARGE);
                await().until(() -> node.events(Event.Received.class).size() == 2
                        || !node.events(Event.Disconnected.class).isEmpty());
                assertThat(host.dropCount(DropReason.INVALID_PEER_MESSAGE)).isZero();
                assertThat(node.events(Event.Received.class))
                        .extracting(Event.Received::message)
                        .containsExactly(HELLO, LARGE);
            }
        }
    }

    @Test
    void aSeedWithTooManyVisitorsStillAcceptsItsNeighbours() throws IOException {
        ScriptedNode node = ScriptedNode.of(event -> event instanceof Event.Received(long link, Message _)
                ? List.of(new Effect.Accept(link, "n" + link), new Effect.Send(List.of(link), HELLO))
                : List.of());
        TcpHost host = host(node, List.of());
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int k = 0; k <= SeedVisitors.LIMIT; k++) {
                greet(host, PeerCodec.encode(HELLO), sockets);
            }
            assertThat(host.dropCount(DropReason.TOO_MANY_PEERS)).isEqualTo(1);
            greet(host, new HandshakeFields(new Origin("test", 1), null).encode(HELLO), sockets);
            assertThat(host.dropCount(DropReason.TOO_MANY_PEERS)).isEqualTo(1);
        } finally {
            for (Socket each : sockets) {
                each.close();
            }
        }
    }

    /// Opens a further connection, and waits for the answer to the frame.
    private static void greet(TcpHost host, byte[] frame, List<Socket> sockets) throws IOException {
        Socket socket = connect(host);
        sockets.add(socket);
        socket.setTcpNoDelay(true);
        socket.getOutputStream().write(PEER);
        socket.getOutputStream().write(frame);
        assertThat(socket.getInputStream().read()).isNotNegative();
    }

    @Test
    void anInvalidMessageClosesOnlyItsOwnConnection() throws IOException {
        ScriptedNode node = ScriptedNode.of(TcpHostTest::acceptAll);
        TcpHost host = host(node, List.of());
        try (Socket good = connect(host);
                Socket bad = connect(host)) {
            good.getOutputStream().write(PEER);
            bad.getOutputStream().write(PEER);
            bad.getOutputStream().write(new byte[] {0, 0, 0, 2, 'n', 'o'});
            assertThat(bad.getInputStream().readAllBytes()).isEmpty();
            write(good, new Message.Ping(1));
            await().until(() -> node.events(Event.Received.class).size() == 1);
        }
    }

    @Test
    void theNodeIsNotifiedWhenAPeerStopsAndResumesReading() throws IOException {
        Message large = new Message.Refusal(Message.Refusal.Reason.DUPLICATE, "x".repeat(1_000), "");
        ScriptedNode node = ScriptedNode.of(event -> switch (event) {
            case Event.Connected connected -> acceptAll(event);
            case Event.Received heard -> Collections.nCopies(40_000, new Effect.Send(List.of(heard.link()), large));
            default -> List.of();
        });
        try (Socket socket = connect(host(node, List.of()))) {
            socket.getOutputStream().write(PEER);
            write(socket, new Message.Ping(1));
            await().until(() -> !node.events(Event.SendBufferFull.class).isEmpty());
            assertThat(node.events(Event.SendBufferDrained.class)).isEmpty();
            Thread reader = Thread.ofVirtual().start(() -> readAll(socket));
            await().until(() -> !node.events(Event.SendBufferDrained.class).isEmpty());
            socket.shutdownOutput();
            reader.interrupt();
        }
    }

    /// If data arrives at a closed socket, the kernel resets the connection and discards the unsent bytes.
    @Test
    void aPeerThatStillWritesGetsTheLastMessageOfAStoppingNode() throws IOException {
        ScriptedNode node = ScriptedNode.of(event ->
                event instanceof Event.StopRequested ? List.of(new Effect.Send(List.of(1L), LARGE)) : acceptAll(event));
        TcpHost host = host(node, List.of());
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(1_024);
            socket.connect(new InetSocketAddress(
                    addressOf(host).host(), addressOf(host).port()));
            socket.getOutputStream().write(PEER);
            await().until(() -> !node.events(Event.Connected.class).isEmpty());

            host.close();
            DataInputStream input = new DataInputStream(socket.getInputStream());
            int size = PeerCodec.encode(LARGE).length - Integer.BYTES;
            for (int next = input.readInt(); next != size; next = input.readInt()) {
                input.skipNBytes(next); // a message of the replica
            }
            write(socket, new Message.Ping(1));

            assertThat(input.readAllBytes()).hasSize(size);
        }
    }

    @Test
    void aNodeThatStopsByItselfStatesTheReason() throws IOException {
        TcpHost host =
                host(ScriptedNode.of(event -> List.of(new Effect.Stop("another node has this name"))), List.of());
        assertThatThrownBy(() -> host.ended().join()).hasRootCauseMessage("another node has this name");
    }

    @Test
    void anErrorInTheNodeStopsItsHostButNotTheEventLoop() throws IOException {
        TcpHost host = host(
                ScriptedNode.of(event -> {
                    throw new IllegalStateException("an invariant is broken");
                }),
                List.of());
        assertThatThrownBy(() -> host.ended().join()).hasMessageContaining("an invariant is broken");
    }

    private static List<Effect> acceptAll(Event event) {
        return event instanceof Event.Connected connected
                ? List.of(new Effect.Accept(connected.link(), "peer"))
                : List.of();
    }

    private static ScriptedNode passiveNode() {
        return ScriptedNode.of(event -> List.of());
    }

    private TcpHost host(ProtocolNode node, List<Address> seeds) throws IOException {
        return host(node, seeds, new Address("127.0.0.1", 0));
    }

    private TcpHost host(ProtocolNode node, List<Address> seeds, Address listen) throws IOException {
        var options = new TcpHost.Options(
                "test",
                "default",
                listen,
                null,
                seeds,
                1_024,
                Optional.empty(),
                NodeObserver.NONE,
                (post, loop) -> new MemoryStore(post),
                bound -> node);
        TcpHost host = TestHost.start(1 << 20, options).tcp();
        hosts.add(host);
        return host;
    }

    private static Address addressOf(TcpHost host) {
        return new Address("127.0.0.1", host.address().getPort());
    }

    private static Socket connect(TcpHost host) throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), host.address().getPort());
    }

    private static ServerSocket listen() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    private static Address addressOf(ServerSocket socket) {
        return new Address("127.0.0.1", socket.getLocalPort());
    }

    /// The messages arrive together.
    private static void write(Socket socket, Message... messages) throws IOException {
        OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
        for (Message message : messages) {
            out.write(PeerCodec.encode(message));
        }
        out.flush();
    }

    private static void readAll(Socket socket) {
        try (InputStream in = socket.getInputStream()) {
            in.skip(Long.MAX_VALUE);
        } catch (IOException closed) {
            return;
        }
    }
}
