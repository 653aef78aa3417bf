package dev.rumor.tcp;

import dev.rumor.client.Address;
import dev.rumor.client.security.LocalSocket;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.security.NodeSecurity;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.EventLoops;
import dev.rumor.tcp.channel.PendingConnections;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.ServerChannelRecvByteBufAllocator;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;

/// Accepts the connections of peers and clients.
final class Listener {

    private static final int BACKLOG = 1_024;

    /// Maximum number of connections that are accepted per event loop iteration. [PendingConnections] has space
    /// for the connections of two iterations. With less space, it would close connections before their first
    /// bytes are read.
    private static final int MAX_ACCEPTED_PER_ITERATION = PendingConnections.MAX_PENDING / 2;

    private final Channels channels;
    private final LongConsumer refusedProcesses;
    private final List<Channel> servers = new ArrayList<>();

    /// @param refusedProcesses receives the ids that clients with refused credentials have stated
    Listener(Channels channels, LongConsumer refusedProcesses) {
        this.channels = channels;
        this.refusedProcesses = refusedProcesses;
    }

    /// Binds the port. Connections wait in the backlog until [#startAccepting].
    ///
    /// @param peers receives the connections of peers
    /// @param clients receives the connections of clients
    /// @throws IOException with a sentence for the user
    InetSocketAddress bind(Address address, Consumer<Channel> peers, Consumer<Channel> clients) throws IOException {
        ChannelFuture bound = bootstrap(channel -> detectProtocol(channel, channels.security(), peers, clients))
                .channel(channels.transport().serverChannel())
                .option(ChannelOption.SO_REUSEADDR, true)
                .bind(Sockets.resolve(address));
        if (!bound.awaitUninterruptibly().isSuccess()) {
            throw Sockets.listenFailure(address, bound.cause());
        }
        add(bound.channel());
        return (InetSocketAddress) bound.channel().localAddress();
    }

    /// Also binds the [LocalSocket] of a secured node, if the system permits it.
    void bindLocal(Path dataDir, Consumer<Channel> clients, Logger log) {
        if (channels.transport() != EventLoops.Transport.EPOLL) {
            return;
        }
        Path file = dataDir.resolve(LocalSocket.FILE);
        try {
            byte[] greeting = LocalSocket.greeting();
            ServerBootstrap bootstrap = bootstrap(channel -> {
                AuthenticationHandler.setIdentity(channel, channels.security().localClient());
                detectProtocol(channel, null, Channel::close, clients);
                channel.writeAndFlush(Unpooled.wrappedBuffer(greeting));
            });
            add(SocketFile.bind(bootstrap, file));
        } catch (IOException e) {
            log.info("commands on this host use TLS, which is slower: cannot create {}: {}", file, e.getMessage());
        }
    }

    @SuppressWarnings("deprecation") // Netty 4.1 has only the old name of RCVBUF_ALLOCATOR
    private ServerBootstrap bootstrap(Consumer<Channel> accepted) {
        return new ServerBootstrap()
                .group(channels.loop())
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.RCVBUF_ALLOCATOR, acceptLimit())
                .option(ChannelOption.AUTO_READ, false)
                .childHandler(Channels.initializer(channel -> {
                    if (!channels.add(channel)) {
                        channel.close();
                    }
                    accepted.accept(channel);
                }));
    }

    private void detectProtocol(
            Channel channel, NodeSecurity security, Consumer<Channel> peers, Consumer<Channel> clients) {
        channel.pipeline()
                .addLast(new ProtocolDetector(
                        security, channels::dataReceived, peers, clients, refusedProcesses, channels.drops()));
    }

    private void add(Channel server) {
        server.pipeline().addLast(new AcceptFailureHandler());
        servers.add(server);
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
        servers.forEach(each -> each.config().setAutoRead(true));
    }

    /// Does not close accepted connections.
    void stopAccepting() {
        servers.forEach(Channel::close);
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
