package dev.rumor.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.LengthFieldPrepender;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.slf4j.Logger;

/// Answers queries over TCP (RFC 7766). All connections use one thread.
final class DnsConnections extends ChannelInitializer<Channel> {

    private static final int IDLE_SECONDS = 10;
    private static final int LENGTH_BYTES = 2;

    private final DnsResponder responder;
    private final Logger log;

    /// The first connection has been idle for the longest time.
    private final SequencedSet<Channel> open = new LinkedHashSet<>();

    DnsConnections(DnsResponder responder, Logger log) {
        this.responder = responder;
        this.log = log;
    }

    @Override
    protected void initChannel(Channel channel) {
        DnsCounters counters = responder.counters();
        if (open.size() >= DnsServer.MAX_CONNECTIONS) {
            counters.overloads.incrementAndGet();
            open.removeFirst().close();
        }
        open.add(channel);
        counters.connections.set(open.size());
        channel.closeFuture().addListener(_ -> {
            open.remove(channel);
            counters.connections.set(open.size());
        });
        // The timeout follows the decoder, so that only a complete query extends it.
        channel.pipeline()
                .addLast(new LengthFieldBasedFrameDecoder(0xFFFF + LENGTH_BYTES, 0, LENGTH_BYTES, 0, LENGTH_BYTES))
                .addLast(new ReadTimeoutHandler(IDLE_SECONDS))
                .addLast(new FlowControlHandler())
                .addLast(new LengthFieldPrepender(LENGTH_BYTES))
                .addLast(new Queries());
    }

    private final class Queries extends SimpleChannelInboundHandler<ByteBuf> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf query) {
            ByteBuf response = Unpooled.buffer();
            if (open.contains(context.channel())
                    && responder.respond(query, true, response, () -> late -> send(context, late))) {
                open.addLast(context.channel());
                if (response.isReadable()) {
                    send(context, response);
                }
            } else {
                response.release();
                context.close();
            }
        }

        private void send(ChannelHandlerContext context, ByteBuf response) {
            context.writeAndFlush(response);
            if (!context.channel().isWritable()) {
                // Further queries wait until the client reads.
                context.channel().config().setAutoRead(false);
            }
        }

        /// Resumes in a new task, because Netty ignores a flush during the flush that causes this event.
        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            Channel channel = context.channel();
            if (channel.isWritable()) {
                context.executor().execute(() -> channel.config().setAutoRead(channel.isWritable()));
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            DnsServer.logIfUnexpected(cause, log);
            context.close();
        }
    }
}
