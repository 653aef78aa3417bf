package dev.rumor.dns;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// Answers queries over UDP.
final class DnsDatagrams extends SimpleChannelInboundHandler<DatagramPacket> {

    private final DnsResponder responder;
    private final Logger log;

    /// Many small writes are fastest in an array.
    private final ByteBuf response = Unpooled.buffer();

    DnsDatagrams(DnsResponder responder, Logger log) {
        this.responder = responder;
        this.log = log;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, DatagramPacket query) {
        if (!context.channel().isWritable()) {
            context.flush();
        }
        if (!context.channel().isWritable()) {
            responder.counters().overloads.incrementAndGet();
        } else if (responder.respond(query.content(), false, response.clear(), () -> sender(context, query.sender()))
                && response.isReadable()) {
            ByteBuf copy = context.alloc().ioBuffer(response.readableBytes()).writeBytes(response);
            context.write(new DatagramPacket(copy, query.sender()));
        }
    }

    private static Consumer<ByteBuf> sender(ChannelHandlerContext context, InetSocketAddress client) {
        return late -> context.writeAndFlush(new DatagramPacket(late, client));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.flush();
    }

    /// All clients share the channel, so it stays open.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        DnsServer.logIfUnexpected(cause, log);
    }
}
