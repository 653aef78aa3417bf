package dev.rumor.tcp.peers;

import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import dev.rumor.security.Identity;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.Handover;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/// Opens a connection and authenticates the peer on the event loop that also does this for accepted connections. The
/// handshake has four round trips, and each would otherwise wait for the work of a busy node.
@NullMarked
final class SecureDial extends ChannelInboundHandlerAdapter {

    /// Runs on the node's event loop. Each attempt ends with one of the last three methods.
    interface Listener {
        void established();

        void connectFailed(Throwable cause);

        void handshakeFailed();

        /// The connection now belongs to the node's event loop.
        void opened(Channel channel);
    }

    private final Channels from;
    private final Channels to;
    private final Executor node;
    private final Listener listener;
    private boolean hasFailed;

    /// Belongs to the node's event loop.
    private boolean isOpened;

    /// @param from authenticates the connection
    /// @param to the connections of the node
    /// @param node runs a task on the event loop of `to`
    SecureDial(Channels from, Channels to, Executor node, Listener listener) {
        this.from = from;
        this.to = to;
        this.node = node;
        this.listener = listener;
    }

    void start(InetSocketAddress address) {
        from.loop().execute(() -> {
            ChannelFuture connecting = from.connect(address);
            connecting.addListener(done -> {
                if (done.isSuccess()) {
                    established(connecting.channel());
                } else {
                    node.execute(() -> listener.connectFailed(done.cause()));
                }
            });
        });
    }

    private void established(Channel channel) {
        node.execute(listener::established);
        channel.pipeline().addLast(this);
        channel.closeFuture().addListener(closed -> node.execute(this::closed));
    }

    private void closed() {
        if (!isOpened) {
            listener.handshakeFailed();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Identity) {
            Handover.move(context.channel(), from, to, channel -> {
                isOpened = true;
                listener.opened(channel);
            });
            context.pipeline().remove(this);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        if (Sockets.cause(thrown) instanceof SSLException refused && !hasFailed) {
            String peer = Sockets.text(context.channel().remoteAddress());
            from.drops()
                    .add(
                            DropReason.AUTHENTICATION_FAILED,
                            "closed the connection to " + peer + ": " + Sockets.tlsReason(refused));
        }
        hasFailed = true;
        context.close();
    }
}
