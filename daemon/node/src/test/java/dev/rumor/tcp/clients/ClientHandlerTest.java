package dev.rumor.tcp.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Handling;
import dev.rumor.client.Member;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.wire.Release;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.ScriptedNode;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestHost;
import dev.rumor.node.TestTimeout;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.tcp.TcpHost;
import dev.rumor.wire.clients.Request;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientHandlerTest {

    private Rumor node;
    private RumorClient client;

    @BeforeEach
    void start() throws IOException {
        node = Rumor.start(Config.of(
                Map.of("name", "n1", "listen", ReservedPorts.address(), "max-payload", "64KiB", "ephemeral", "true")));
        node.ready().join();
        client = connect();
    }

    @AfterEach
    void stop() {
        client.close();
        node.close();
    }

    @Test
    void aClientThatIsTooOldGetsOneMessageAndWritesNothing() throws IOException {
        ClientRequest.Builder hello = ClientRequest.newBuilder().setId(1);
        hello.getVersionsBuilder().setClient("0.6");
        ClientRequest.Builder write = ClientRequest.newBuilder().setId(2);
        write.getBroadcastBuilder().addRecordsBuilder().setTopic("news");
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), node.address().port())) {
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeBytes("RUMC");
            for (ClientRequest each : List.of(hello.build(), write.build())) {
                out.writeInt(each.getSerializedSize());
                each.writeTo(out);
            }
            out.flush();

            DataInputStream in = new DataInputStream(socket.getInputStream());
            ClientReply reply = ClientReply.parseFrom(in.readNBytes(in.readInt()));
            assertThat(reply.getId()).isZero();
            assertThat(reply.getFailure().getError()).isEqualTo("needs_upgrade");
            assertThat(reply.getFailure().getText())
                    .contains("0.6", Release.OLDEST_CLIENT + " or newer")
                    .endsWith("upgrade the client");
            assertThat(in.read()).isEqualTo(-1);
        }
        assertThat(client.status().records()).isZero();
    }

    @Test
    void broadcastsAreNumberedInTheirOrder() {
        List<CompletableFuture<Acknowledgement>> sent = IntStream.range(0, 300)
                .mapToObj(k -> client.broadcastAsync("t", List.of(bytes("a" + k), bytes("b" + k))))
                .toList();
        assertThat(sent.stream().map(each -> each.join().first().number()))
                .isSorted()
                .doesNotHaveDuplicates();
        try (Stream<ReceivedRecord> read = client.read(null, 0)) {
            assertThat(read.map(each -> each.text().orElseThrow()))
                    .startsWith("a0", "b0", "a1")
                    .hasSize(600);
        }
    }

    @Test
    void writesWaitInTheirSocketsWhileTheNodeIsBusy() throws Exception {
        AtomicLong received = new AtomicLong();
        NodeObserver counter = new NodeObserver() {
            @Override
            public void observe(Event event, List<Effect> effects) {}

            @Override
            public void requestReceived(Request request, int bytes) {
                received.addAndGet(bytes);
            }
        };
        CompletableFuture<Void> released = new CompletableFuture<>();
        Config config = Config.of(Map.of("name", "n2", "listen", ReservedPorts.address(), "ephemeral", "true"));
        try (Rumor busy = Rumor.start(config, counter);
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            busy.ready().join();
            AssembledNode.of(busy).tcp().loop().execute(released::join);
            List<Future<RecordId>> ids = IntStream.range(0, 24)
                    .mapToObj(k -> writers.submit(() -> {
                        try (RumorClient writer = RumorClient.connect(busy.address(), TestTimeout.LIMIT)) {
                            return writer.broadcast("", new byte[1 << 20]);
                        }
                    }))
                    .toList();
            try {
                await().until(() -> received.get() > 4 << 20);
                await().during(Duration.ofMillis(200)).until(() -> received.get() < 6 << 20);
            } finally {
                released.complete(null);
            }
            for (Future<RecordId> id : ids) {
                assertThat(id.get().origin()).startsWith("n2~");
            }
        }
    }

    @Test
    void aBroadcastWaitsForTheRequestedNumberOfMembers() {
        await().until(() -> client.members().getFirst().state().equals("active"));
        assertThat(client.broadcast("", bytes("a"), Wait.all(TestTimeout.LIMIT)).reached())
                .isTrue();
        assertThat(client.broadcast("", bytes("b"), Wait.members(1, TestTimeout.LIMIT))
                        .reached())
                .isTrue();
        assertThatThrownBy(() -> client.broadcast("", bytes("c"), Wait.members(2, TestTimeout.LIMIT)))
                .hasMessage("cannot wait for 2 members: only 1 is active");
        assertThat(read(null, 0)).as("the refused record was not stored").containsExactly("a", "b");
    }

    @Test
    void aWaitDoesNotDelayTheOtherRequestsOfItsClient() throws Exception {
        CompletableFuture<Void> started = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                RunningConsumer _ = client.consume(
                        ConsumerOptions.of("slow", "slow").temporary(),
                        record -> {
                            started.complete(null);
                            released.join();
                        },
                        () -> {})) {
            Future<Handling> slow =
                    threads.submit(() -> client.broadcastHandled("slow", bytes("a"), Duration.ofHours(1)));
            try {
                started.get();
                assertThat(client.broadcast("fast", bytes("b"), Wait.all(TestTimeout.LIMIT))
                                .reached())
                        .isTrue();
                assertThat(slow).isNotDone();
            } finally {
                released.complete(null);
            }
            assertThat(slow.get().orThrow().handledHosts()).isOne();
        }
    }

    @Test
    void aClientCanRequestTheReceiptsOfARecord() {
        RecordId id = client.broadcast("", bytes("a"));
        assertThat(client.receipts(id)).isEqualTo(new Contents.OfReceipts(1, 1, List.of()).result());
        RecordId unknown = new RecordId("n9~000001", 2);
        assertThatThrownBy(() -> client.receipts(unknown))
                .hasMessage("this node does not know which members have stored " + unknown);
    }

    @Test
    void aBroadcastStopsWaitingWhenItsClientDisconnects() throws IOException {
        StartingNode node = new StartingNode();
        node.becomeReady();
        TcpHost host = host(node);
        try {
            try (RumorClient waiting = connect(host)) {
                waiting.broadcastAsync("", List.of(bytes("a")), Wait.all(TestTimeout.LIMIT));
                await().until(() -> queueSize(host, "pending_receipts") == 1);
            }
            await().until(() -> queueSize(host, "pending_receipts") == 0);
        } finally {
            host.close().join();
        }
    }

    @Test
    void aBroadcastToAStartingNodeWaitsUntilTheNodeIsReady() throws Exception {
        StartingNode node = new StartingNode();
        TcpHost host = host(node);
        try (RumorClient client = connect(host)) {
            CompletableFuture<Acknowledgement> alone = client.broadcastAsync("", List.of(bytes("a")));
            CompletableFuture<Acknowledgement> waiting =
                    client.broadcastAsync("", List.of(bytes("b")), Wait.members(1, Duration.ofMillis(1)));
            await().until(() -> queueSize(host, "pending_receipts") == 1);
            node.becomeReady();
            assertThat(alone.join().first().number()).isEqualTo(1);
            assertThat(waiting.join().first().number()).isEqualTo(2);
        } finally {
            host.close().join();
        }
    }

    @Test
    void aQueuedBroadcastIsDiscardedWhenItsClientDisconnects() throws Exception {
        StartingNode node = new StartingNode();
        TcpHost host = host(node);
        try (RumorClient remaining = connect(host)) {
            try (RumorClient disconnecting = connect(host)) {
                disconnecting.broadcastAsync("", List.of(bytes("a")));
                disconnecting.broadcastAsync("", List.of(bytes("b")), Wait.members(1, TestTimeout.LIMIT));
                await().until(() -> queueSize(host, "pending_receipts") == 1);
            }
            await().until(() -> queueSize(host, "pending_receipts") == 0);
            CompletableFuture<Acknowledgement> first = remaining.broadcastAsync("", List.of(bytes("c")));
            node.becomeReady();
            assertThat(first.join().first().number()).isEqualTo(1);
        } finally {
            host.close().join();
        }
    }

    /// A node that becomes ready when the test calls [#becomeReady], and refuses broadcasts before that.
    private static final class StartingNode extends ScriptedNode {
        private static final Origin OWN = new Origin("n1", 1);

        private final AtomicBoolean ready;

        StartingNode() {
            this(new AtomicBoolean(), new AtomicLong());
        }

        private StartingNode(AtomicBoolean ready, AtomicLong last) {
            super((event, now) -> switch (event) {
                case Event.Started started -> List.of(new Effect.SetAlarm(now));
                case Event.AlarmExpired expired when ready.get() -> List.of(new Effect.Ready(OWN));
                case Event.AlarmExpired expired -> List.of(new Effect.SetAlarm(now + 1_000_000));
                case Event.BroadcastRequested request when ready.get() -> store(request, last.incrementAndGet());
                case Event.BroadcastRequested request -> List.of(new Effect.Reject(request.request(), "not ready"));
                default -> List.of();
            });
            this.ready = ready;
        }

        /// The other members never store anything.
        private static List<Effect> store(Event.BroadcastRequested request, long number) {
            Effect stored = new Effect.Acknowledge(request.request(), OWN, number, 1);
            boolean isReached = request.quorum().size(2) == 1;
            return isReached ? List.of(stored, new Effect.Confirm(request.request())) : List.of(stored);
        }

        void becomeReady() {
            ready.set(true);
        }
    }

    private static long queueSize(TcpHost host, String queue) {
        return host.queues().join().stream()
                .filter(each -> each.name().equals(queue))
                .findFirst()
                .orElseThrow()
                .size();
    }

    private static TcpHost host(ProtocolNode node) throws IOException {
        var options = new TcpHost.Options(
                "test",
                "default",
                new Address("127.0.0.1", 0),
                null,
                List.of(),
                1_024,
                Optional.empty(),
                NodeObserver.NONE,
                (post, loop) -> new MemoryStore(post),
                bound -> node);
        return TestHost.start(8 << 20, options).tcp();
    }

    @Test
    void anOversizedPayloadIsRefusedWithTheLimit() {
        CompletableFuture<Acknowledgement> refused =
                client.broadcastAsync("", List.of(bytes("small"), new byte[(64 << 10) + 1]));
        assertThatThrownBy(refused::join)
                .hasMessageContaining("the payload has 65537 bytes, and the limit is 65536 (--max-payload)");
        assertThat(client.status().records()).isZero();
    }

    @Test
    void aReadCanSelectATopicAndLimitTheNumberOfRecords() {
        for (int k = 0; k < 10; k++) {
            client.broadcast(k % 2 == 0 ? "even" : "odd", bytes("" + k));
        }
        assertThat(read("odd", 0)).containsExactly("1", "3", "5", "7", "9");
        assertThat(read("odd", 2)).containsExactly("1", "3");
        assertThat(read(null, 3)).containsExactly("0", "1", "2");
        assertThat(read("none", 0)).isEmpty();
    }

    @Test
    void aLargeReadIsCompleteAndInOrder() {
        for (int k = 0; k < 400; k++) {
            client.broadcastAsync("", List.of(new byte[60_000]));
        }
        RecordId last = client.broadcast("", bytes("end"));
        try (Stream<ReceivedRecord> read = client.read(null, 0)) {
            assertThat(read.map(each -> each.id().number()))
                    .isSorted()
                    .hasSize(401)
                    .endsWith(last.number());
        }
    }

    @Test
    void aClientThatDoesNotReadItsRepliesDoesNotDelayOthers() throws IOException {
        for (int k = 0; k < 400; k++) {
            client.broadcastAsync("", List.of(new byte[60_000]));
        }
        client.broadcast("", bytes("end"));
        try (Socket silent =
                new Socket(InetAddress.getLoopbackAddress(), node.address().port())) {
            OutputStream out = silent.getOutputStream();
            out.write(bytes("RUMC"));
            for (int k = 0; k < 50; k++) {
                out.write(new byte[] {0, 0, 0, 4, 8, 1, 26, 0});
            }
            out.flush();
            DataInputStream in = new DataInputStream(silent.getInputStream());
            assertThat(in.readInt()).isPositive();
            assertThat(client.status().records()).isEqualTo(401);
            assertThat(read(null, 1)).hasSize(1);
        }
    }

    @Test
    void statusAndMembersDescribeTheNode() {
        assertThat(client.status().name()).isEqualTo("n1");
        assertThat(client.status().limits().maxPayload()).isEqualTo(64 << 10);
        assertThat(client.members()).extracting(Member::name).containsExactly("n1");
    }

    @Test
    void readingFromAClientPausesWhileTooManyBroadcastsAreUnanswered() throws Exception {
        AtomicBoolean answering = new AtomicBoolean();
        List<Event.BroadcastRequested> waiting = new ArrayList<>();
        ScriptedNode node = new ScriptedNode((event, now) -> {
            List<Effect> effects = new ArrayList<>();
            if (event instanceof Event.Started) {
                effects.add(new Effect.Ready(new Origin("n1", 1)));
            }
            if (event instanceof Event.BroadcastRequested request) {
                waiting.add(request);
            }
            if (answering.get()) {
                waiting.forEach(each -> effects.add(new Effect.Reject(each.request(), "the test is over")));
                waiting.clear();
            }
            effects.add(new Effect.SetAlarm(now + 1_000_000));
            return effects;
        });
        TcpHost host = host(node);
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), host.address().getPort())) {
            Thread writer = Thread.ofVirtual().start(() -> writeBroadcasts(socket, 64, 1 << 20));
            await().until(() -> node.events(Event.BroadcastRequested.class).size() == 4);
            int woken = node.events(Event.AlarmExpired.class).size();
            await().until(() -> node.events(Event.AlarmExpired.class).size() > woken + 50);
            assertThat(node.events(Event.BroadcastRequested.class)).hasSizeLessThanOrEqualTo(5);
            answering.set(true);
            await().until(() -> node.events(Event.BroadcastRequested.class).size() == 64);
            writer.join();
        } finally {
            host.close().join();
        }
    }

    /// Sends requests that each contain one record of this size.
    private static void writeBroadcasts(Socket socket, int count, int size) {
        byte[] payload = new byte[size];
        byte[] record = field(2, payload);
        byte[] request = join(new byte[] {8, 1}, field(2, field(1, record)));
        try {
            OutputStream out = socket.getOutputStream();
            out.write(bytes("RUMC"));
            for (int k = 0; k < count; k++) {
                out.write(ByteBuffer.allocate(4).putInt(request.length).array());
                out.write(request);
            }
        } catch (IOException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private static byte[] field(int number, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(number << 3 | 2);
        int length = content.length;
        while (length >= 0x80) {
            out.write(length | 0x80);
            length >>>= 7;
        }
        out.write(length);
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static byte[] join(byte[] one, byte[] other) {
        byte[] both = Arrays.copyOf(one, one.length + other.length);
        System.arraycopy(other, 0, both, one.length, other.length);
        return both;
    }

    private List<String> read(String topic, long limit) {
        try (Stream<ReceivedRecord> read = client.read(topic, limit)) {
            return read.map(each -> each.text().orElseThrow()).toList();
        }
    }

    private RumorClient connect() {
        return connect(node.address().port());
    }

    private static RumorClient connect(TcpHost host) {
        return connect(host.address().getPort());
    }

    private static RumorClient connect(int port) {
        return RumorClient.connect(new Address("127.0.0.1", port), TestTimeout.LIMIT);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
