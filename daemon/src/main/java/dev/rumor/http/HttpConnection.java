package dev.rumor.http;

import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.net.CloseDetector;
import dev.rumor.net.Loops;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.net.Sockets;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// One connection. It serves one request at a time, on the HTTP event loop. A client has a limited time to complete
/// a request, and the same time to receive the response.
///
/// The connection continues to read while a request waits, so that it notices when the client disconnects. It stops
/// reading only if the client sends another request before the response.
final class HttpConnection extends ChannelInboundHandlerAdapter implements ResponseStream.Output {

    /// A client may pause reading a streamed response for this many timeouts, for example to show it in a pager.
    private static final int STREAM_TIMEOUTS = 10;

    /// After a response that ends the connection, input is read and discarded for this time. Closing the socket
    /// at once would send a reset, and the client would lose the response.
    private static final Duration LINGER = Duration.ofSeconds(2);

    /// The objects of a part of a request that waits in [#backlog].
    private static final int BACKLOG_ENTRY_BYTES = 256;

    private static final byte[] NO_BODY = {};

    /// The objects that all connections of a server share.
    ///
    /// @param events schedules event streams
    /// @param lists schedules other streamed responses, which must not wait for thousands of event streams
    /// @param headers returns the headers that every response gets at the moment
    record Shared(
            Router router,
            Dialect dialect,
            AccessControl access,
            HttpConnectionLimits limits,
            StreamScheduler events,
            StreamScheduler lists,
            Duration timeout,
            Consumer<HttpDropReason> onDrop,
            Logger log,
            RateLimitedLog warnings,
            Supplier<Map<String, String>> headers) {}

    /// The rights cannot change, because [#checkRights] then closes the connection.
    private record Client(Rights rights, Channel channel) implements Principal {

        @Override
        public boolean isOnThisHost() {
            return Sockets.isSameHost(channel.localAddress(), channel.remoteAddress());
        }

        @Override
        public String address() {
            return Sockets.text(channel.remoteAddress());
        }
    }

    private final Shared server;
    private final Channel channel;
    private final Deadline deadline;
    private HttpConnectionLimits.Slot slot;

    /// Null during a streamed response, after which the connection closes.
    private RequestDecoder decoder;

    /// The route of the request that has not been answered yet, or null, and the credentials of this request.
    private Route route;

    private String authorization;
    private Rights rights;
    private boolean keepAlive;
    private boolean isHead;
    private boolean isHttp11;

    /// The request whose body is being read, or null.
    private Router.Match reading;

    private byte[] body = NO_BODY;
    private int bodyBytes;

    /// The request whose handler has started, and the future for which it waits; or null.
    private ApiRequest running;

    /// Whether the request waits for the grants that the node has missed. It gets its rights afterwards.
    private boolean isDelayed;

    private CompletableFuture<?> awaited;
    private ResponseStream stream;
    private @Nullable CloseDetector closeDetector;

    /// From the end of a request until the socket has accepted its response.
    private boolean isAnswering;

    /// The input that has arrived during this time, or null.
    private Queue<Object> backlog;

    private boolean isReadingBacklog;

    /// The last request was answered, and the next has not started, or the connection is closing. Closing such a
    /// connection is not counted as a drop.
    private boolean isKeptAlive;

    private boolean ignoresInput;

    HttpConnection(Shared server, Channel channel, RequestDecoder decoder) {
        this.server = server;
        this.channel = channel;
        this.decoder = decoder;
        this.deadline = new Deadline(channel, this::closeOnTimeout);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        deadline.set(server.timeout);
        slot = server.limits.add(channel);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        deadline.stopTimer();
        if (stream != null && closeDetector != null && closeDetector.isClosedByOtherSide(channel)) {
            stream.closedByClient();
        }
        ignoreInput();
        endRequest();
        closeStream();
        server.limits.unsent().release(channel);
        server.limits.heads().release(channel);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        server.log.debug("closing an HTTP connection: {}", cause.getMessage());
        context.close();
    }

    private void closeOnTimeout() {
        if (!isKeptAlive) {
            server.onDrop.accept(HttpDropReason.TIMEOUT);
        }
        channel.close();
    }

    // --- reading a request

    @Override
    public void channelRead(ChannelHandlerContext context, Object part) {
        if (ignoresInput || !channel.isActive()) {
            ReferenceCountUtil.release(part);
        } else if (isAnswering || backlog != null) {
            backlog = backlog == null ? new ArrayDeque<>() : backlog;
            backlog.add(part);
            decoder.adjust(BACKLOG_ENTRY_BYTES);
            channel.config().setAutoRead(false);
        } else {
            read(part);
        }
    }

    private void read(Object part) {
        try {
            if (part instanceof HttpRequest head) {
                readHead(head);
            }
            if (reading != null && part instanceof HttpContent content) {
                readBody(content);
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    /// A loop, because a recursion would be as deep as the number of requests that are answered at once.
    private void readBacklog() {
        if (isReadingBacklog) {
            return;
        }
        isReadingBacklog = true;
        while (backlog != null && !isAnswering) {
            Object part = backlog.poll();
            if (part == null) {
                backlog = null;
                decoder.requestsAnswered();
                channel.config().setAutoRead(true);
            } else {
                read(part);
            }
        }
        isReadingBacklog = false;
    }

    /// Input is still read, to detect that the client disconnects.
    private void ignoreInput() {
        ignoresInput = true;
        if (backlog != null) {
            backlog.forEach(ReferenceCountUtil::release);
            backlog = null;
            channel.config().setAutoRead(true);
        }
        if (decoder != null && channel.isActive()) {
            channel.pipeline().remove(decoder);
            server.limits.heads().release(channel);
        }
        decoder = null;
    }

    private void readHead(HttpRequest head) {
        isKeptAlive = false;
        rights = server.access.anonymousRights();
        keepAlive = HttpUtil.isKeepAlive(head);
        isHead = head.method().equals(HttpMethod.HEAD);
        isHttp11 = head.protocolVersion().equals(HttpVersion.HTTP_1_1);
        HttpError malformed = server.router.malformed(head);
        if (malformed != null) {
            reject(malformed, HttpDropReason.MALFORMED);
            return;
        }
        boolean hasBody = HttpUtil.getContentLength(head, 0L) != 0 || HttpUtil.isTransferEncodingChunked(head);
        try {
            Router.Match match = server.router.match(head);
            if (tryAuthenticate(match, head)) {
                reading = match;
                if (hasBody) {
                    expectBody(head);
                }
            }
        } catch (HttpError error) {
            if (error.code() == ErrorCode.TOO_LARGE) {
                reject(error, HttpDropReason.MALFORMED);
            } else if (error.code() == ErrorCode.DENIED) {
                reject(error, HttpDropReason.UNTRUSTED_ORIGIN);
            } else {
                // An unread body would be parsed as the next request.
                keepAlive &= !hasBody;
                write(server.dialect.render(error));
            }
        }
    }

    private void expectBody(HttpRequest head) {
        deadline.set(server.timeout);
        if (HttpUtil.is100ContinueExpected(head)) {
            channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    /// Runs before the body is read, so that strangers cannot occupy the memory for bodies.
    private boolean tryAuthenticate(Router.Match match, HttpRequest head) {
        Route requested = match.route();
        try {
            authorization = server.access.authorization(match);
            server.access.checkEncryption(channel, requested, head);
            Optional<ApiResponse.Full> constant = server.access.answerForStranger(channel, match, authorization);
            if (constant.isPresent()) {
                keepAlive = false;
                write(constant.get());
                return false;
            }
            rights = server.access.authenticate(channel, requested, authorization);
            route = requested;
            return true;
        } catch (HttpError refused) {
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, refused.getMessage());
            requested.onRefusal().accept(match.queryParameters());
            keepAlive = false;
            write(server.dialect.render(refused));
            return false;
        }
    }

    /// Ends the current request or stream if the rights of its client have changed.
    void checkRights() {
        try {
            if (route == null
                    || isDelayed
                    || server.access.authenticate(channel, route, authorization).equals(rights)) {
                return;
            }
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, "the rights of '" + rights.name() + "' have changed");
        } catch (HttpError revoked) {
            countRefusal(HttpDropReason.AUTHENTICATION_FAILED, "the access of '" + rights.name() + "' was revoked");
        }
        // With TLS, closing takes some time. The client must receive no more data during this time.
        ignoreInput();
        endRequest();
        closeStream();
        channel.close();
    }

    private void countRefusal(HttpDropReason reason, String message) {
        server.onDrop.accept(reason);
        server.warnings.log(
                reason, "refused an HTTP request from " + Sockets.text(channel.remoteAddress()) + ": " + message);
    }

    private void readBody(HttpContent content) {
        ByteBuf data = content.content();
        int offset = bodyBytes;
        int bytes = data.readableBytes();
        decoder.adjust(-bytes);
        if (content.decoderResult().isFailure()) {
            reject(Router.malformed(content.decoderResult().cause()), HttpDropReason.MALFORMED);
        } else if (offset + bytes > route.maxBodyBytes()) {
            reject(Router.bodyTooLarge(route), HttpDropReason.MALFORMED);
        } else if (!reserveBody(bytes)) {
            rejectAsOverloaded(server.limits.limits().bytes() + " bytes of request bodies");
        } else {
            if (bodyBytes > body.length) {
                body = Arrays.copyOf(body, Math.max(bodyBytes, Math.min(2 * body.length, route.maxBodyBytes())));
            }
            data.getBytes(data.readerIndex(), body, offset, bytes);
            if (content instanceof LastHttpContent) {
                startHandler();
            }
        }
    }

    private boolean reserveBody(int bytes) {
        bodyBytes += bytes;
        return server.limits.reserveBody(bytes);
    }

    // --- running the handler

    /// There is no deadline while the request waits, because the client has already sent it.
    private void startHandler() {
        if (!route.isProbe() && !slot.tryStartRequest()) {
            rejectAsOverloaded(server.limits.limits().requests() + " concurrent requests");
            return;
        }
        ApiRequest request = new ApiRequest(
                reading.pathParameters(),
                reading.queryParameters(),
                reading.headers(),
                body.length == bodyBytes ? body : Arrays.copyOf(body, bodyBytes),
                new Client(rights, channel),
                new CompletableFuture<>());
        reading = null;
        body = NO_BODY;
        running = request;
        isAnswering = true;
        deadline.clear();
        RouteHandler handler = route.handler();
        Optional<CompletableFuture<Void>> delay = server.access.delay(route, rights);
        isDelayed = delay.isPresent();
        respond(() -> isDelayed ? ApiResponse.after(delay.get(), _ -> handleDelayed()) : handler.handle(request));
    }

    private ApiResponse handleDelayed() {
        isDelayed = false;
        if (running == null) {
            return null; // the client has disconnected
        }
        rights = server.access.authenticate(channel, route, authorization);
        running = running.withClient(new Client(rights, channel));
        return route.handler().handle(running);
    }

    private void respond(Supplier<ApiResponse> step) {
        ApiResponse response;
        try {
            response = step.get();
        } catch (RuntimeException | Error failure) {
            response = running == null ? null : server.dialect.render(errorOf(failure));
        }
        if (running == null) {
            discard(response);
            return;
        }
        switch (response) {
            case ApiResponse.Full full -> write(full);
            case ApiResponse.Streamed streamed -> startStream(streamed);
            case ApiResponse.Pending<?> pending -> await(pending);
            case ApiResponse.WithStreamPlace next -> {
                if (slot.tryStartStream()) {
                    respond(next.then());
                } else {
                    rejectAsOverloaded(streamLimit());
                }
            }
        }
    }

    private String streamLimit() {
        return server.limits.limits().streams() + " concurrent streams (--http-max-streams)";
    }

    /// The client has disconnected, but the future had already completed.
    private static void discard(ApiResponse response) {
        if (response instanceof ApiResponse.Streamed streamed) {
            streamed.body().close();
        } else if (response instanceof ApiResponse.Pending<?> pending) {
            pending.future().cancel(false);
        }
    }

    private <T> void await(ApiResponse.Pending<T> pending) {
        CompletableFuture<T> future = pending.future();
        Runnable resume = () -> respond(() -> pending.then().apply(future.join()));
        if (future.isDone()) {
            resume.run();
        } else if (pending.isLongPoll() && !slot.tryStartStream()) {
            future.cancel(false);
            rejectAsOverloaded(server.limits.limits().streams() + " blocking queries and streams (--http-max-streams)");
        } else {
            slot.markBusy();
            awaited = future;
            future.whenComplete((result, failure) -> Loops.post(channel.eventLoop(), resume));
        }
    }

    private HttpError errorOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        HttpError error = switch (cause) {
            case HttpError known -> known;
            case NodeException refusal -> HttpError.of(refusal);
            case null, default -> {
                server.log.error("internal error while answering {}", route, failure);
                yield new HttpError(
                        HttpResponseStatus.INTERNAL_SERVER_ERROR,
                        ErrorCode.OUTCOME_UNKNOWN,
                        "internal error; see the log of this node");
            }
        };
        if (error.code() == ErrorCode.DENIED) {
            countRefusal(HttpDropReason.PERMISSION_DENIED, error.getMessage());
            route.onRefusal().accept(running.queryParameters());
        }
        return error;
    }

    private void endRequest() {
        server.limits.releaseBody(bodyBytes);
        bodyBytes = 0;
        body = NO_BODY;
        reading = null;
        if (awaited != null) {
            awaited.cancel(false);
            awaited = null;
        }
        ApiRequest ended = running;
        running = null;
        if (ended != null) {
            ended.answered().complete(null);
        }
    }

    // --- writing a complete response

    private void reject(HttpError error, HttpDropReason reason) {
        server.onDrop.accept(reason);
        keepAlive = false;
        write(server.dialect.render(error));
    }

    private void rejectAsOverloaded(String limit) {
        reject(
                new HttpError(ErrorCode.OVERLOADED, "this node is overloaded: the limit is " + limit),
                HttpDropReason.OVERLOAD);
    }

    private void write(ApiResponse.Full response) {
        write(Responses.full(response, isHead), response.body().length);
    }

    private void write(HttpResponse response, int bytes) {
        endRequest();
        route = null;
        isAnswering = true;
        if (!keepAlive) {
            ignoreInput();
        }
        ChannelFuture written = writeHead(response);
        if (written.isDone()) {
            afterResponse(written);
            return;
        }
        if (rights.equals(AccessControl.ANONYMOUS)) {
            // A stranger that does not read its response must not keep other clients out.
            slot.markIdle();
        } else {
            slot.markBusy();
        }
        deadline.set(server.timeout);
        server.limits.unsent().set(channel, bytes);
        written.addListener(done -> {
            server.limits.unsent().release(channel);
            afterResponse(written);
        });
    }

    private void afterResponse(ChannelFuture written) {
        slot.markIdle();
        if (!written.isSuccess()) {
            channel.close();
        } else if (ignoresInput) {
            closeAfterResponse();
        } else {
            isAnswering = false;
            isKeptAlive = true;
            deadline.set(server.timeout);
            if (backlog == null) {
                decoder.requestsAnswered();
            } else {
                readBacklog();
            }
        }
    }

    private void closeAfterResponse() {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        (tls == null ? channel.newSucceededFuture() : tls.closeOutbound())
                .addListener(sent -> ((SocketChannel) channel).shutdownOutput());
        isKeptAlive = true;
        deadline.set(LINGER);
    }

    private ChannelFuture writeHead(HttpResponse response) {
        server.headers.get().forEach(response.headers()::add);
        if (!keepAlive) {
            response.headers().add(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        } else if (!isHttp11) {
            // Without this confirmation, a client of HTTP/1.0 waits for the end of the connection.
            response.headers().add(HttpHeaderNames.CONNECTION, HttpHeaderValues.KEEP_ALIVE);
        }
        return channel.writeAndFlush(response);
    }

    // --- writing a streamed response, after which the connection closes

    private void startStream(ApiResponse.Streamed response) {
        keepAlive = false;
        if (isHead) {
            response.body().close();
            write(Responses.withoutStream(response.type()), 0);
        } else if (response.isEndless() ? !slot.tryStartStream() : !slot.tryStartList()) {
            response.body().close();
            rejectAsOverloaded(
                    response.isEndless()
                            ? streamLimit()
                            : server.limits.limits().lists() + " concurrent lists");
        } else {
            endRequest();
            ignoreInput();
            slot.markBusy();
            resetOnClose(!response.isEndless());
            // The scheduler of events writes comments, which only their format has.
            StreamScheduler scheduler = response.type().equals(ApiResponse.EVENT_STREAM) ? server.events : server.lists;
            closeDetector = CloseDetector.addTo(channel);
            stream = new ResponseStream(channel, this, response.body(), scheduler, server.limits.unsent());
            scheduler.start(stream);
            writeHead(Responses.streamHead(response, isHttp11));
        }
    }

    /// HTTP/1.0, the default of nginx, has no last chunk. Only a reset shows the client that a list is incomplete.
    private void resetOnClose(boolean resets) {
        if (!isHttp11 && channel.isActive()) {
            channel.config().setOption(ChannelOption.SO_LINGER, resets ? 0 : -1);
        }
    }

    @Override
    public void writeChunk(ByteBuf chunk, long otherBytes, Runnable then) {
        long bytes = chunk.capacity() + otherBytes;
        ChannelFuture written = channel.writeAndFlush(new DefaultHttpContent(chunk));
        if (written.isSuccess()) {
            then.run();
            return;
        }
        if (stream == null || !stream.waitsForClient()) {
            deadline.set(server.timeout.multipliedBy(STREAM_TIMEOUTS));
        }
        server.limits.unsent().set(channel, bytes);
        written.addListener(done -> {
            server.limits.unsent().set(channel, 0);
            deadline.clear();
            if (done.isSuccess()) {
                then.run();
            } else {
                channel.close();
            }
        });
    }

    @Override
    public void endStream() {
        resetOnClose(false);
        closeStream();
        deadline.set(server.timeout);
        ChannelFuture written = channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
        written.addListener(done -> afterResponse(written));
    }

    /// Closes the connection without the last chunk, so that the client notices the incomplete response.
    @Override
    public void abortStream(Throwable cause) {
        if (!(cause instanceof HttpError || cause instanceof NodeException)) {
            server.log.error("internal error in the middle of the response to {}", route, cause);
        }
        closeStream();
        channel.close();
    }

    private void closeStream() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
