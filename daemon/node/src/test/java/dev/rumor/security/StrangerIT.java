package dev.rumor.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Encoding;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.security.Token;
import dev.rumor.host.DropReason;
import dev.rumor.host.QueueLevel;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.GetRequest;
import dev.rumor.proto.client.v2.KeyChange;
import dev.rumor.proto.client.v2.LeaveRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.WriteRequest;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.clients.Request;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.peers.FrameGenerator;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Attacks on a secured cluster. Each attack is refused, logged and counted, and the cluster continues to work.
@Tag("node")
class StrangerIT extends SecuredNodes {

    private static final byte[] PEER = Encoding.utf8(Framing.PEER_PREFACE);
    private static final byte[] CLIENT = Encoding.utf8(Framing.CLIENT_PREFACE);

    private static final String HIDDEN = "a hidden value";

    private int expectedRecords = 2;
    private Token admin;
    private Rumor node;
    private NodeSecurity stranger;

    @BeforeEach
    void startCluster() throws IOException {
        admin = addToken("ops", "admin");
        node = startWithSecret("n1", "secret");
        startWithSecret("n2", "secret");
        stranger = credentials("n2", new NodeSecurity.Secret(write("other", ClusterSecrets.generate())));
        awaitCluster();
        node.broadcast("before", DATA).join();
    }

    @AfterEach
    void theClusterIsUnaffected() throws IOException {
        assertThat(connect(node, admin)
                        .broadcast("after", DATA, Wait.all(TIMEOUT))
                        .reached())
                .isTrue();
        for (Rumor each : nodes.all()) {
            assertThat(each.members()).hasSameSizeAs(nodes.all());
            assertThat(each.status().records()).isEqualTo(expectedRecords);
        }
    }

    /// The frames include a hello in the name of a member, a refusal, and forged receipts, commits, member entries,
    /// removals and runs.
    @Test
    @DisplayName("Threat model: a host without credentials cannot join (with a secret)")
    void forgedMessagesOfAPeerAreRefused() throws IOException {
        ByteArrayOutputStream frames = new ByteArrayOutputStream();
        frames.writeBytes(hello("default", "n2"));
        SampleMessages.ALL.forEach(each -> frames.writeBytes(PeerCodec.encode(each)));
        frames.writeBytes(hello("\033[2J", "n2"));
        attack(Handshake.PEER, PEER, frames.toByteArray());
        assertThat(log()).doesNotContain("\033");
    }

    @Test
    void adminRequestsAreRefused() throws IOException {
        attack(Handshake.CLIENT, CLIENT, adminRequests());
    }

    @Test
    @DisplayName("Threat model: a host without credentials cannot read, or write (over TCP)")
    void readsAndWritesAreRefused() throws IOException {
        node.set("key", Encoding.utf8(HIDDEN)).join();
        ByteString data = ByteString.copyFrom(DATA);
        byte[] get =
                frames(ClientRequest.newBuilder().setGet(GetRequest.newBuilder().setKey("key")));
        byte[] others = frames(
                ClientRequest.newBuilder().setRead(ReadRequest.newBuilder()),
                ClientRequest.newBuilder()
                        .setBroadcast(BroadcastRequest.newBuilder()
                                .addRecords(NewRecord.newBuilder().setPayload(data))),
                ClientRequest.newBuilder()
                        .setWrite(WriteRequest.newBuilder()
                                .addChanges(KeyChange.newBuilder().setKey("key").setValue(data))));

        String answers = attack(Handshake.CLIENT, CLIENT, ByteBufUtil.getBytes(Unpooled.wrappedBuffer(get, others)));

        assertThat(answers).doesNotContain(HIDDEN, "before");
        assertThat(node.get("key").orElseThrow().value()).isEqualTo(Encoding.utf8(HIDDEN));
        expectedRecords++;

        // With credentials, the answer contains the value.
        Socket socket = signIn(admin);
        send(socket, CLIENT, get);
        DataInputStream replies = new DataInputStream(socket.getInputStream());
        assertThat(new String(replies.readNBytes(replies.readInt()), ISO_8859_1))
                .contains(HIDDEN);
    }

    private static byte[] adminRequests() {
        return frames(
                ClientRequest.newBuilder()
                        .setEvict(EvictRequest.newBuilder().setName("n2").setForce(true)),
                ClientRequest.newBuilder().setLeave(LeaveRequest.newBuilder()));
    }

    private static byte[] frames(ClientRequest.Builder... requests) {
        ByteBuf frames = Unpooled.buffer();
        for (ClientRequest.Builder each : requests) {
            byte[] request = each.build().toByteArray();
            frames.writeInt(request.length).writeBytes(request);
        }
        return ByteBufUtil.getBytes(frames);
    }

    /// Sends the frames without TLS, without a handshake, without proofs, and with the proofs of unknown keys.
    /// Returns all that the node has sent in reply.
    private String attack(byte role, byte[] preface, byte[] frames) throws IOException {
        ByteArrayOutputStream answers = new ByteArrayOutputStream();
        for (Socket socket : List.of(openTcp(node), openTls(node, stranger.tcpContext(false)))) {
            send(socket, preface, frames);
            awaitClose(socket, answers);
        }
        for (int count : new int[] {0, 1, 2}) {
            SSLSocket socket = openTls(node, stranger.tcpContext(false));
            List<Handshake.Proof> proofs = stranger.prove(greet(socket, role)).subList(0, count);
            send(socket, Handshake.frame(new byte[0], proofs), preface, frames);
            awaitClose(socket, answers);
        }
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.AUTHENTICATION_FAILED))
                .isEqualTo(5);
        assertThat(log()).contains("refused 127.0.0.1:");
        return answers.toString(ISO_8859_1);
    }

    /// Returns the statement that the node expects to be signed.
    private static byte[] greet(SSLSocket socket, byte role) throws IOException {
        byte[] greeting = Handshake.greeting(role);
        send(socket, Handshake.frame(greeting, List.of()));
        byte[] challenge = Arrays.copyOf(receive(socket), Encoding.KEY_BYTES);
        return Handshake.statement(
                role,
                greeting,
                challenge,
                Certificates.remote(socket.getSession()),
                Certificates.local(socket.getSession()));
    }

    @Test
    @DisplayName("Threat model: an attacker on the network cannot change records, topics, keys or names (by"
            + " relaying a handshake)")
    void proofsCannotBeRelayedOrReflected() throws IOException {
        // The admin has connected to the attacker, which forwards the random values but has its own certificate.
        SSLSocket relayed = openTls(node, stranger.tcpContext(false));
        byte[] greeting = Handshake.greeting(Handshake.CLIENT);
        send(relayed, Handshake.frame(greeting, List.of()));
        byte[] challenge = Arrays.copyOf(receive(relayed), Encoding.KEY_BYTES);
        List<X509Certificate> own = Certificates.local(relayed.getSession());
        byte[] statement = Handshake.statement(Handshake.CLIENT, greeting, challenge, own, own);
        send(relayed, Handshake.frame(new byte[0], List.of(admin.key().prove(statement))), CLIENT, adminRequests());
        awaitClose(relayed);

        SSLSocket reflected = openTls(node, stranger.tcpContext(false));
        send(reflected, Handshake.frame(Handshake.greeting(Handshake.PEER), List.of()));
        send(reflected, Handshake.frame(new byte[0], Handshake.proofs(receive(reflected), Encoding.KEY_BYTES)));
        awaitClose(reflected);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.AUTHENTICATION_FAILED))
                .isEqualTo(2);
        assertThat(log()).contains("its signature is not valid for this connection");
    }

    @Test
    @DisplayName("Threat model: a client cannot join (with a token)")
    void aMemberIsNotAClientAndAClientIsNotAMember() throws IOException {
        NodeSecurity member = security(nodes.all().getLast());
        Socket asClient = authenticate(openTls(node, member.tcpContext(false)), member);
        send(asClient, CLIENT, adminRequests());
        awaitClose(asClient);

        Socket asPeer = signIn(admin);
        send(asPeer, PEER, hello("default", "n3"));
        awaitClose(asPeer);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.AUTHENTICATION_FAILED))
                .isEqualTo(2);
        assertThat(log()).contains("its credentials are for a node");
    }

    private Socket signIn(Token token) throws IOException {
        SSLSocket socket = openTls(node, stranger.tcpContext(false));
        send(socket, Handshake.frame(new byte[0], List.of(token.key().prove(greet(socket, Handshake.CLIENT)))));
        assertThat(receive(socket)).isEmpty();
        return socket;
    }

    @Test
    void generatedRequestsOfAClientWithoutRightsChangeNothing() throws IOException {
        Token token = addToken("nobody", "");
        reload(node);
        Socket socket = signIn(token);
        send(socket, CLIENT);
        DataInputStream replies = new DataInputStream(socket.getInputStream());
        FrameGenerator generator = FrameGenerator.forClients(1);
        for (int k = 0; k < 2_000; k++) {
            byte[] frame = generator.next();
            boolean hasReply;
            try {
                Request decoded = ClientCodec.decodeRequest(ByteBuffer.wrap(frame));
                hasReply = !(decoded instanceof Request.Gate
                        || decoded instanceof Request.Watcher
                        || decoded instanceof Request.Scope
                        || decoded instanceof Request.Signal);
            } catch (MalformedException wouldCloseTheConnection) {
                continue;
            }
            if (frame.length > 0) {
                send(
                        socket,
                        ByteBuffer.allocate(Integer.BYTES).putInt(frame.length).array(),
                        frame);
                if (hasReply) {
                    replies.skipNBytes(replies.readInt());
                }
            }
        }
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.PERMISSION_DENIED))
                .isGreaterThan(50);
    }

    @Test
    @DisplayName("Threat model: a host without credentials cannot use the connections that are reserved for"
            + " members and clients")
    void stalledHandshakesAreLimitedAndDoNotBlockMembersOrClients() throws IOException {
        for (int k = 0; k < 1_100; k++) {
            send(openTcp(node), new byte[] {22, 3, 3, 1});
        }
        SSLSocket stalled = openTls(node, stranger.tcpContext(false));
        greet(stalled, Handshake.PEER);
        greet(openTls(node, stranger.tcpContext(false)), Handshake.CLIENT);
        assertThat(AssembledNode.of(node).tcp().queues().join())
                .extracting(QueueLevel::name, QueueLevel::size)
                .contains(tuple("peers", 1L), tuple("clients", 0L));
        connect(node, admin).status();
        startWithSecret("n3", "secret");
        awaitCluster();
        awaitClose(stalled);
        assertThat(AssembledNode.of(node).tcp().dropCount(DropReason.TOO_MANY_HANDSHAKES)
                        + AssembledNode.of(node).tcp().dropCount(DropReason.HANDSHAKE_TIMEOUT))
                .isGreaterThanOrEqualTo(1_100);
        assertThat(log()).contains("no handshake within 5 s");
    }
}
