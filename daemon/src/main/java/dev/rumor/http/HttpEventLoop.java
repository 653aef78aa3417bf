package dev.rumor.http;

import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/// The event loop that all HTTP servers of this process share. It starts with the first server and stops with
/// the last.
///
/// Epoll is preferred because NIO releases a closed port only when the selector runs again.
final class HttpEventLoop {

    private static final boolean EPOLL = Epoll.isAvailable();

    private static MultiThreadIoEventLoopGroup group;
    private static int users;

    private HttpEventLoop() {}

    /// Each call needs a call of [#release].
    static synchronized EventLoop acquire() {
        if (users++ == 0) {
            group = new MultiThreadIoEventLoopGroup(
                    1,
                    new DefaultThreadFactory("rumor-http", true),
                    EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        }
        return group.next();
    }

    static synchronized void release() {
        if (--users == 0) {
            group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    static Class<? extends ServerChannel> channelType() {
        return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }
}
