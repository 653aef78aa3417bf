package dev.rumor.http;

import dev.rumor.client.security.Rights;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.net.Sockets;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// One connection. It serves one request at a time and reads nothing while a handler runs. A client has a
/// limited time to complete a request, and the same time to receive the response.
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {

    /// A client may pause reading a streamed response for this many timeouts, for example to show it in a pager.
    private static final int STREAM_TIMEOUTS = 10;

    /// After a response that ends the connection, input is read and discarded for this time. Closing the socket
    /// at once would send a reset, and the client would lose the response.
    private static final Duration LINGER = Duration.ofSeconds(2);

    private static final String LONG_CURSOR = "; to continue after a longer cursor, use the Java client";

    private final Router router;
    private final AccessControl access;
    private final HttpConnectionLimits limits;
    private final Duration timeout;
    private final Consumer<HttpDropReason> onDrop;
    private final Logger log;
    private final RateLimitedLog warnings;
    private Channel channel;
    private Future<?> deadline;
    private PendingRequest request;
    private Thread handlerThread;
    private int bodyBytes;

    /// The request that has not been answered yet, or null, and the rights with which it started.
    private Router.Match authorized;

    private Rights rights;

    /// The last request was answered, and the next has not started. Closing such a connection is not counted as
    /// a drop.
    private boolean isKeptAlive;

    private boolean ignoresInput;

    private static final class PendingRequest {
        private final Router.Match match;
        private final Rights rights;
        private final boolean keepAlive;
        private final boolean isHead;
        private final HttpVersion version;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);

        private PendingRequest(Router.Match match, Rights rights, HttpRequest head) {
            this.rights = rights;
            this.match = match;
            this.keepAlive = HttpUtil.isKeepAlive(head);
            this.isHead = head.method().equals(HttpMethod.HEAD);
            this.version = head.protocolVersion();
        }

        private ApiRequest withBody() {
            ApiRequest head = match.request();
            return new ApiRequest(
                    head.pathParameters(), head.queryParameters(), head.headers(), body.toByteArray(), rights);
        }
    }

    HttpConnection(
            Router router,
            AccessControl access,
            HttpConnectionLimits limits,
            Duration timeout,
            Consumer<HttpDropReason> onDrop,
            Logger log,
            RateLimitedLog warnings) {
        this.access = access;
        this.warnings = warnings;
        this.router = router;
        this.limits = limits;
        this.timeout = timeout;
        this.onDrop = onDrop;
        this.log = log;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        channel = context.channel();
        setDeadline(timeout);
        limits.add(channel);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        deadline.cancel(false);
        if (handlerThread == null) {
            releaseBody();
        } else {
            handlerThread.interrupt();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("closing an HTTP connection: {}", cause.getMessage());
        context.close();
    }

    private void setDeadline(Duration duration) {
        if (deadline != null) {
            deadline.cancel(false);
        }
        if (channel.isActive()) {
            deadline = channel.eventLoop().schedule(this::closeOnTimeout, duration.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void closeOnTimeout() {
        if (!isKeptAlive) {
            onDrop.accept(HttpDropReason.TIMEOUT);
        }
        channel.close();
    }

    // --- reading a request, on the event loop

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) throws IOException {
        if (!ignoresInput && part instanceof HttpRequest head) {
            readHead(head);
        }
        if (!ignoresInput && request != null && part instanceof HttpContent content) {
            readBody(content);
        }
    }

    private void readHead(HttpRequest head) {
        isKeptAlive = false;
        rights = access.anonymousRights();
        Throwable failure = head.decoderResult().cause();
        if (failure != null) {
            reject(malformed(failure), HttpDropReason.MALFORMED);
            return;
        }
        Optional<HttpError> invalidHost = OriginCheck.invalidHost(head);
        if (invalidHost.isPresent()) {
            reject(invalidHost.get(), HttpDropReason.MALFORMED);
            return;
        }
        try {
            Router.Match match = router.match(head);
            if (!tryAuthenticate(match)) {
                return;
            }
            request = new PendingRequest(match, rights, head);
            setDeadline(timeout);
            if (HttpUtil.is100ContinueExpected(head)) {
                channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
            }
        } catch (HttpError error) {
            HttpResponseStatus status = HttpResponseStatus.valueOf(error.status());
            boolean hasBody = HttpUtil.getContentLength(head, 0L) != 0 || HttpUtil.isTransferEncodingChunked(head);
            if (status.equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)) {
                reject(error, HttpDropReason.MALFORMED);
            } else if (status.equals(HttpResponseStatus.FORBIDDEN)
                    || status.equals(HttpResponseStatus.MISDIRECTED_REQUEST)) {
                reject(error, HttpDropReason.UNTRUSTED_ORIGIN);
            } else {
                // An unread body would be parsed as the next request.
                write(error.toResponse(), !hasBody && HttpUtil.isKeepAlive(head));
            }
        }
    }

    /// Runs before the body is read, so that strangers cannot occupy the memory for bodies.
    private boolean tryAuthenticate(Router.Match match) {
        try {
            rights = access.authenticate(channel, match);
            authorized = match;
            return true;
        } catch (HttpError refused) {
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, refused.getMessage());
            write(refused.toResponse(), false);
            return false;
        }
    }

    /// Ends the current request or stream if the rights of its client have changed.
    void checkRights() {
        try {
            if (authorized == null || access.authenticate(channel, authorized).equals(rights)) {
                return;
            }
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, "the rights of '" + rights.name() + "' have changed");
        } catch (HttpError revoked) {
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, "the access of '" + rights.name() + "' was revoked");
        }
        ignoresInput = true;
        channel.close();
    }

    private void countRefusal(HttpDropReason reason, String message) {
        onDrop.accept(reason);
        warnings.log(reason, "refused an HTTP request from " + Sockets.text(channel.remoteAddress()) + ": " + message);
    }

    private void readBody(HttpContent content) throws IOException {
        int bytes = content.content().readableBytes();
        if (content.decoderResult().isFailure()) {
            reject(malformed(content.decoderResult().cause()), HttpDropReason.MALFORMED);
        } else if (request.body.size() + bytes > request.match.route().maxBodyBytes()) {
            reject(Router.bodyTooLarge(request.match.route()), HttpDropReason.MALFORMED);
        } else if (!reserveBody(bytes)) {
            rejectAsOverloaded(HttpServer.maxBufferedBytes() + " bytes of request bodies");
        } else {
            content.content().readBytes(request.body, bytes);
            if (content instanceof LastHttpContent) {
                startHandler();
            }
        }
    }

    private boolean reserveBody(int bytes) {
        bodyBytes += bytes;
        return limits.reserveBody(bytes);
    }

    private void releaseBody() {
        limits.releaseBody(bodyBytes);
        bodyBytes = 0;
    }

    private static HttpError malformed(Throwable failure) {
        return switch (failure) {
            case TooLongHttpLineException line ->
                HttpError.of(
                        HttpResponseStatus.REQUEST_URI_TOO_LONG,
                        "the request line is too long: the limit is " + HttpServer.MAX_REQUEST_LINE_BYTES + " bytes"
                                + LONG_CURSOR);
            case TooLongHttpHeaderException header ->
                HttpError.of(
                        HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                        "the headers are too long: the limit is " + HttpServer.MAX_HEADER_BYTES + " bytes"
                                + LONG_CURSOR);
            default -> HttpError.of(HttpResponseStatus.BAD_REQUEST, "invalid HTTP request");
        };
    }

    // --- running the handler, on a virtual thread

    /// There is no deadline while the handler runs, because the client has already sent its request.
    private void startHandler() {
        if (!request.match.route().isProbe() && !limits.tryStartRequest(channel)) {
            rejectAsOverloaded(HttpServer.MAX_REQUESTS + " concurrent requests");
            return;
        }
        PendingRequest received = request;
        request = null;
        deadline.cancel(false);
        channel.config().setAutoRead(false);
        limits.markBusy(channel);
        handlerThread = Thread.ofVirtual().name("rumor-http-handler").unstarted(() -> handle(received));
        handlerThread.start();
    }

    private void handle(PendingRequest received) {
        try {
            switch (callHandler(received)) {
                case ApiResponse.Full full -> channel.eventLoop().execute(() -> write(full, received.keepAlive));
                case ApiResponse.Streamed streamed -> stream(received, streamed);
            }
        } catch (RejectedExecutionException serverClosed) {
            return;
        }
    }

    private ApiResponse callHandler(PendingRequest received) {
        Route route = received.match.route();
        try {
            return route.handler().handle(received.withBody());
        } catch (HttpError error) {
            if (error.status() == HttpResponseStatus.FORBIDDEN.code()) {
                channel.eventLoop().execute(() -> countRefusal(HttpDropReason.PERMISSION_DENIED, error.getMessage()));
            }
            return error.toResponse();
        } catch (InterruptedException disconnected) {
            return ApiResponse.problem(
                    HttpResponseStatus.SERVICE_UNAVAILABLE.code(), "the client closed the connection");
        } catch (RuntimeException | Error bug) {
            log.error("internal error while answering {}", route, bug);
            return ApiResponse.problem(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR.code(), "internal error; see the log of this node");
        }
    }

    private void stream(PendingRequest received, ApiResponse.Streamed response) {
        try (ApiResponse.StreamedBody body = response.body()) {
            if (startStream(received, response)) {
                ResponseStream stream = new ResponseStream(this::sendChunk);
                body.writeTo(stream);
                stream.flush();
                channel.eventLoop().execute(this::endStream);
            }
        } catch (ResponseStream.Closed | HttpError | InterruptedException stopped) {
            channel.eventLoop().execute(this::abortStream);
        } catch (RuntimeException | Error bug) {
            log.error("internal error in the middle of the response to {}", received.match.route(), bug);
            channel.eventLoop().execute(this::abortStream);
        }
    }

    private boolean startStream(PendingRequest received, ApiResponse.Streamed response) throws InterruptedException {
        try {
            return CompletableFuture.supplyAsync(() -> writeStreamHead(received, response), channel.eventLoop())
                    .get();
        } catch (ExecutionException failed) {
            throw new IllegalStateException(failed.getCause());
        }
    }

    /// Completes when the socket has accepted the chunk.
    private CompletableFuture<Void> sendChunk(byte[] chunk) {
        CompletableFuture<Void> sent = new CompletableFuture<>();
        try {
            channel.eventLoop().execute(() -> writeChunk(chunk, sent));
        } catch (RejectedExecutionException serverClosed) {
            sent.completeExceptionally(serverClosed);
        }
        return sent;
    }

    // --- writing the response, on the event loop

    private void reject(HttpError error, HttpDropReason reason) {
        onDrop.accept(reason);
        write(error.toResponse(), false);
    }

    private void rejectAsOverloaded(String limit) {
        reject(
                HttpError.of(HttpResponseStatus.SERVICE_UNAVAILABLE, "this node is overloaded: the limit is " + limit),
                HttpDropReason.OVERLOAD);
    }

    private void write(ApiResponse.Full response, boolean keepAlive) {
        ignoresInput |= !keepAlive;
        authorized = null;
        if (rights.equals(AccessControl.ANONYMOUS)) {
            // A stranger that does not read its response must not keep other clients out.
            limits.markIdle(channel);
        } else {
            limits.markBusy(channel);
        }
        channel.config().setAutoRead(false);
        request = null;
        handlerThread = null;
        releaseBody();
        setDeadline(timeout);
        limits.setUnsentBytes(channel, response.body().length);
        channel.writeAndFlush(encode(response, keepAlive)).addListener(written -> {
            limits.setUnsentBytes(channel, 0);
            limits.markIdle(channel);
            if (!written.isSuccess()) {
                channel.close();
            } else if (keepAlive) {
                isKeptAlive = true;
                setDeadline(timeout);
                channel.config().setAutoRead(true);
            } else {
                closeAfterResponse();
            }
        });
    }

    private static FullHttpResponse encode(ApiResponse.Full response, boolean keepAlive) {
        FullHttpResponse encoded = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(response.status()),
                Unpooled.wrappedBuffer(response.body()));
        setCommonHeaders(encoded, response.type());
        response.headers().forEach(encoded.headers()::set);
        encoded.headers().set(HttpHeaderNames.CONTENT_LENGTH, response.body().length);
        HttpUtil.setKeepAlive(encoded, keepAlive);
        return encoded;
    }

    private static void setCommonHeaders(HttpResponse response, String type) {
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("x-content-type-options", "nosniff")
                .set("cross-origin-resource-policy", "same-origin");
    }

    /// The connection closes after a streamed response. Until then, input is read only to detect that the client
    /// disconnects.
    ///
    /// @return whether the body must be written
    private boolean writeStreamHead(PendingRequest received, ApiResponse.Streamed response) {
        if (received.isHead) {
            write(ApiResponse.ok(response.type(), ""), false);
            return false;
        }
        if (!limits.tryStartStream(channel)) {
            rejectAsOverloaded(HttpServer.MAX_STREAMS + " concurrent streams");
            return false;
        }
        ignoresInput = true;
        releaseBody();
        channel.config().setAutoRead(true);
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        setCommonHeaders(head, response.type());
        HttpUtil.setTransferEncodingChunked(head, received.version.equals(HttpVersion.HTTP_1_1));
        HttpUtil.setKeepAlive(head, false);
        channel.writeAndFlush(head);
        return true;
    }

    private void writeChunk(byte[] chunk, CompletableFuture<Void> sent) {
        limits.setUnsentBytes(channel, chunk.length);
        setDeadline(timeout.multipliedBy(STREAM_TIMEOUTS));
        channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk)))
                .addListener(written -> {
                    limits.setUnsentBytes(channel, 0);
                    deadline.cancel(false);
                    if (written.isSuccess()) {
                        sent.complete(null);
                    } else {
                        sent.completeExceptionally(written.cause());
                    }
                });
    }

    private void endStream() {
        handlerThread = null;
        setDeadline(timeout);
        channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(written -> {
            limits.markIdle(channel);
            closeAfterResponse();
        });
    }

    /// Closes the connection without the last chunk, so that the client notices the incomplete response.
    private void abortStream() {
        handlerThread = null;
        limits.markIdle(channel);
        channel.close();
    }

    private void closeAfterResponse() {
        ignoresInput = true;
        deadline.cancel(false);
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        (tls == null ? channel.newSucceededFuture() : tls.closeOutbound())
                .addListener(sent -> ((SocketChannel) channel).shutdownOutput());
        channel.config().setAutoRead(true);
        channel.eventLoop().schedule(() -> channel.close(), LINGER.toNanos(), TimeUnit.NANOSECONDS);
    }
}
