package dev.rumor.http;

import dev.rumor.net.RateLimitedLog;
import dev.rumor.security.NodeSecurity;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.flow.FlowControlHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// Listens on a port and serves [Route]s. To protect the memory of the node, the server limits the size and
/// duration of requests, the number of connections, requests and streams, and the total size of bodies.
public final class HttpServer implements AutoCloseable {

    public static final int MAX_CONNECTIONS = 256;

    /// Fewer than [#MAX_REQUESTS], so that other requests succeed even if all streams are in use.
    public static final int MAX_STREAMS = 192;

    /// Probes are not counted.
    static final int MAX_REQUESTS = 240;

    /// The request line or a header can contain a cursor, which has about 30 bytes for each origin. The limit
    /// is low because each connection can occupy memory of this size.
    static final int MAX_REQUEST_LINE_BYTES = 32 << 10;

    static final int MAX_HEADER_BYTES = 32 << 10;

    /// Longer than the usual scrape interval of 15 s, so that Prometheus can reuse its connection.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final EventLoop loop;
    private final Duration timeout;
    private final Consumer<HttpDropReason> onDrop;
    private final Logger log;
    private final HttpConnectionLimits limits;
    private final RateLimitedLog warnings;
    private Channel server;
    private InetSocketAddress address;
    private volatile Router router = Router.EMPTY;
    private volatile AccessControl access = new AccessControl(null);

    private HttpServer(EventLoop loop, Duration timeout, Consumer<HttpDropReason> onDrop, Logger log) {
        this.loop = loop;
        this.timeout = timeout;
        this.onDrop = onDrop;
        this.log = log;
        this.warnings = new RateLimitedLog(log::warn, System::nanoTime);
        this.limits = new HttpConnectionLimits(
                new HttpConnectionLimits.Limits(MAX_CONNECTIONS, MAX_REQUESTS, MAX_STREAMS, maxBufferedBytes()),
                onDrop);
    }

    /// Binds the port. Connections are accepted after [#serve].
    ///
    /// @param onDrop called on the HTTP event loop for each rejected request and closed connection
    /// @throws IOException if the address cannot be bound
    public static HttpServer listen(InetSocketAddress address, Consumer<HttpDropReason> onDrop, Logger log)
            throws IOException {
        return listen(address, TIMEOUT, onDrop, log);
    }

    static HttpServer listen(InetSocketAddress address, Duration timeout, Consumer<HttpDropReason> onDrop, Logger log)
            throws IOException {
        HttpServer server = new HttpServer(HttpEventLoop.acquire(), timeout, onDrop, log);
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
        HttpDecoderConfig decoder = new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_REQUEST_LINE_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES);
        return new ServerBootstrap()
                .group(loop)
                .channel(HttpEventLoop.channelType())
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        channel.pipeline()
                                .addLast(
                                        new HttpServerCodec(decoder),
                                        new FlowControlHandler(),
                                        new HttpConnection(router, access, limits, timeout, onDrop, log, warnings));
                        access.addEncryption(channel);
                    }
                });
    }

    /// The limit for the total size of all request bodies. The same limit applies separately to all unsent
    /// responses.
    static long maxBufferedBytes() {
        return Math.clamp(Runtime.getRuntime().maxMemory() / 8, 32L << 20, 256L << 20);
    }

    /// Offers HTTPS, and requires credentials. Call this method before [#serve].
    public void secure(NodeSecurity security) {
        access = new AccessControl(security);
        security.onChange(() -> {
            try {
                loop.execute(this::checkRights);
            } catch (RejectedExecutionException serverClosed) {
                return;
            }
        });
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
        router = new Router(routes, hostNames);
        server.config().setAutoRead(true);
    }

    public InetSocketAddress address() {
        return address;
    }

    /// The number of open connections.
    public int connections() {
        return limits.connections();
    }

    /// The number of responses that are being streamed.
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
