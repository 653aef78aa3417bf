package dev.rumor.tcp;

import dev.rumor.host.DropReason;
import dev.rumor.wire.Backpressure;
import dev.rumor.wire.ClientCodec;
import dev.rumor.wire.Framing;
import dev.rumor.wire.Reply;
import dev.rumor.wire.Reply.Failed.Code;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

/// Accepts the connections of clients up to a limit, and creates a [ClientHandler] for each.
final class ClientConnections {

    static final int MAX_CLIENTS = 1_024;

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
        this.limits = new ConnectionLimits(MAX_CLIENTS, ConnectionLimits.maxBufferedBytes(), channels.drops());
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
                            "it was idle, and a new client connected (the limit is " + MAX_CLIENTS + " clients)"));
        }
        if (limits.isFull()) {
            String why = "too many clients are connected: the limit is " + MAX_CLIENTS;
            channels.drops()
                    .add(
                            DropReason.TOO_MANY_CLIENTS,
                            "refused client " + Sockets.text(channel.remoteAddress()) + ": " + why);
            Channels.closeWithMessage(channel, failure(Code.REFUSED, why));
            return;
        }
        channels.handshakeCompleted(channel);
        Framing.Decoder framing = new Framing.Decoder(Framing.MAX_FRAME_BYTES, backpressure);
        ConnectionLimits.LimitedConnection connection =
                limits.add(channel, why -> channel.writeAndFlush(failure(Code.REFUSED, why)));
        channel.pipeline().addLast(framing, new ClientHandler(host, options, channels, readQueue, framing, connection));
    }

    /// A failure that concerns the connection, not a request. Its request id is 0.
    static ByteBuf failure(Code code, String why) {
        return Unpooled.wrappedBuffer(ClientCodec.encode(new Reply.Failed(0, code, why, 0)));
    }
}
