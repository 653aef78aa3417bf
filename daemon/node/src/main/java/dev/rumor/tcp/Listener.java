package dev.rumor.tcp;

import dev.rumor.client.Address;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.PendingConnections;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/// Accepts the TCP connections of peers and clients.
final class Listener {

    private static final int BACKLOG = 1_024;

    /// Maximum number of connections that are accepted per event loop iteration. [PendingConnections] has space
    /// for the connections of two iterations. With less space, it would close connections before their first
    /// bytes are read.
    private static final int MAX_ACCEPTED_PER_ITERATION = PendingConnections.MAX_PENDING / 2;

    private final Channels channels;
    private Channel server;

    Listener(Channels channels) {
        this.channels = channels;
    }

    /// Binds the port. Connections wait in the backlog until [#startAccepting].
    ///
    /// @param peers receives the connections of peers
    /// @param clients receives the connections of clients
    /// @throws IOException with a sentence for the user
    InetSocketAddress bind(Address address, Consumer<Channel> peers, Consumer<Channel> clients) throws IOException {
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(channels.loop())
                .channel(channels.transport().serverChannel())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.RECVBUF_ALLOCATOR, acceptLimit())
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(Channels.initializer(channel -> {
                    if (!channels.add(channel)) {
                        channel.close();
                    }
                    channel.pipeline()
                            .addLast(new ProtocolDetector(
                                    channels.security(), channels::dataReceived, peers, clients, channels.drops()));
                }));
        ChannelFuture bound = bootstrap.bind(Sockets.resolve(address));
        server = bound.channel();
        if (!bound.awaitUninterruptibly().isSuccess()) {
            throw Sockets.listenFailure(address, bound.cause());
        }
        server.pipeline().addLast(new AcceptFailureHandler());
        return (InetSocketAddress) server.localAddress();
    }

    /// Disables `respectMaybeMoreData`, because it would accept only one connection per iteration: it evaluates
    /// the number of bytes read, and Netty's epoll transport reports the file descriptor of the connection
    /// instead.
    private static RecvByteBufAllocator acceptLimit() {
        return new ServerChannelRecvByteBufAllocator()
                .respectMaybeMoreData(false)
                .maxMessagesPerRead(MAX_ACCEPTED_PER_ITERATION);
    }

    void startAccepting() {
        server.config().setAutoRead(true);
    }

    /// Does not close accepted connections.
    void stopAccepting() {
        if (server != null) {
            server.close();
        }
    }

    /// Counts failures to accept a connection. Netty retries after one second.
    private final class AcceptFailureHandler extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            channels.drops()
                    .add(
                            DropReason.ACCEPT_FAILED,
                            "cannot accept connections, retrying every second: " + cause.getMessage());
        }
    }
}
