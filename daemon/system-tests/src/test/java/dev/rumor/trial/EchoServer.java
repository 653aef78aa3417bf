package dev.rumor.trial;

import dev.rumor.tcp.channel.EventLoops;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Answers each request with bare Netty, without a protocol and without a disk.
final class EchoServer implements AutoCloseable {
    private final EventLoops loops = EventLoops.acquire();
    private final Channel server = new ServerBootstrap()
            .group(loops.next())
            .channel(loops.transport.serverChannel())
            .childHandler(new Echo())
            .bind(InetAddress.getLoopbackAddress(), 0)
            .syncUninterruptibly()
            .channel();

    @ChannelHandler.Sharable
    private static final class Echo extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object request) {
            context.writeAndFlush(request, context.voidPromise());
        }
    }

    /// The replies per second if each client has a thread and waits for a reply before it sends the next request.
    double measure(int clients, int bytes, Duration duration) throws Exception {
        long end = System.nanoTime() + duration.toNanos();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            long replies = 0;
            for (Future<Long> each :
                    threads.invokeAll(Collections.<Callable<Long>>nCopies(clients, () -> request(bytes, end)))) {
                replies += each.get();
            }
            return replies * 1e9 / duration.toNanos();
        }
    }

    private long request(int bytes, long end) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            socket.connect(server.localAddress());
            byte[] request = new byte[bytes];
            long replies = 0;
            for (; System.nanoTime() < end; replies++) {
                socket.getOutputStream().write(request);
                socket.getInputStream().readNBytes(request, 0, bytes);
            }
            return replies;
        }
    }

    @Override
    public void close() {
        server.close().syncUninterruptibly();
        EventLoops.release();
    }
}
