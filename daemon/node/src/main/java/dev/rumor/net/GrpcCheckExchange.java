package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.NetUtil;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
/// Calls `grpc.health.v1.Health/Check`. The output omits `grpc-message`, which is text of the server.

@NullMarked
public final class GrpcCheckExchange extends CheckExchange {

    private static final int STREAM = 1;

    /// A flag for compression, and the length of the message.
    private static final int PREFIX_BYTES = 5;

    private static final int MAX_ANSWER_BYTES = 16 << 10;
    private static final String INVALID = "the answer is not a valid gRPC health response";
    private static final List<String> SERVING_STATUSES =
            List.of("UNKNOWN", "SERVING", "NOT_SERVING", "SERVICE_UNKNOWN");

    private final byte[] request;
    private final Function<byte[], OptionalInt> decoder;
    private final ByteArrayOutputStream answer = new ByteArrayOutputStream();

    /// @param encoder returns the request for the name of a service
    /// @param decoder returns the serving status of a valid response
    public GrpcCheckExchange(
            CheckDefinition check, Function<String, byte[]> encoder, Function<byte[], OptionalInt> decoder) {
        super(check);
        this.request = encoder.apply(check.target().replaceFirst("[^/]*/?", ""));
        this.decoder = decoder;
    }

    @Override
    void begin(ChannelPipeline pipeline) {
        Http2ConnectionHandler http2 = new Http2ConnectionHandlerBuilder()
                .server(false)
                .initialSettings(new Http2Settings().pushEnabled(false).maxHeaderListSize(64 << 10))
                .gracefulShutdownTimeoutMillis(0)
                .frameListener(new Frames())
                .build();
        ChannelHandlerContext context = pipeline.addLast(http2).context(http2);
        ByteBuf message =
                Unpooled.buffer().writeByte(0).writeInt(request.length).writeBytes(request);
        http2.encoder().writeHeaders(context, STREAM, headers(), 0, false, context.newPromise());
        http2.encoder().writeData(context, STREAM, message, 0, true, context.newPromise());
        pipeline.flush();
    }

    private Http2Headers headers() {
        InetSocketAddress target = check.endpoint().orElseThrow();
        boolean hasName = check.usesTls() && !check.tlsServerName().isEmpty();
        return new DefaultHttp2Headers()
                .method("POST")
                .scheme(check.usesTls() ? "https" : "http")
                .path("/grpc.health.v1.Health/Check")
                .authority(hasName ? check.tlsServerName() : NetUtil.toSocketAddressString(target))
                .set("content-type", "application/grpc")
                .set("te", "trailers")
                .set("user-agent", "Rumor health check");
    }

    @Override
    void closed() {
        fail("the server closed the connection without a gRPC answer" + (check.usesTls() ? "" : "; it may need TLS"));
    }

    /// An error usually has only one block of headers, which also ends the stream.
    private void read(Http2Headers headers, boolean isLast) {
        int http = headers.getInt(":status", 200);
        int grpc = headers.getInt("grpc-status", -1);
        if (grpc > 0) {
            fail("gRPC error " + grpc + explanation(grpc));
        } else if (http > 200) {
            fail("HTTP status " + http + " instead of a gRPC answer");
        } else if (isLast) {
            OptionalInt status = grpc == 0 ? servingStatus() : OptionalInt.empty();
            status.ifPresentOrElse(this::report, () -> fail(INVALID));
        }
    }

    private static String explanation(int error) {
        return switch (error) {
            case 5 -> ": the server does not know this service";
            case 7, 16 -> ": the server requires credentials";
            case 12 -> ": the server has no health service";
            case 14 -> ": the server is unavailable";
            default -> "";
        };
    }

    private OptionalInt servingStatus() {
        byte[] bytes = answer.toByteArray();
        int length = bytes.length - PREFIX_BYTES;
        return length >= 0 && bytes[0] == 0 && ByteBuffer.wrap(bytes).getInt(1) == length
                ? decoder.apply(Arrays.copyOfRange(bytes, PREFIX_BYTES, bytes.length))
                : OptionalInt.empty();
    }

    private void report(int status) {
        String name = status >= 0 && status < SERVING_STATUSES.size() ? SERVING_STATUSES.get(status) : "UNKNOWN";
        finish(name.equals("SERVING") ? CheckStatus.PASSING : CheckStatus.CRITICAL, "gRPC status " + name);
    }

    private final class Frames extends Http2FrameAdapter {

        /// Netty's decoder calls this variant also for a frame without a priority.
        @Override
        public void onHeadersRead(
                ChannelHandlerContext context,
                int stream,
                Http2Headers headers,
                int dependency,
                short weight,
                boolean isExclusive,
                int padding,
                boolean isLast) {
            read(headers, isLast);
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
            if (isLast || answer.size() + data.readableBytes() > MAX_ANSWER_BYTES) {
                fail(INVALID);
            } else {
                answer.writeBytes(ByteBufUtil.getBytes(data));
            }
            return data.readableBytes() + padding;
        }

        @Override
        public void onRstStreamRead(ChannelHandlerContext context, int stream, long error) {
            fail("the server cancelled the gRPC call");
        }
    }
}
