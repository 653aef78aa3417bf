package dev.rumor.tcp.peers;

import dev.rumor.client.Address;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.tcp.channel.Channels;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/// Sends one frame to each address of a peer, for the [AddressCheck] of that peer. Runs on the node's event loop.
@NullMarked
final class AddressProbe {

    private static final int MAX_ADDRESSES_PER_NAME = 4;

    private final Channels channels;
    private final PeerConnection peer;
    private final byte[] frame;
    private final Runnable onEnd;

    /// The number of unfinished lookups and connections.
    private int pending;

    AddressProbe(Channels channels, PeerConnection peer, byte[] frame, Runnable onEnd) {
        this.channels = channels;
        this.peer = peer;
        this.frame = frame;
        this.onEnd = onEnd;
    }

    /// @param addresses at least one
    void start(List<Address> addresses, Executor loop) {
        // An unknown host name is no problem while another address works. Otherwise, the peer logs a warning.
        NameResolver resolver = new NameResolver(new RateLimitedLog(warning -> {}, System::nanoTime));
        pending = addresses.size();
        addresses.forEach(each -> resolver.resolve(each, loop, this::resolved));
    }

    private void resolved(List<InetSocketAddress> all) {
        if (peer.channel.isActive() && !peer.isClosing()) {
            all.stream().limit(MAX_ADDRESSES_PER_NAME).forEach(this::connect);
        }
        finishStep();
    }

    /// [Channels] closes the connection if no answer arrives.
    private void connect(InetSocketAddress address) {
        pending++;
        ChannelFuture connecting = channels.connect(address);
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                Channel channel = connecting.channel();
                channel.pipeline().addLast(new CloseAfterAnswer());
                channel.writeAndFlush(Unpooled.wrappedBuffer(frame));
                channel.closeFuture().addListener(closed -> finishStep());
            } else {
                finishStep();
            }
        });
    }

    private void finishStep() {
        if (--pending == 0) {
            onEnd.run();
        }
    }

    private static final class CloseAfterAnswer extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf answer) {
            context.close();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
