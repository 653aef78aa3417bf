package dev.rumor.http;

import dev.rumor.api.Authenticator;
import dev.rumor.net.Loops;
import dev.rumor.net.RateLimitedLog;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpResponseEncoder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Listens on a port and serves [Route]s. To protect the memory of the node, the server limits the size and
/// duration of requests, the number of connections, requests and streams, and the total size of bodies.
public final class HttpServer implements AutoCloseable {

    /// The request line or a header can contain a cursor, which has about 30 bytes for each origin.
    static final int MAX_REQUEST_LINE_BYTES = 32 << 10;

    static final int MAX_HEADER_BYTES = 32 << 10;

    /// Longer than the usual scrape interval of 15 s, so that Prometheus can reuse its connection.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// An event stream without events sends a comment after this time.
    private static final Duration QUIET_TIME = Duration.ofSeconds(2);

    private final EventLoop loop;
    private final Duration timeout;
    private final Consumer<HttpDropReason> onDrop;
    private final Logger log;
    private final HttpConnectionLimits limits;
    private Channel server;
    private InetSocketAddress address;
    private Authenticator security;
    private Dialect dialect = Dialect.OWN;
    private Supplier<Map<String, String>> headers = Map::of;
    private volatile HttpConnection.Shared shared;

    private HttpServer(HttpConnectionLimits limits, Duration timeout, Consumer<HttpDropReason> onDrop, Logger log) {
        this.loop = HttpEventLoop.acquire();
        this.timeout = timeout;
        this.onDrop = onDrop;
        this.log = log;
        this.limits = limits;
    }

    /// Binds the port. Connections are accepted after [#serve].
    ///
    /// @param onDrop called on the HTTP event loop for each rejected request and closed connection
    /// @throws IOException if the address cannot be bound
    public static HttpServer listen(
            InetSocketAddress address, HttpLimits limits, Consumer<HttpDropReason> onDrop, Logger log)
            throws IOException {
        return listen(address, limits, TIMEOUT, onDrop, log);
    }

    static HttpServer listen(
            InetSocketAddress address, HttpLimits limits, Duration timeout, Consumer<HttpDropReason> onDrop, Logger log)
            throws IOException {
        return bind(new HttpServer(new HttpConnectionLimits(limits, onDrop), timeout, onDrop, log), address);
    }

    /// Binds another port. Both servers share their limits, because they use the same heap and the same file limit.
    /// Closing one closes the connections of both.
    public HttpServer listenAlso(InetSocketAddress other) throws IOException {
        return bind(new HttpServer(limits, timeout, onDrop, log), other);
    }

    private static HttpServer bind(HttpServer server, InetSocketAddress address) throws IOException {
        ChannelFuture bound = server.bootstrap().bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            HttpEventLoop.release();
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        server.server = bound.channel();
        server.address = (InetSocketAddress) server.server.localAddress();
        return server;
    }

    private ServerBootstrap bootstrap() {
        return new ServerBootstrap()
                .group(loop)
                .channel(HttpEventLoop.channelType())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        RequestDecoder decoder = new RequestDecoder(channel, limits.heads());
                        channel.pipeline()
                                .addLast(
                                        decoder,
                                        new HttpResponseEncoder(),
                                        new HttpConnection(shared, channel, decoder));
                        shared.access().addEncryption(channel);
                    }
                });
    }

    /// Offers HTTPS, and requires credentials. Call this method before [#serve].
    public void secure(Authenticator security) {
        this.security = security;
        security.onChange(() -> Loops.post(loop, this::checkRights));
    }

    /// Call this method before [#serve].
    public void setDialect(Dialect dialect) {
        this.dialect = dialect;
    }

    /// Adds headers to every response. Call this method before [#serve].
    public void addHeaders(Supplier<Map<String, String>> current) {
        headers = current;
    }

    private void checkRights() {
        for (Channel channel : limits.channels()) {
            HttpConnection connection = channel.pipeline().get(HttpConnection.class);
            if (connection != null) {
                connection.checkRights();
            }
        }
    }

    /// Starts to accept connections.
    ///
    /// @param hostNames additional host names that the `Host` header may contain, in lower case
    public void serve(List<Route> routes, Set<String> hostNames) {
        serve(routes, hostNames, QUIET_TIME);
    }

    void serve(List<Route> routes, Set<String> hostNames, Duration quietTime) {
        shared = new HttpConnection.Shared(
                new Router(routes, hostNames, dialect),
                dialect,
                new AccessControl(security, dialect),
                limits,
                new StreamScheduler(loop, quietTime, true),
                new StreamScheduler(loop, quietTime, false),
                timeout,
                onDrop,
                log,
                new RateLimitedLog(log::warn, System::nanoTime),
                headers);
        server.config().setAutoRead(true);
    }

    public InetSocketAddress address() {
        return address;
    }

    /// The thread on which all handlers run.
    public ScheduledExecutorService loop() {
        return loop;
    }

    public HttpLimits limits() {
        return limits.limits();
    }

    /// The number of open connections.
    public int connections() {
        return limits.connections();
    }

    /// The number of open event streams.
    public int streams() {
        return limits.streams();
    }

    /// Closes the port and all connections. Call it once, and not on the HTTP event loop.
    @Override
    public void close() {
        server.close().awaitUninterruptibly();
        loop.execute(() -> {
            limits.closeAllConnections();
            HttpEventLoop.release();
        });
    }
}
