package dev.rumor.tcp;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.wire.Backpressure;
import dev.rumor.wire.ClientCodec;
import dev.rumor.wire.Framing;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Reply.Failed.Code;
import dev.rumor.wire.Request;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.Optional;

/// Accepts the connections of clients up to a limit, and creates a [ClientHandler] for each.
final class ClientConnections implements ClientTransport {

    private final TcpHost host;
    private final TcpHost.Options options;
    private final Channels channels;
    private final Backpressure backpressure;
    private final ConnectionLimits limits;
    private final FairQueue readQueue;

    ClientConnections(TcpHost host, TcpHost.Options options, Channels channels, Backpressure backpressure) {
        this.host = host;
        this.options = options;
        this.channels = channels;
        this.backpressure = backpressure;
        this.limits = new ConnectionLimits(options.maxClients(), ConnectionLimits.maxBufferedBytes(), channels.drops());
        this.readQueue = new FairQueue(channels.loop());
    }

    ConnectionLimits limits() {
        return limits;
    }

    void accepted(Channel channel) {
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
            Channels.closeWithMessage(channel, failure(Code.REFUSED, ErrorCode.OVERLOADED, why));
            return;
        }
        channels.handshakeCompleted(channel);
        Framing.Decoder framing = new Framing.Decoder(Framing.MAX_FRAME_BYTES, backpressure);
        ConnectionLimits.LimitedConnection connection = limits.add(
                channel, why -> channel.writeAndFlush(failure(Code.REFUSED, ErrorCode.OUTCOME_UNKNOWN, why)));
        channel.pipeline()
                .addLast(framing, new ClientHandler(host.api(), this, readQueue, framing, connection, options.log()));
    }

    @Override
    public Optional<Rights> rights(Channel channel) {
        return options.security() == null
                ? Optional.of(Rights.ALL)
                : options.security().rights(AuthenticationHandler.identity(channel));
    }

    @Override
    public void received(Request request, int bytes) {
        options.observer().requestReceived(request, bytes);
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
        close(channel, DropReason.CREDENTIALS_REVOKED, why, failure(Code.REFUSED, ErrorCode.OUTCOME_UNKNOWN, why));
    }

    @Override
    public void closeInvalid(Channel channel, String why) {
        close(
                channel,
                DropReason.INVALID_CLIENT_REQUEST,
                "invalid request: " + why,
                failure(Code.INVALID, ErrorCode.OUTCOME_UNKNOWN, why));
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
    static ByteBuf failure(Code code, ErrorCode error, String why) {
        return Unpooled.wrappedBuffer(ClientCodec.encode(new Reply.Failed(0, code, why, 0, error)));
    }
}
