package dev.rumor.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.channel.unix.Errors;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds out which side has closed a connection. Only a close by the other side says something about its program:
/// after a timeout, that program can still run behind a partition.
///
/// With epoll, it also closes a TCP connection whose other host has vanished. The host of a frozen program still
/// answers, so that connection stays open. `TCP_USER_TIMEOUT` would close it too, as soon as its buffer is full.
@NullMarked
public final class CloseDetector extends ChannelDuplexHandler {

    /// The manual promises 30 seconds.
    private static final long SILENCE_MILLIS = 25_000;

    private static final long MIN_CHECK_MILLIS = 1_000;
    private static final int PROBE_SECONDS = 5;

    /// The first cause of the end counts, because later calls fail in other ways.
    private boolean hasCause;

    /// The transport calls no handler when it closes a channel after the end of its input.
    private boolean isByOtherSide = true;

    private final ChannelFutureListener afterWrite = written -> failed(written.cause());
    private @Nullable Future<?> nextCheck;

    private CloseDetector() {}

    /// Call this on the event loop of the channel, where the result is meaningful.
    public static CloseDetector addTo(Channel channel) {
        CloseDetector detector = new CloseDetector();
        channel.pipeline().addFirst(detector);
        return detector;
    }

    public boolean isClosedByOtherSide(Channel channel) {
        return !channel.isActive() && isByOtherSide;
    }

    private void ended(boolean isOtherSide) {
        if (!hasCause) {
            hasCause = true;
            isByOtherSide = isOtherSide;
        }
    }

    private void failed(@Nullable Throwable cause) {
        if (cause instanceof IOException error && !(error instanceof ClosedChannelException)) {
            ended(isReset(error));
        }
    }

    /// Without epoll, an error has only a text. If that is translated, the program counts as still running.
    private static boolean isReset(IOException error) {
        if (error instanceof Errors.NativeIoException system) {
            return system.expectedErr() == Errors.ERRNO_ECONNRESET_NEGATIVE
                    || system.expectedErr() == Errors.ERRNO_EPIPE_NEGATIVE;
        }
        String text = String.valueOf(error.getMessage());
        return text.contains("Connection reset") || text.contains("Broken pipe");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        failed(cause);
        context.fireExceptionCaught(cause);
    }

    /// A failed write closes the channel, and reaches [#exceptionCaught] only if it has no promise.
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        context.write(message, promise.isVoid() ? promise : promise.addListener(afterWrite));
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (context.channel().isActive()) {
            ended(false);
        }
        context.close(promise);
    }

    // --- a host that has vanished

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (context.channel() instanceof EpollSocketChannel socket && socket.isActive()) {
            socket.config().setOption(EpollChannelOption.TCP_KEEPIDLE, 2 * PROBE_SECONDS);
            socket.config().setOption(EpollChannelOption.TCP_KEEPINTVL, PROBE_SECONDS);
            socket.config().setOption(ChannelOption.SO_KEEPALIVE, true);
            checkAfter(SILENCE_MILLIS, context, socket);
        }
    }

    /// The timer would keep the channel in memory.
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (nextCheck != null) {
            nextCheck.cancel(false);
        }
    }

    private void checkAfter(long millis, ChannelHandlerContext context, EpollSocketChannel socket) {
        nextCheck = context.executor().schedule(() -> check(context, socket), millis, TimeUnit.MILLISECONDS);
    }

    private void check(ChannelHandlerContext context, EpollSocketChannel socket) {
        if (!socket.isActive()) {
            return;
        }
        EpollTcpInfo tcp = socket.tcpInfo();
        long silence = Math.min(tcp.lastAckRecv(), tcp.lastDataRecv());
        // The answer to a single packet can be lost or on its way. Only an ACK of new data resets `retransmits`.
        boolean isUnanswered = tcp.probes() > 1 || tcp.retransmits() > 1 && tcp.lastDataSent() < silence;
        if (silence >= SILENCE_MILLIS && isUnanswered) {
            ended(false);
            // Neither the kernel nor the TLS handler should go on sending to this host.
            socket.config().setSoLinger(0);
            context.close();
        } else {
            checkAfter(Math.max(MIN_CHECK_MILLIS, SILENCE_MILLIS - silence), context, socket);
        }
    }
}
