package dev.rumor.tcp;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Receipts;
import dev.rumor.client.protocol.Format1Id;
import dev.rumor.client.protocol.RecordBatch;
import dev.rumor.client.security.Approval;
import dev.rumor.client.security.Rights;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.DropReason;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.KeyValues;
import dev.rumor.host.KeyWatcher;
import dev.rumor.host.LogReader;
import dev.rumor.host.RequestHandler;
import dev.rumor.protocol.Event;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.ClientCodec;
import dev.rumor.wire.Framing;
import dev.rumor.wire.MalformedException;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Reply.Failed.Code;
import dev.rumor.wire.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.slf4j.Logger;

/// Serves one client. It stops reading from the connection while the client has too many unanswered broadcasts,
/// while a read is in progress, and while the client does not read its replies.
final class ClientHandler extends SimpleChannelInboundHandler<ByteBuf> {

    /// Maximum size of a client's unanswered broadcasts.
    static final long MAX_UNANSWERED_BYTES = 4 << 20;

    /// Memory that an unanswered record uses in addition to its bytes.
    private static final int RECORD_OVERHEAD_BYTES = 64;

    /// Larger batches are encoded on another thread. For smaller ones, the change of threads would take longer.
    private static final int MAX_RECORDS_ON_LOOP = 32;

    private static final String REMOTE_CHANGE =
            "this node does not use encryption, so only programs on its host can remove"
                    + " members; run the command there, or start the nodes with --secret-file";

    private final TcpHost host;
    private final TcpHost.Options options;
    private final Channels channels;
    private final FairQueue readQueue;
    private final Framing.Decoder framing;
    private final ConnectionLimits.LimitedConnection connection;
    private final Logger log;
    private final Deque<Broadcast> broadcasts = new ArrayDeque<>();

    /// The reads and watches that have not ended.
    private final Deque<Request> reads = new ArrayDeque<>();

    /// The oldest read; null if it has not started yet.
    private Stream stream;

    private boolean waitsForBatch;

    /// Cancels the requests that wait for changes of keys, by their id.
    private final Map<Long, Runnable> waitingGets = new HashMap<>();

    private long unansweredBytes;
    private boolean closing;
    private Channel channel;
    private Rights rights = Rights.ALL;

    /// @param readQueue runs the reads of all clients
    ClientHandler(
            TcpHost host,
            TcpHost.Options options,
            Channels channels,
            FairQueue readQueue,
            Framing.Decoder framing,
            ConnectionLimits.LimitedConnection connection) {
        this.host = host;
        this.options = options;
        this.channels = channels;
        this.readQueue = readQueue;
        this.framing = framing;
        this.connection = connection;
        this.log = options.log();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
        if (options.security() != null) {
            updateRights();
        }
    }

    /// Looks up the rights of the client, and closes the connection if the client or one of its reads is no longer
    /// permitted. The failure is temporary, because the client may already have new credentials.
    void updateRights() {
        Optional<Rights> current = options.security().rights(AuthenticationHandler.identity(channel));
        current.ifPresent(found -> rights = found);
        if (current.isEmpty()
                || reads.stream()
                        .anyMatch(each -> Permissions.denial(rights, each).isPresent())) {
            String why = "the credentials or rights of client '" + rights.name() + "' were revoked";
            close(DropReason.CREDENTIALS_REVOKED, why, Code.REFUSED, why);
        }
    }

    long unansweredBytes() {
        return unansweredBytes;
    }

    // --- requests

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws MalformedException {
        if (closing) {
            return;
        }
        connection.frameReceived();
        Request request = ClientCodec.decodeRequest(frame.nioBuffer());
        options.observer().requestReceived(request, Framing.LENGTH_BYTES + frame.readableBytes());
        Permissions.denial(rights, request).ifPresentOrElse(this::deny, () -> serve(request));
        updateReading();
    }

    private void deny(Reply.Failed failure) {
        channels.drops()
                .add(
                        DropReason.PERMISSION_DENIED,
                        "refused a request from " + Sockets.text(channel.remoteAddress()) + ": " + failure.text());
        fail(failure);
    }

    /// The reply waits for those of earlier broadcasts, so it counts towards the limit for unanswered requests.
    private void fail(Reply.Failed failure) {
        enqueue(RECORD_OVERHEAD_BYTES + failure.text().length()).complete(failure);
    }

    private void serve(Request request) {
        switch (request) {
            case Request.Broadcast broadcast -> broadcast(broadcast);
            case Request.Read read -> addRead(read);
            case Request.Watch watch -> addRead(watch);
            case Request.Write write -> write(write);
            case Request.Get get -> get(get);
            case Request.Versions versions -> exchangeVersions(versions);
            case Request.Members members -> reply(new Reply.Members(members.id(), ApiMapper.members(host.stateNow())));
            case Request.Status status -> reply(new Reply.Status(status.id(), ApiMapper.status(host.stateNow())));
            case Request.Receipts receipts -> requestReceipts(receipts);
            case Request.Leave leave ->
                changeMembership(
                        number -> new Event.LeaveRequested(number, leave.within()),
                        new Reply.Left(leave.id(), options.name()),
                        "left the cluster",
                        host::close);
            case Request.Evict evict -> evict(evict);
            case Request.Faulty faulty -> fail(faulty.answer());
        }
    }

    private void exchangeVersions(Request.Versions request) {
        log.debug("client {} has the release {}", channel.remoteAddress(), request.client());
        reply(new Reply.Versions(request.id(), ApiMapper.versions(host.stateNow())));
    }

    private void evict(Request.Evict request) {
        String name = request.name();
        String origin = host.stateNow().status().members().stream()
                .filter(each -> each.member().name().equals(name))
                .map(each -> each.member().origin().toString())
                .findFirst()
                .orElse("");
        NodeSecurity security = options.security();
        boolean isApproved = security != null
                && security.isSignedByAdmin(
                        Approval.statement(options.cluster(), origin),
                        Base64.getDecoder().decode(request.approval()));
        Reply success = new Reply.Evicted(request.id(), name, origin, security != null && !isApproved);
        if (request.isPreview()) {
            reply(success);
            return;
        }
        String approval = isApproved ? request.approval() : "";
        changeMembership(
                number -> new Event.EvictRequested(number, name, request.force(), approval),
                success,
                "evicted '" + name + "'",
                () -> {});
    }

    /// @param success the reply if the node makes the change
    /// @param description the text for the log
    /// @param next runs after the reply
    private void changeMembership(LongFunction<Event> event, Reply success, String description, Runnable next) {
        if (options.security() == null && !Sockets.isSameHost(channel.localAddress(), channel.remoteAddress())) {
            deny(new Reply.Failed(success.id(), Code.INVALID, REMOTE_CHANGE, 0));
            return;
        }
        host.requests().changeMembership(event, new Callback<>() {
            @Override
            public void succeeded(Void none) {
                String name = options.security() == null ? "" : "'" + rights.name() + "' at ";
                log.info("{}, as requested by client {}{}", description, name, Sockets.text(channel.remoteAddress()));
                reply(success);
                next.run();
            }

            @Override
            public void failed(String reason) {
                reply(new Reply.Failed(success.id(), Code.REFUSED, reason, 0));
            }
        });
    }

    private void broadcast(Request.Broadcast request) {
        long id = request.id();
        Broadcast broadcast =
                enqueue(request.draft().size() + (long) request.draft().count() * RECORD_OVERHEAD_BYTES);
        if (request.largestPayloadBytes() > options.maxPayload()) {
            String why = "the payload has " + request.largestPayloadBytes() + " bytes, and the limit is "
                    + options.maxPayload() + " (--max-payload)";
            broadcast.complete(new Reply.Failed(id, Code.INVALID, why, request.largestIndex()));
        } else {
            RequestHandler.PendingBroadcast pending = host.requests()
                    .broadcast(request.draft(), request.waitFor(), new Callback<>() {
                        @Override
                        public void succeeded(Acknowledgement acknowledgement) {
                            broadcast.complete(new Reply.Accepted(id, acknowledgement, request.waitFor()));
                        }

                        @Override
                        public void failed(String reason) {
                            broadcast.complete(new Reply.Failed(id, Code.REFUSED, reason, 0));
                        }
                    });
            broadcast.cancel = pending::cancel;
        }
    }

    private void write(Request.Write request) {
        long id = request.id();
        Broadcast write = enqueue(request.size() + (long) request.changes().size() * RECORD_OVERHEAD_BYTES);
        write.cancel = host.keys().write(request.changes(), request.waitFor(), new KeyValues.WriteCallback() {
            @Override
            public void succeeded(Acknowledgement acknowledgement) {
                write.complete(new Reply.Written(id, acknowledgement, request.waitFor()));
            }

            @Override
            public void conditionFailed(String key, String current) {
                write.complete(new Reply.Failed(id, Code.CONDITION_FAILED, KeyMapper.conditionFailed(key, current), 0));
            }

            @Override
            public void failed(String reason) {
                write.complete(new Reply.Failed(id, Code.REFUSED, reason, 0));
            }
        });
    }

    private void get(Request.Get request) {
        long id = request.id();
        if (request.needsHistory()) {
            host.keys().history(request.key(), replying(id, writes -> new Reply.History(id, writes)));
            return;
        }
        try {
            boolean[] isAnswered = {false};
            Runnable cancel = host.keys().get(request.key(), request.after(), replying(id, value -> {
                isAnswered[0] = true;
                waitingGets.remove(id);
                // The rights can change while the request waits.
                return Permissions.denial(rights, request)
                        .map(Reply.class::cast)
                        .orElse(new Reply.Value(id, value));
            }));
            if (!isAnswered[0]) {
                waitingGets.put(id, cancel);
            }
        } catch (MalformedException invalid) {
            reply(new Reply.Failed(id, Code.INVALID, invalid.getMessage(), 0));
        }
    }

    private <T> Callback<T> replying(long id, Function<T, Reply> answer) {
        return new Callback<>() {
            @Override
            public void succeeded(T result) {
                reply(answer.apply(result));
            }

            @Override
            public void failed(String reason) {
                reply(new Reply.Failed(id, Code.REFUSED, reason, 0));
            }
        };
    }

    private Broadcast enqueue(long bytes) {
        Broadcast broadcast = new Broadcast(bytes);
        broadcasts.add(broadcast);
        unansweredBytes += bytes;
        return broadcast;
    }

    /// Sends the replies to broadcasts in the order of the requests.
    private void replyToBroadcasts() {
        while (!broadcasts.isEmpty() && broadcasts.peek().reply != null) {
            Broadcast broadcast = broadcasts.remove();
            unansweredBytes -= broadcast.bytes;
            reply(broadcast.reply);
        }
        updateReading();
    }

    private void requestReceipts(Request.Receipts request) {
        host.requests().requestReceipts(request.origin(), request.number(), new Callback<>() {
            @Override
            public void succeeded(Optional<Receipts> receipts) {
                reply(receipts.<Reply>map(found -> new Reply.Receipts(request.id(), found))
                        .orElseGet(() -> new Reply.Failed(
                                request.id(),
                                Code.UNKNOWN,
                                "this node does not know which members have stored "
                                        + Format1Id.describe(ApiMapper.id(request.origin(), request.number())),
                                0)));
            }

            @Override
            public void failed(String reason) {
                reply(new Reply.Failed(request.id(), Code.REFUSED, reason, 0));
            }
        });
    }

    // --- reads and watches

    /// Returns the batches for a read or a watch.
    private interface Stream {

        /// Requests the next batch, and passes it to [#sendBatch].
        void next();

        void close();
    }

    private void addRead(Request request) {
        reads.add(request);
        readQueue.add(this::continueRead);
    }

    /// Requests the next batch of the oldest read, unless the client does not read its replies.
    private void continueRead() {
        if (reads.isEmpty() || waitsForBatch || !channel.isWritable()) {
            return;
        }
        Request request = reads.peek();
        try {
            stream = stream == null ? open(request) : stream;
            waitsForBatch = true;
            stream.next();
        } catch (MalformedException invalid) {
            endRead();
            reply(new Reply.Failed(request.id(), Code.INVALID, invalid.getMessage(), 0));
            readQueue.add(this::continueRead);
        }
    }

    private Stream open(Request request) throws MalformedException {
        if (request instanceof Request.Watch watch) {
            KeyWatcher watcher = host.keys().watch(watch.prefix(), watch.after(), watch.follows());
            return stream(
                    () -> watcher.next(
                            batch -> sendBatch(new Reply.Keys(watch.id(), rights.filter(batch)), batch.isLast())),
                    watcher::close);
        }
        Request.Read read = (Request.Read) request;
        LogReader reader = host.subscriptions()
                .open(read.from(), read.topic(), read.limit(), read.follows(), topic -> rights.mayRead(topic));
        return stream(() -> reader.next(batch -> sendRecords(read.id(), batch)), reader::close);
    }

    private static Stream stream(Runnable next, Runnable close) {
        return new Stream() {
            @Override
            public void next() {
                next.run();
            }

            @Override
            public void close() {
                close.run();
            }
        };
    }

    private void sendRecords(long id, RecordBatch batch) {
        Reply reply = new Reply.Records(id, batch);
        if (batch.records().size() <= MAX_RECORDS_ON_LOOP) {
            sendBatch(reply, batch.isLast());
            return;
        }
        CompletableFuture.supplyAsync(() -> ClientCodec.encode(reply), Thread::startVirtualThread)
                .thenAcceptAsync(frame -> sendBatch(reply, frame, batch.isLast()), host::post)
                .exceptionally(bug -> {
                    channel.pipeline().fireExceptionCaught(bug);
                    return null;
                });
    }

    private void sendBatch(Reply batch, boolean isLast) {
        sendBatch(batch, ClientCodec.encode(batch), isLast);
    }

    private void sendBatch(Reply batch, byte[] frame, boolean isLast) {
        waitsForBatch = false;
        if (isLast) {
            endRead();
        }
        connection.markActive();
        reply(batch, frame);
        readQueue.add(this::continueRead);
    }

    private void endRead() {
        reads.poll(); // there is none if the connection was closed
        stream = null;
        updateReading();
    }

    private void cancelReads() {
        reads.clear();
        if (stream != null) {
            stream.close();
        }
    }

    private void reply(Reply reply) {
        reply(reply, ClientCodec.encode(reply));
    }

    private void reply(Reply reply, byte[] frame) {
        if (channel.isActive() && !closing) {

            options.observer().replySent(reply, frame.length);
            channel.write(Unpooled.wrappedBuffer(frame), channel.voidPromise());
            channels.flushQueue().add(channel);
            connection.bytesWritten(frame.length);
        }
    }

    // --- flow control

    /// Stops or resumes reading from the connection.
    private void updateReading() {
        if (!canRead()) {
            framing.pause();
        } else if (framing.isPaused()) {
            host.post(this::resume);
        }
    }

    /// While the connection is closing, incoming data is read and ignored, see [Channels#closeWithMessage].
    private boolean canRead() {
        boolean hasCapacity = unansweredBytes < MAX_UNANSWERED_BYTES && reads.isEmpty() && channel.isWritable();
        return closing || hasCapacity && !connection.hasReachedFrameLimit();
    }

    private void resume() {
        if (canRead() && framing.isPaused()) {
            framing.resume();
            readCompleted();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        readCompleted();
    }

    private void readCompleted() {
        connection.setIncompleteFrame(framing.bufferedBytes(), framing.bufferCapacity());
        connection.resetFrameCount(this::updateReading);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            connection.bytesSent();
            if (!reads.isEmpty()) {
                readQueue.add(this::continueRead);
            }
        }
        host.post(this::updateReading);
    }

    // --- closing the connection

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelReads();
        waitingGets.values().forEach(Runnable::run);
        broadcasts.forEach(Broadcast::cancel);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = Sockets.cause(thrown);
        String remote = Sockets.text(channel.remoteAddress());
        switch (cause) {
            case MalformedException malformed -> closeInvalid(malformed.getMessage());
            case IOException broken -> {
                log.debug("client {}: {}", remote, broken.getMessage());
                context.close();
            }
            default -> {
                log.error("internal error, closing the connection to client {}", remote, cause);
                context.close();
            }
        }
    }

    /// Closes the connection, because the position of the next request in the byte stream is unknown.
    private void closeInvalid(String why) {
        close(DropReason.INVALID_CLIENT_REQUEST, "invalid request: " + why, Code.INVALID, why);
    }

    private void close(DropReason reason, String logText, Code code, String why) {
        if (!closing) {
            channels.drops()
                    .add(
                            reason,
                            "closed the connection to client " + Sockets.text(channel.remoteAddress()) + ": "
                                    + logText);
            closing = true;
            cancelReads();
            host.post(this::resume);
            Channels.closeWithMessage(channel, ClientConnections.failure(code, why));
        }
    }

    /// A broadcast whose reply has not been sent.
    private final class Broadcast {
        private final long bytes;
        private Reply reply;

        /// Stops waiting for other members. Null if the request was rejected.
        private Runnable cancel;

        private Broadcast(long bytes) {
            this.bytes = bytes;
        }

        private void complete(Reply result) {
            reply = result;
            replyToBroadcasts();
        }

        private void cancel() {
            if (cancel != null) {
                cancel.run();
            }
        }
    }
}
