package dev.rumor.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.util.AsciiString;
import org.jspecify.annotations.NullMarked;

/// Decodes requests, and counts the memory of their heads. A head can have 64 KiB, which is too much to allow for
/// each of thousands of connections.
@NullMarked
final class RequestDecoder extends HttpRequestDecoder {

    /// Less memory is not counted, because the connection limit already allows for it.
    private static final int MIN_COUNTED_BYTES = 8 << 10;

    /// The objects of a decoded header.
    private static final int HEADER_BYTES = 128;

    private static final HttpDecoderConfig CONFIG = new HttpDecoderConfig()
            .setMaxInitialLineLength(HttpServer.MAX_REQUEST_LINE_BYTES)
            .setMaxHeaderSize(HttpServer.MAX_HEADER_BYTES);

    private final Channel channel;
    private final ByteBudget budget;

    /// The input since the end of the last request, without bodies.
    private long bytes;

    /// Never decreases, because the decoder keeps its buffers.
    private long countedBytes = MIN_COUNTED_BYTES;

    RequestDecoder(Channel channel, ByteBudget budget) {
        super(CONFIG);
        this.channel = channel;
        this.budget = budget;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object input) throws Exception {
        bytes += input instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
        super.channelRead(context, input);
        if (!context.isRemoved()) {
            count(Math.max(bytes, actualReadableBytes()));
        }
    }

    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        bytes += HEADER_BYTES;
        return super.splitHeaderName(line, start, length);
    }

    /// Adds memory that the connection keeps for a request, or subtracts the bytes of a body.
    void adjust(int difference) {
        bytes += difference;
    }

    /// The connection has answered all requests that it has received.
    void requestsAnswered() {
        count(bytes);
        bytes = 0;
    }

    private void count(long used) {
        if (used > countedBytes && channel.isActive()) {
            countedBytes = used;
            budget.set(channel, used);
        }
    }
}
