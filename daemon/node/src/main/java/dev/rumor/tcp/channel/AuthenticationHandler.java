package dev.rumor.tcp.channel;

import dev.rumor.client.security.Handshake;
import dev.rumor.security.Authentication;
import dev.rumor.security.Identity;
import dev.rumor.security.NodeSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.PendingWriteQueue;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.AttributeKey;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Arrays;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;

/// Runs the [Authentication] after the TLS handshake. Until it has succeeded, the following handlers receive no
/// data, and their own data waits in a queue. They then receive the [Identity] as an event.
public final class AuthenticationHandler extends ChannelDuplexHandler {

    private static final AttributeKey<Identity> IDENTITY = AttributeKey.valueOf("rumor.identity");

    private final NodeSecurity security;
    private final SslHandler tls;
    private final boolean isServer;

    /// Receives the length of the next message, and then the message.
    private final ByteBuffer input = ByteBuffer.allocate(Short.BYTES + Handshake.MAX_MESSAGE_BYTES);

    private Authentication authentication;
    private PendingWriteQueue unsent;
    private boolean hasEnded;

    private AuthenticationHandler(NodeSecurity security, SslHandler tls, boolean isServer) {
        this.security = security;
        this.tls = tls;
        this.isServer = isServer;
    }

    /// Adds TLS and this handler to a connection.
    ///
    /// @param isServer whether this node has accepted the connection
    /// @param cryptography runs the expensive steps of the TLS handshake
    public static void addTo(Channel channel, NodeSecurity security, boolean isServer, Executor cryptography) {
        // The handler gets no host name, because TLS would send it without encryption.
        SslHandler tls = security.tcpContext(isServer).newHandler(channel.alloc(), cryptography);
        tls.setHandshakeTimeoutMillis(0); // PendingConnections has the only timeout
        channel.pipeline().addLast(tls, new AuthenticationHandler(security, tls, isServer));
    }

    /// The other side of a connection; null without security, and before the authentication has succeeded.
    public static Identity identity(Channel channel) {
        return channel.attr(IDENTITY).get();
    }

    /// For a connection whose other side the operating system has checked.
    public static void setIdentity(Channel channel, Identity other) {
        channel.attr(IDENTITY).set(other);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        unsent = new PendingWriteQueue(context);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        unsent.add(message, promise);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == SslHandshakeCompletionEvent.SUCCESS) {
            start(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void start(ChannelHandlerContext context) {
        if (authentication == null) {
            authentication = new Authentication(
                    security,
                    tls.engine().getSession(),
                    isServer,
                    frame -> context.writeAndFlush(Unpooled.wrappedBuffer(frame)));
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws SSLException {
        ByteBuf data = (ByteBuf) message;
        try {
            start(context);
            while (!hasEnded && readMessage(data)) {
                byte[] complete = Arrays.copyOfRange(input.array(), Short.BYTES, input.position());
                input.clear();
                authentication.receive(complete).ifPresent(other -> succeed(context, other, data));
            }
        } catch (SSLException | RuntimeException refused) {
            hasEnded = true;
            throw refused;
        } finally {
            data.release();
        }
    }

    /// Returns whether a message is complete.
    private boolean readMessage(ByteBuf data) throws SSLException {
        while (data.isReadable()) {
            input.put(data.readByte());
            int size = input.position() < Short.BYTES ? 0 : Short.toUnsignedInt(input.getShort(0));
            if (size > Handshake.MAX_MESSAGE_BYTES) {
                throw Handshake.invalid();
            }
            if (input.position() == Short.BYTES + size) {
                return true;
            }
        }
        return false;
    }

    private void succeed(ChannelHandlerContext context, Identity other, ByteBuf rest) {
        hasEnded = true;
        context.channel().attr(IDENTITY).set(other);
        unsent.removeAndWriteAll();
        context.flush();
        context.pipeline().remove(this);
        context.fireUserEventTriggered(other);
        if (rest.isReadable()) {
            context.fireChannelRead(rest.retain());
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (!unsent.isEmpty()) {
            unsent.removeAndFailAll(new ClosedChannelException());
        }
    }
}
