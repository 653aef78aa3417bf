package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.PeerCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In each test, n1 keeps connecting to the address of the stopped member n2.
class ReusedAddressTest {

    private static final String ANY_PORT = "127.0.0.1:0";

    private final TestNodes nodes = new TestNodes();
    private final AtomicInteger refusals = new AtomicInteger();

    @TempDir
    private Path directory;

    private Rumor first;
    private Rumor stopped;

    @BeforeEach
    void stopAMember() throws IOException {
        first = start("a/n1", ANY_PORT, "");
        stopped = start("a/n2", ANY_PORT, TestNodes.address(first));
        awaitCluster(first, stopped);
        stopped.close();
    }

    @AfterEach
    void closeAll() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"b1,b2", "n1,n2", "n2,n1"})
    void twoClustersStayApartWhateverTheNamesOfTheirMembers(String seedName, String name) throws IOException {
        Rumor seed = start("b/" + seedName, ANY_PORT, "");
        Rumor stranger = start("b/" + name, TestNodes.address(stopped), TestNodes.address(seed));
        await().until(() -> refusals.get() > 0);
        awaitCluster(seed, stranger);
        assertThat(stranger.members()).hasSize(2);
        assertThat(first.members()).hasSize(2);
        assertThat(first.status().connected()).isZero();
    }

    @Test
    void aSingleNodeWithAnotherNameStaysAlone() throws IOException {
        Rumor stranger = start("b/b1", TestNodes.address(stopped), "");
        await().until(() -> refusals.get() > 0);
        assertThat(stranger.members()).hasSizeLessThan(2);
    }

    @Test
    void aMemberThatHasLostItsDirectoryReturnsWithoutSeeds() throws IOException {
        awaitCluster(first, start("empty/n2", TestNodes.address(stopped), ""));
    }

    @Test
    void aMemberThatHasLostItsDirectoryReturnsAlthoughItsSeedDoesNotAnswer() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            awaitCluster(first, start("empty/n2", TestNodes.address(stopped), "127.0.0.1:" + silent.getLocalPort()));
        }
    }

    @Test
    void membersThatHaveSwappedTheirAddressesReconnectWithoutSeeds() throws IOException {
        Rumor second = start("a/n2", TestNodes.address(stopped), "");
        Rumor third = start("a/n3", ANY_PORT, TestNodes.address(first));
        awaitCluster(first, second, third);
        nodes.close();
        awaitCluster(
                start("a/n1", TestNodes.address(second), ""),
                start("a/n2", TestNodes.address(third), ""),
                start("a/n3", TestNodes.address(first), ""));
    }

    @Test
    void aStrangerThatIgnoresTheExpectedMemberGetsNoDataAndCannotStopTheNode() throws IOException, MalformedException {
        Message nameInUse = new Message.Refusal(Message.Refusal.Reason.NAME_IN_USE, "the name is in use", "b1");
        Message hello = new Message.Hello(
                "default", Message.PROTOCOL, new Origin("b1", 1), 1, 1, true, 1, "0.7.0", ClusterVersion.LOWEST, null);
        try (ServerSocket server = new ServerSocket(stopped.address().port(), 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout((int) TestTimeout.LIMIT.toMillis());
            for (Message answer : List.of(nameInUse, hello)) {
                try (Socket socket = server.accept()) {
                    DataInputStream input = new DataInputStream(socket.getInputStream());
                    input.skipNBytes(Framing.PREFACE_BYTES);
                    Origin expected = HandshakeFields.decode(ByteBuffer.wrap(input.readNBytes(input.readInt())))
                            .expected();
                    assertThat(expected.name()).isEqualTo("n2");
                    socket.getOutputStream().write(PeerCodec.encode(answer));
                    assertThat(input.read()).isEqualTo(-1);
                }
            }
        }
    }

    /// @param data the data directory, which ends with the name of the node
    private Rumor start(String data, String listen, String seeds) throws IOException {
        Path path = directory.resolve(data);
        Map<String, String> settings =
                Map.of("ephemeral", "false", "data-dir", path.toString(), "listen", listen, "seeds", seeds);
        return nodes.start(path.getFileName().toString(), settings, new NodeObserver() {
            @Override
            public void observe(Event event, List<Effect> effects) {}

            @Override
            public void messageSent(Message message, int bytes, int receivers) {
                if (message instanceof Message.Refusal refusal
                        && refusal.reason() == Message.Refusal.Reason.WRONG_CLUSTER) {
                    refusals.incrementAndGet();
                }
            }
        });
    }

    private static void awaitCluster(Rumor... members) {
        for (Rumor each : members) {
            await().until(() -> TestNodes.seesCompleteCluster(each, members.length)
                    && each.members().size() == members.length);
        }
    }
}
