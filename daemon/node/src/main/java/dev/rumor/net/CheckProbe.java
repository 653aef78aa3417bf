package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/// Opens the connection of an HTTP or TCP check. It reads only the head of a response, and follows no redirect.
@NullMarked
public final class CheckProbe {

    /// @param output contains neither the request nor text of the server, because other members can read it
    public record Result(CheckStatus status, String output) {

        public static Result critical(String output) {
            return new Result(CheckStatus.CRITICAL, output);
        }
    }

    private static final int MAX_HEAD_BYTES = 64 << 10;

    private final EventLoop loop;
    private final Class<? extends Channel> channelType;

    /// By whether they accept any certificate. Creating one is slow.
    private final Map<Boolean, SslContext> tlsContexts = new ConcurrentHashMap<>();

    public CheckProbe(EventLoop loop, Class<? extends Channel> channelType) {
        this.loop = loop;
        this.channelType = channelType;
    }

    /// Blocks until there is a result.
    ///
    /// @throws ExecutionException if the connection fails
    public Result run(CheckDefinition check, InetSocketAddress address, long timeoutNanos)
            throws ExecutionException, InterruptedException, TimeoutException {
        CompletableFuture<Result> result = new CompletableFuture<>();
        boolean isHttp = check.kind() == CheckDefinition.Kind.HTTP;
        ChannelFuture connection = new Bootstrap()
                .group(loop)
                .channel(channelType)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .option(ChannelOption.AUTO_READ, isHttp)
                .handler(isHttp ? httpPipeline(check, result) : new ResponseReader(result))
                .connect(address);
        connection.addListener(done -> {
            if (!done.isSuccess()) {
                result.completeExceptionally(done.cause());
            } else if (isHttp) {
                connection.channel().writeAndFlush(request(check));
            } else {
                result.complete(new Result(CheckStatus.PASSING, "connected"));
            }
        });
        try {
            return result.get(timeoutNanos, TimeUnit.NANOSECONDS);
        } finally {
            Loops.post(loop, connection.channel()::close);
        }
    }

    private ChannelInitializer<Channel> httpPipeline(CheckDefinition check, CompletableFuture<Result> result) {
        InetSocketAddress named = check.endpoint().orElseThrow();
        Optional<SslContext> tls = check.target().toLowerCase(Locale.ROOT).startsWith("https:")
                ? Optional.of(tlsContexts.computeIfAbsent(check.skipVerify(), CheckProbe::tlsContext))
                : Optional.empty();
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                tls.ifPresent(context -> {
                    SslHandler handler = context.newHandler(channel.alloc(), named.getHostString(), named.getPort());
                    handler.setHandshakeTimeoutMillis(0); // the timeout of the check applies
                    channel.pipeline().addLast(handler);
                });
                channel.pipeline().addLast(new HttpClientCodec(MAX_HEAD_BYTES, MAX_HEAD_BYTES, MAX_HEAD_BYTES));
                channel.pipeline().addLast(new ResponseReader(result));
            }
        };
    }

    private static SslContext tlsContext(boolean skipsVerification) {
        SslContextBuilder builder = SslContextBuilder.forClient().endpointIdentificationAlgorithm("HTTPS");
        if (skipsVerification) {
            builder.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null);
        }
        try {
            return builder.build();
        } catch (SSLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static FullHttpRequest request(CheckDefinition check) {
        URI url = URI.create(URI.create(check.target()).toASCIIString());
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        byte[] body = check.body().getBytes(StandardCharsets.UTF_8);
        FullHttpRequest request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(check.method()),
                url.getRawQuery() == null ? path : path + "?" + url.getRawQuery(),
                Unpooled.wrappedBuffer(body));
        HttpHeaders headers = request.headers()
                .set("Host", url.getRawAuthority().replaceFirst(".*@", ""))
                .set("User-Agent", "Rumor health check")
                .set("Accept", "*/*");
        int userEnd = url.getAuthority().lastIndexOf('@');
        if (userEnd >= 0) {
            String user = url.getAuthority().substring(0, userEnd);
            byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
            headers.set("Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
        }
        check.headers().forEach((name, values) -> headers.set(name, encode(values)));
        // The headers of the definition must not turn the body into a second request.
        headers.remove("Transfer-Encoding").remove("Content-Length").set("Connection", "close");
        if (body.length > 0 || !request.method().equals(HttpMethod.GET)) {
            headers.setInt("Content-Length", body.length);
        }
        return request;
    }

    /// Netty writes one byte for each character.
    private static List<String> encode(List<String> values) {
        return values.stream()
                .map(value -> new String(value.strip().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
                .toList();
    }

    private static final class ResponseReader extends SimpleChannelInboundHandler<Object> {

        private final CompletableFuture<Result> result;

        ResponseReader(CompletableFuture<Result> result) {
            this.result = result;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                int code = response.status().code();
                if (response.decoderResult().isFailure()) {
                    result.complete(Result.critical("the answer is not valid HTTP"));
                } else if (code >= 200) {
                    CheckStatus failure = code == 429 ? CheckStatus.WARNING : CheckStatus.CRITICAL;
                    String hint = code / 100 == 3 ? "; a check follows no redirects" : "";
                    result.complete(
                            new Result(code < 300 ? CheckStatus.PASSING : failure, "HTTP status " + code + hint));
                }
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            result.complete(Result.critical("the server closed the connection without an answer"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            result.complete(Result.critical(
                    Sockets.cause(thrown) instanceof SSLException
                            ? "TLS failed: the certificate is not valid for this host, or the server does not use TLS"
                            : "the connection was lost"));
        }
    }
}
