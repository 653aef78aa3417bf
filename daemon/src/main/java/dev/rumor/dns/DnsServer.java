package dev.rumor.dns;

import dev.rumor.api.Catalog;
import dev.rumor.api.NodeApi;
import dev.rumor.api.Principal;
import dev.rumor.client.Address;
import dev.rumor.client.security.Rights;
import dev.rumor.net.Sockets;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.timeout.ReadTimeoutException;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Serves the catalogue of a node over UDP and TCP, on one port and with one thread.
public final class DnsServer implements AutoCloseable {

    public static final int MAX_CONNECTIONS = 256;

    /// One more byte reveals a query that is too long.
    static final int DATAGRAM_BYTES = DnsRequest.MAX_BYTES + 1;

    static final int DATAGRAMS_PER_READ = 16;
    static final int SOCKET_BUFFER_BYTES = 1 << 20;

    private static final boolean EPOLL = Epoll.isAvailable();
    private static final int BIND_ATTEMPTS = 20;

    /// DNS has no credentials, so all its clients are this one.
    private record Anyone(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private final IoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1,
            new DefaultThreadFactory("rumor-dns", true),
            EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    private final DnsCounters counters = new DnsCounters();
    private final HostCache hosts;
    private final Address address;
    private volatile Supplier<Optional<Catalog>> catalog = Optional::empty;

    /// Binds the port. Queries get SERVFAIL until [#open].
    ///
    /// @param preferredZone a value of the member tag `zone`; empty for no preference
    /// @throws IOException with a message for the user if the port cannot be bound
    public DnsServer(Address requested, String datacenter, Optional<String> preferredZone, Logger log)
            throws IOException {
        this(
                requested,
                datacenter,
                preferredZone,
                new HostCache(SystemResolver::resolve, HostCache.Patience.DEFAULT, System::nanoTime, log),
                log);
    }

    DnsServer(Address requested, String datacenter, Optional<String> preferredZone, HostCache hosts, Logger log)
            throws IOException {
        this.hosts = hosts;
        try {
            Zone names = new Zone(
                    datacenter,
                    each -> preferredZone.filter(each.member().zone()::equals).isPresent());
            DnsResponder responder = new DnsResponder(names, hosts, () -> catalog.get(), loop, counters);
            InetSocketAddress bound = bind(requested, responder, log);
            this.address = new Address(requested.host(), bound.getPort());
            if (!bound.getAddress().isLoopbackAddress()) {
                log.warn(
                        "other hosts can look up all services and members at {}, because DNS has no tokens;"
                                + " restrict access with a firewall",
                        address);
            }
        } catch (IOException | RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /// The port that the system chooses for TCP can be in use for UDP. The system then chooses again.
    private InetSocketAddress bind(Address requested, DnsResponder responder, Logger log) throws IOException {
        InetSocketAddress resolved = Sockets.resolve(requested);
        for (int attempt = 1; ; attempt++) {
            ChannelFuture tcp = new ServerBootstrap()
                    .group(loop)
                    .channel(EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                    .childHandler(new DnsConnections(responder, log))
                    .bind(resolved)
                    .awaitUninterruptibly();
            if (!tcp.isSuccess()) {
                throw Sockets.listenFailure(requested, tcp.cause());
            }
            InetSocketAddress bound = (InetSocketAddress) tcp.channel().localAddress();
            Throwable failure = bindUdp(bound, responder, log);
            if (failure == null) {
                return bound;
            }
            tcp.channel().close().awaitUninterruptibly();
            if (requested.port() != 0 || attempt == BIND_ATTEMPTS) {
                throw Sockets.listenFailure(requested, failure);
            }
        }
    }

    /// Returns the cause of a failure.
    private @Nullable Throwable bindUdp(InetSocketAddress local, DnsResponder responder, Logger log) {
        if (!EPOLL && local.getAddress().isAnyLocalAddress()) {
            log.warn("DNS may answer from another address than the one that was asked, because epoll is not available;"
                    + " give --dns one address of this host");
        }
        if (!EPOLL || !local.getAddress().isAnyLocalAddress()) {
            return udp(new DnsDatagrams(responder, log))
                    .bind(local)
                    .awaitUninterruptibly()
                    .cause();
        }
        try {
            new WildcardDatagrams(responder, log).bind(local, loop.next());
            return null;
        } catch (IOException failed) {
            return failed;
        }
    }

    private Bootstrap udp(DnsDatagrams handler) {
        Bootstrap bootstrap = new Bootstrap()
                .group(loop)
                .handler(handler)
                .option(ChannelOption.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .option(ChannelOption.SO_SNDBUF, SOCKET_BUFFER_BYTES)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(DATAGRAM_BYTES * DATAGRAMS_PER_READ));
        // Epoll then receives several datagrams with one system call.
        return EPOLL
                ? bootstrap
                        .channel(EpollDatagramChannel.class)
                        .option(EpollChannelOption.MAX_DATAGRAM_PAYLOAD_SIZE, DATAGRAM_BYTES)
                : bootstrap.channel(NioDatagramChannel.class);
    }

    public void open(NodeApi node) {
        Rights rights = new Rights("dns", Rights.parseRules(List.of("discover", "*")));
        serve(node.open(new Anyone(rights, false, "DNS"), Duration.ZERO).services()::current);
    }

    void serve(Supplier<Optional<Catalog>> source) {
        catalog = source;
    }

    /// The address with the actual port.
    public Address address() {
        return address;
    }

    public DnsCounters counters() {
        return counters;
    }

    static void logIfUnexpected(Throwable cause, Logger log) {
        if (!(cause instanceof IOException || cause instanceof ReadTimeoutException)) {
            log.error("cannot answer a DNS query", cause);
        }
    }

    /// The port is free when this method returns.
    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        hosts.close();
    }
}
