package dev.rumor.consul.migration;

import dev.rumor.client.Address;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Sends GET requests to a Consul agent. It follows no redirect, so the token reaches no other host. The clients of
/// the JDK cannot verify another name than that of the host, which Consul's certificates usually need.
public final class AgentConnection implements AutoCloseable {

    private static final int MAX_BYTES = 8 << 20;
    private static final int TIMEOUT_SECONDS = 15;

    record Answer(int status, boolean isFiltered, byte[] body) {

        byte[] content() throws IOException {
            if (status != 200) {
                throw new IOException("the agent answered with status " + status
                        + (status == 403 ? "; check CONSUL_HTTP_TOKEN" : ""));
            }
            return body;
        }
    }

    private final Address address;
    private final String serverName;
    private final HttpHeaders headers;
    private final Optional<SslContext> tls;
    private final EventLoopGroup loop;

    /// @throws IllegalArgumentException if the address is invalid
    /// @throws IOException if the credentials are invalid
    public AgentConnection(String url, Map<String, String> variables) throws IOException {
        if (!url.matches("(https?://)?[^/@]+/?")) {
            throw new IllegalArgumentException("--agent must be HOST[:PORT], with or without http:// or https://");
        }
        AgentEnvironment environment = new AgentEnvironment(variables);
        boolean usesTls = url.startsWith("https://") || environment.flag("HTTP_SSL", false);
        int portOfUrl = usesTls ? 443 : 80;
        address = Address.parse(url.replaceAll("^https?://|/$", ""), url.contains("://") ? portOfUrl : 8500);
        serverName = environment.has("TLS_SERVER_NAME") ? environment.get("TLS_SERVER_NAME") : address.host();
        headers = environment.headers().set("Host", address.toString());
        tls = usesTls ? Optional.of(environment.tls()) : Optional.empty();
        loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    }

    boolean isProtected() {
        return tls.isPresent() || headers.contains("Authorization");
    }

    /// @param path below `/v1/`
    Answer get(String path) throws IOException {
        Exchange exchange = new Exchange(path);
        ChannelFuture connected = connect(exchange);
        connected.addListener(
                done -> Optional.ofNullable(done.cause()).ifPresent(exchange.answer::completeExceptionally));
        try {
            return exchange.answer.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException failed) {
            throw new IOException("cannot ask the agent at " + address + ": " + reason(failed), failed);
        } finally {
            connected.channel().close();
        }
    }

    private static String reason(Throwable failure) {
        return switch (failure.getCause()) {
            case null -> String.valueOf(failure.getMessage());
            case TimeoutException _ -> "no answer within " + TIMEOUT_SECONDS + " s";
            case TooLongFrameException _ -> "the answer is larger than " + MAX_BYTES + " bytes";
            case Throwable cause -> reason(cause);
        };
    }

    private ChannelFuture connect(Exchange exchange) {
        ChannelInitializer<Channel> pipeline = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                tls.ifPresent(context ->
                        channel.pipeline().addLast(context.newHandler(channel.alloc(), serverName, address.port())));
                channel.pipeline().addLast(new HttpClientCodec(), new HttpObjectAggregator(MAX_BYTES), exchange);
            }
        };
        return new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(pipeline)
                .connect(address.host(), address.port());
    }

    private final class Exchange extends SimpleChannelInboundHandler<FullHttpResponse> {

        private final CompletableFuture<Answer> answer = new CompletableFuture<>();
        private final String path;

        Exchange(String path) {
            this.path = path;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/" + path);
            request.headers().set(headers);
            context.writeAndFlush(request);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) throws IOException {
            if (response.decoderResult().isFailure()) {
                throw new IOException("the answer is not valid HTTP");
            }
            boolean isFiltered = response.headers().contains("X-Consul-Results-Filtered-By-ACLs", "true", true);
            answer.complete(new Answer(response.status().code(), isFiltered, ByteBufUtil.getBytes(response.content())));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            answer.completeExceptionally(new IOException("it closed the connection"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            answer.completeExceptionally(cause);
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
