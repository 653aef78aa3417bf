package dev.rumor.tcp.clients;

import dev.rumor.api.NodeApi;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.security.Rights;
import dev.rumor.host.DropReason;
import dev.rumor.host.NodeObserver;
import dev.rumor.net.Loops;
import dev.rumor.net.Sockets;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import dev.rumor.wire.frame.Backpressure;
import dev.rumor.wire.frame.Framing;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Accepts the connections of clients up to a limit, and creates a [ClientHandler] for each. They have their own
/// event loop, so that clients and the protocol do not delay each other.
public final class ClientConnections implements ClientTransport {

    /// Maximum size of the writes that the event loop of the node has not taken yet.
    private static final long MAX_IN_TRANSIT_BYTES = 4 << 20;

    /// The node confirms that it has taken the writes each time that this many bytes have arrived.
    private static final long CONFIRM_BYTES = 256 << 10;

    /// Maximum size of a client's unanswered broadcasts.
    public static final long MAX_UNANSWERED_BYTES = ClientHandler.MAX_UNANSWERED_BYTES;

    public static final String STOPPED = "the node has stopped";

    public record Options(int maxClients, NodeObserver observer, Logger log) {}

    /// What the clients use of the limits of the node.
    public record Usage(
            int clients, long bufferedBytes, long maxUnansweredBytes, long maxUnsentBytes, int handshakes) {}

    private final Supplier<NodeApi> node;
    private final Executor nodeLoop;
    private final Options options;
    private final Channels channels;
    private final Backpressure backpressure;
    private final ConnectionLimits limits;
    private final FairQueue readQueue;
    private final AtomicLong unansweredBytes = new AtomicLong();

    private long inTransitBytes;
    private long unconfirmedBytes;
    private boolean isDiskBehind;

    /// @param node exists before the first client is accepted
    public ClientConnections(Supplier<NodeApi> node, Executor nodeLoop, Options options, Channels channels) {
        this.node = node;
        this.nodeLoop = nodeLoop;
        this.options = options;
        this.channels = channels;
        this.backpressure = new Backpressure(
                () -> isDiskBehind ? Long.MAX_VALUE : inTransitBytes, MAX_IN_TRANSIT_BYTES, this::post);
        this.limits = new ConnectionLimits(options.maxClients(), ConnectionLimits.maxBufferedBytes(), channels.drops());
        this.readQueue = new FairQueue(channels.loop());
    }

    // --- on any thread

    /// Stops or resumes reading from the clients that write.
    public void setDiskBehind(boolean isBehind) {
        post(() -> {
            isDiskBehind = isBehind;
            backpressure.update();
        });
    }

    public void closeRevoked() {
        post(channels::closeRevoked);
    }

    /// The clients first get the replies that the calling thread has completed.
    public void closeAll(Runnable closed) {
        post(() -> channels.closeAll().addListener(done -> closed.run()));
    }

    /// Fails if the event loop has ended.
    public CompletableFuture<Usage> usage() {
        try {
            return CompletableFuture.supplyAsync(this::usageNow, channels.loop());
        } catch (RejectedExecutionException ended) {
            return CompletableFuture.failedFuture(RumorException.of(ErrorCode.STOPPED, STOPPED));
        }
    }

    private void post(Runnable task) {
        Loops.post(channels.loop(), task);
    }

    // --- on the event loop of the clients

    private Usage usageNow() {
        long unanswered = 0;
        for (Channel each : channels.all()) {
            ClientHandler client = each.pipeline().get(ClientHandler.class);
            unanswered = Math.max(unanswered, client == null ? 0 : client.unansweredBytes());
        }
        return new Usage(
                limits.size(), limits.bufferedBytes(), unanswered, channels.maxUnsentBytes(), channels.pendingCount());
    }

    /// See [NodeApi#processRefused].
    public void refused(long process) {
        node.get().processRefused(process);
    }

    public void accepted(Channel channel) {
        limits.makeRoomFor(channel);
        if (limits.isFull()) {
            limits.longestIdle()
                    .ifPresent(idle -> idle.close(
                            DropReason.IDLE_CLIENT,
                            "it was idle, and a new client connected (the limit is " + options.maxClients()
                                    + " clients)"));
        }
        if (limits.isFull()) {
            String why = "too many clients are connected: the limit is " + options.maxClients();
            channels.drops()
                    .add(
                            DropReason.TOO_MANY_CLIENTS,
                            "refused client " + Sockets.text(channel.remoteAddress()) + ": " + why);
            Channels.closeWithMessage(channel, failure(ErrorCode.OVERLOADED, why));
            return;
        }
        channels.handshakeCompleted(channel);
        Framing.Decoder framing = new Framing.Decoder(Framing.MAX_FRAME_BYTES, backpressure);
        ConnectionLimits.LimitedConnection connection =
                limits.add(channel, why -> channel.writeAndFlush(failure(ErrorCode.OUTCOME_UNKNOWN, why)));
        channel.pipeline()
                .addLast(
                        framing,
                        new ClientHandler(
                                node.get(), this, readQueue, unansweredBytes, framing, connection, options.log()));
    }

    @Override
    public Optional<Rights> rights(Channel channel) {
        return channels.security() == null
                ? Optional.of(Rights.ALL)
                : channels.security().rights(AuthenticationHandler.identity(channel));
    }

    @Override
    public Optional<CompletableFuture<Void>> delayOfWrites(Rights client) {
        return channels.security() == null
                ? Optional.empty()
                : channels.security().delayOfWrites(client);
    }

    @Override
    public void received(Request request, int bytes) {
        options.observer().requestReceived(request, bytes);
        if (request instanceof Request.Broadcast || request instanceof Request.Write) {
            inTransitBytes += bytes;
            unconfirmedBytes += bytes;
            backpressure.update();
            if (unconfirmedBytes >= CONFIRM_BYTES) {
                confirmTransit(unconfirmedBytes);
                unconfirmedBytes = 0;
            }
        }
    }

    /// The event loop of the node runs its tasks in order, so it has taken the writes when it runs this one.
    private void confirmTransit(long bytes) {
        Runnable taken = () -> {
            inTransitBytes -= bytes;
            backpressure.update();
        };
        nodeLoop.execute(() -> post(taken));
    }

    @Override
    public void send(Channel channel, Reply reply, byte[] frame) {
        options.observer().replySent(reply, frame.length);
        channel.write(Unpooled.wrappedBuffer(frame), channel.voidPromise());
        channels.flushQueue().add(channel);
    }

    @Override
    public void denied(Channel channel, String why) {
        channels.drops()
                .add(
                        DropReason.PERMISSION_DENIED,
                        "refused a request from " + Sockets.text(channel.remoteAddress()) + ": " + why);
    }

    /// The failure is temporary, because the client may already have new credentials.
    @Override
    public void closeRevoked(Channel channel, String why) {
        close(channel, DropReason.CREDENTIALS_REVOKED, why, failure(ErrorCode.OUTCOME_UNKNOWN, why));
    }

    @Override
    public void closeOutdated(Channel channel, String why) {
        close(channel, DropReason.INVALID_CLIENT_REQUEST, why, failure(ErrorCode.NEEDS_UPGRADE, why));
    }

    @Override
    public void closeInvalid(Channel channel, String why) {
        close(
                channel,
                DropReason.INVALID_CLIENT_REQUEST,
                "invalid request: " + why,
                Unpooled.wrappedBuffer(ClientCodec.encode(Reply.Failed.ofInvalidFrame(why))));
    }

    private void close(Channel channel, DropReason reason, String logText, ByteBuf failure) {
        channels.drops()
                .add(
                        reason,
                        "closed the connection to client " + Sockets.text(channel.remoteAddress()) + ": " + logText);
        Channels.closeWithMessage(channel, failure);
    }

    /// A failure that concerns the connection, not a request. Its request id is 0.
    ///
    /// @param error applies to all unanswered requests, which the node may have performed
    public static ByteBuf failure(ErrorCode error, String why) {
        return Unpooled.wrappedBuffer(ClientCodec.encode(Reply.Failed.of(0, error, why, 0)));
    }
}
