package dev.rumor.client;

import com.google.protobuf.ByteString;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.UnknownNodeException;
import dev.rumor.client.wire.Release;
import dev.rumor.proto.client.v2.BroadcastReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.Gap;
import dev.rumor.proto.client.v2.HealthReport;
import dev.rumor.proto.client.v2.Limits;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.ReadRecord;
import dev.rumor.proto.client.v2.ReadReply;
import dev.rumor.proto.client.v2.ReceiptsReply;
import dev.rumor.proto.client.v2.StatusReply;
import dev.rumor.proto.client.v2.VersionsReply;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// A daemon for tests of the client. It keeps the broadcast records in memory. The first one has the id
/// [#id]`(1)`. Tests can replace the answers to each type of request.
public final class FakeDaemon implements AutoCloseable {

    public static final String ORIGIN = "n1~00000a";
    public static final long TIME_MILLIS = 1_700_000_000_007L;

    /// The cursor before the first record.
    public static final String CURSOR = "rumor/0000000";

    /// Handles a request. An exception closes the connection.
    public interface RequestHandler {
        void handle(ClientRequest request, ClientConnection client) throws IOException;
    }

    /// Called before the first request of a connection is read.
    public interface ConnectHandler {
        void handle(ClientConnection client) throws IOException;
    }

    public static final class ClientConnection {
        private final Socket socket;
        private final DataOutputStream out;
        private boolean hasSequenceFailed;

        private ClientConnection(Socket socket) throws IOException {
            this.socket = socket;
            this.out = new DataOutputStream(socket.getOutputStream());
        }

        public void reply(ClientRequest request, ClientReply.Builder reply) throws IOException {
            hasSequenceFailed |= request.getBroadcast().getStopAfterFailure() && reply.hasFailure();
            byte[] frame = reply.setId(request.getId()).build().toByteArray();
            out.writeInt(frame.length);
            out.write(frame);
            out.flush();
        }

        public void write(byte[] raw) throws IOException {
            out.write(raw);
        }

        public void close() throws IOException {
            socket.close();
        }
    }

    private final ServerSocket server;
    private final CompletableFuture<Void> acceptEnded = new CompletableFuture<>();
    private final Map<ClientRequest.AskedCase, RequestHandler> handlers = new EnumMap<>(ClientRequest.AskedCase.class);
    private final ConcurrentLinkedQueue<Closeable> sockets = new ConcurrentLinkedQueue<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final List<NewRecord> records = new ArrayList<>();
    private volatile int maxPayload = 1 << 20;
    private volatile ReceiptsReply timedOutReceipts;
    private volatile ConnectHandler connectHandler = client -> {};

    private FakeDaemon(ServerSocket server) {
        this.server = server;
        handlers.put(ClientRequest.AskedCase.BROADCAST, this::store);
        handlers.put(ClientRequest.AskedCase.READ, this::read);
        handlers.put(ClientRequest.AskedCase.GATE, (request, client) -> {});
        handlers.put(ClientRequest.AskedCase.WATCHER, (request, client) -> {});
        withVersions(Release.CURRENT);
        handlers.put(
                ClientRequest.AskedCase.STATUS,
                (request, client) -> client.reply(
                        request,
                        ClientReply.newBuilder()
                                .setStatus(StatusReply.newBuilder()
                                        .setHealth(HealthReport.newBuilder().setSynchronised(true))
                                        .setLimits(Limits.newBuilder()
                                                .setMaxPayload(maxPayload)
                                                .setRetainHard(512 << 20)))));
    }

    public static FakeDaemon start() {
        return start(ReservedPorts.port());
    }

    public static FakeDaemon start(int port) {
        try {
            FakeDaemon daemon = new FakeDaemon(new ServerSocket(port, 50, InetAddress.getLoopbackAddress()));
            startThread(daemon::accept);
            return daemon;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public FakeDaemon on(ClientRequest.AskedCase kind, RequestHandler handler) {
        handlers.put(kind, handler);
        return this;
    }

    public FakeDaemon onConnect(ConnectHandler handler) {
        connectHandler = handler;
        return this;
    }

    public FakeDaemon withVersions(String cluster, String... heldBackBy) {
        VersionsReply versions = VersionsReply.newBuilder()
                .setDaemon(Release.CURRENT + ".0")
                .setCluster(cluster)
                .addAllHeldBackBy(List.of(heldBackBy))
                .build();
        return on(
                ClientRequest.AskedCase.VERSIONS,
                (request, client) ->
                        client.reply(request, ClientReply.newBuilder().setVersions(versions)));
    }

    public static ClientReply.Builder versions(String daemon) {
        return ClientReply.newBuilder().setVersions(VersionsReply.newBuilder().setDaemon(daemon));
    }

    public FakeDaemon withMaxPayload(int bytes) {
        maxPayload = bytes;
        return this;
    }

    /// Answers each further wait immediately as if its time limit were exceeded, with these receipts.
    public FakeDaemon withWaitsThatTimeOut(ReceiptsReply receipts) {
        timedOutReceipts = receipts;
        return this;
    }

    public static ReceiptsReply receipts(int stored, int active, String... missing) {
        return ReceiptsReply.newBuilder()
                .setStored(stored)
                .setActive(active)
                .addAllMissing(List.of(missing))
                .build();
    }

    /// The id of a stored record; the first one has the number 1.
    public static String id(long number) {
        return new RecordId(ORIGIN, number).toString();
    }

    public Address address() {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    /// The number of open connections.
    public int connections() {
        return connections.get();
    }

    /// The payloads of all stored records, in their order.
    public List<byte[]> payloads() {
        synchronized (records) {
            return records.stream().map(each -> each.getPayload().toByteArray()).toList();
        }
    }

    public List<String> topics() {
        synchronized (records) {
            return records.stream().map(NewRecord::getTopic).toList();
        }
    }

    private static void startThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                socket.setTcpNoDelay(true); // otherwise, each reply waits 40 ms after its length
                sockets.add(socket);
                connections.incrementAndGet();
                startThread(() -> serve(socket));
            }
        } catch (IOException closed) {
            // The test has ended.
        } finally {
            acceptEnded.complete(null);
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            ClientConnection client = new ClientConnection(socket);
            connectHandler.handle(client);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            if (!new String(in.readNBytes(4), "US-ASCII").equals("RUMC")) {
                throw new IOException("not a client");
            }
            while (true) {
                byte[] frame = new byte[in.readInt()];
                in.readFully(frame);
                ClientRequest request = ClientRequest.parseFrom(frame);
                handlers.get(request.getAskedCase()).handle(request, client);
            }
        } catch (IOException closed) {
            // The client or the test has closed the connection.
        } finally {
            connections.decrementAndGet();
        }
    }

    /// Stores all records of the request, or refuses the request because a payload is larger than the limit.
    public void store(ClientRequest request, ClientConnection client) throws IOException {
        BroadcastRequest broadcast = request.getBroadcast();
        if (broadcast.getStopAfterFailure() && client.hasSequenceFailed) {
            client.reply(request, failure("an earlier broadcast has failed", 0));
            return;
        }
        for (int k = 0; k < broadcast.getRecordsCount(); k++) {
            int size = broadcast.getRecords(k).getPayload().size();
            if (size > maxPayload) {
                client.reply(request, failure("the payload has " + size + " bytes, the limit is " + maxPayload, k));
                return;
            }
        }
        long first;
        synchronized (records) {
            first = records.size() + 1;
            records.addAll(broadcast.getRecordsList());
        }
        BroadcastReply.Builder reply =
                BroadcastReply.newBuilder().setOrigin(ORIGIN).setFirst(first).setCount(broadcast.getRecordsCount());
        if (broadcast.hasWait() && timedOutReceipts != null) {
            reply.setReceipts(timedOutReceipts);
        } else {
            reply.setReached(broadcast.hasWait());
        }
        client.reply(request, ClientReply.newBuilder().setBroadcast(reply));
    }

    public static ClientReply.Builder failure(String text, int record) {
        return ClientReply.newBuilder()
                .setFailure(Failure.newBuilder()
                        .setCode(Failure.Code.CODE_REFUSED)
                        .setText(text)
                        .setRecord(record));
    }

    private void read(ClientRequest request, ClientConnection client) throws IOException {
        long limit = request.getRead().getLimit() == 0
                ? Long.MAX_VALUE
                : request.getRead().getLimit();
        List<NewRecord> all;
        synchronized (records) {
            all = List.copyOf(records);
        }
        for (int k = 0; k < all.size() && limit > 0; k++) {
            NewRecord each = all.get(k);
            if (!request.getRead().hasTopic() || request.getRead().getTopic().equals(each.getTopic())) {
                client.reply(request, batch(record(k + 1, each.getTopic(), each.getPayload())));
                limit--;
            }
        }
        client.reply(
                request,
                ClientReply.newBuilder()
                        .setRead(ReadReply.newBuilder().setEnd(true).setCursor(CURSOR)));
    }

    public static ReadRecord record(long number, String topic, ByteString payload) {
        return ReadRecord.newBuilder()
                .setOrigin(ORIGIN)
                .setNumber(number)
                .setTopic(topic)
                .setPayload(payload)
                .setTimeMs(TIME_MILLIS)
                .build();
    }

    public static ReceivedRecord received(RecordId id, String topic, byte[] payload, Instant time, String originKey) {
        return new Contents.OfReceivedRecord(id, topic, payload, time, originKey).result();
    }

    public static ClientReply.Builder batch(ReadRecord record) {
        return ClientReply.newBuilder()
                .setRead(ReadReply.newBuilder().addRecords(record).setCursor(CURSOR));
    }

    public static ClientReply.Builder gap(long from, long to) {
        return ClientReply.newBuilder()
                .setRead(ReadReply.newBuilder()
                        .setCursor(CURSOR)
                        .setGap(Gap.newBuilder().setOrigin(ORIGIN).setFrom(from).setTo(to)));
    }

    /// A reply that contains only the reader's position.
    public static ClientReply.Builder emptyBatch(String cursor) {
        return ClientReply.newBuilder().setRead(ReadReply.newBuilder().setCursor(cursor));
    }

    @Override
    public void close() {
        try {
            server.close();
            // The system accepts connections until the blocked call of accept has returned.
            acceptEnded.join();
            for (Closeable each : sockets) {
                each.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The failure of a connection to a node that the token does not know.
    public static RumorException unknownNode() {
        String message = "the node is not trusted";
        return RumorException.unreachable(
                ErrorCode.UNREACHABLE, message, new UnknownNodeException(message, new IOException()));
    }
}
