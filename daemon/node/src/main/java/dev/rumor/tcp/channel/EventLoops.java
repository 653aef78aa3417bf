package dev.rumor.tcp.channel;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.kqueue.KQueue;
import io.netty.channel.kqueue.KQueueEventLoopGroup;
import io.netty.channel.kqueue.KQueueServerSocketChannel;
import io.netty.channel.kqueue.KQueueSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The event loops of this process. Each one has a thread. Each node uses one event loop for its lifetime, and
/// several nodes can share it. One further loop serves the clients of all nodes. The threads start with the first
/// node and end with the last.
///
/// io_uring is not used: many container runtimes forbid it, and [FlushQueue] already provides its main
/// advantage, fewer system calls.
public final class EventLoops {

    /// Applications can name this logger in their settings, so its name does not follow the package.
    private static final Logger LOG = LoggerFactory.getLogger("dev.rumor.tcp.EventLoops");
    private static final int THREADS = Math.clamp(Runtime.getRuntime().availableProcessors(), 1, 8);

    private static EventLoops shared;
    private static int users;

    public final Transport transport = Transport.best();
    private final EventLoopGroup group = transport.newGroup(THREADS, new DefaultThreadFactory("rumor-loop", true));
    private final EventLoopGroup clients = transport.newGroup(1, new DefaultThreadFactory("rumor-clients", true));

    private EventLoops() {
        LOG.debug("using {} for network I/O", transport);
    }

    /// Call [#release] when the event loops are no longer needed.
    public static synchronized EventLoops acquire() {
        if (users++ == 0) {
            shared = new EventLoops();
        }
        return shared;
    }

    public static synchronized void release() {
        if (--users == 0) {
            shared.group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            shared.clients.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            shared = null;
        }
    }

    public EventLoop next() {
        return group.next();
    }

    /// The loop that accepts connections and serves clients. No node runs on it.
    public EventLoop forClients() {
        return clients.next();
    }

    public enum Transport {
        EPOLL,
        KQUEUE,
        NIO;

        static Transport best() {
            if (Epoll.isAvailable()) {
                return EPOLL;
            }
            return KQueue.isAvailable() ? KQUEUE : NIO;
        }

        /// Netty 4.2 deprecates these classes, but their replacement does not exist in 4.1, which Spring Boot 3 uses.
        /// A switch expression would refer to their common superclass in 4.2.
        @SuppressWarnings("deprecation")
        EventLoopGroup newGroup(int threads, ThreadFactory factory) {
            if (this == EPOLL) {
                return new EpollEventLoopGroup(threads, factory);
            }
            if (this == KQUEUE) {
                return new KQueueEventLoopGroup(threads, factory);
            }
            return new NioEventLoopGroup(threads, factory);
        }

        public Class<? extends ServerChannel> serverChannel() {
            return switch (this) {
                case EPOLL -> EpollServerSocketChannel.class;
                case KQUEUE -> KQueueServerSocketChannel.class;
                case NIO -> NioServerSocketChannel.class;
            };
        }

        public Class<? extends Channel> clientChannel() {
            return switch (this) {
                case EPOLL -> EpollSocketChannel.class;
                case KQUEUE -> KQueueSocketChannel.class;
                case NIO -> NioSocketChannel.class;
            };
        }
    }
}
