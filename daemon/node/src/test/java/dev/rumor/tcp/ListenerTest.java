package dev.rumor.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import dev.rumor.host.DropCounter;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.EventLoops;
import dev.rumor.tcp.channel.Handover;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ListenerTest {

    private static final int CONNECTIONS = 100;

    private final EventLoops loops = EventLoops.acquire();
    private final EventLoop loop = loops.next();
    private final Channels channels = new Channels(
            loop, loops.transport, new DropCounter(new RateLimitedLog(message -> {}, System::nanoTime)), null);
    private final Listener listener = new Listener(channels, _ -> {});
    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void close() throws IOException {
        for (Socket each : sockets) {
            each.close();
        }
        listener.stopAccepting();
        loop.submit(channels::closeAll).syncUninterruptibly();
        EventLoops.release();
    }

    @Test
    void waitingConnectionsAreAcceptedInOneIteration() throws IOException {
        InetSocketAddress address = listener.bind(new Address("127.0.0.1", 0), peer -> {}, client -> {});
        for (int k = 0; k < CONNECTIONS; k++) {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), address.getPort()));
        }
        Set<Integer> pending = new TreeSet<>();
        CompletableFuture<Void> all = new CompletableFuture<>();
        loop.execute(() -> {
            listener.startAccepting();
            countInEachIteration(pending, all);
        });
        all.join();
        assertThat(pending).containsExactly(0, CONNECTIONS);
    }

    @Test
    void theDataOfAPeerThatHasClosedItsConnectionReachesTheOtherEventLoop() throws Exception {
        Channels other = new Channels(loops.forClients(), loops.transport, channels.drops(), null);
        CompletableFuture<String> received = new CompletableFuture<>();
        Consumer<Channel> receiver = channel -> {
            if (!channel.isActive()) {
                received.complete("closed too early");
            }
            channel.pipeline().addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                @Override
                protected void channelRead0(ChannelHandlerContext context, ByteBuf data) {
                    String text = data.toString(StandardCharsets.US_ASCII);
                    channel.closeFuture().addListener(closed -> received.complete(text));
                }
            });
        };
        InetSocketAddress address = listener.bind(
                new Address("127.0.0.1", 0), peer -> Handover.move(peer, channels, other, receiver), client -> {});
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
            socket.getOutputStream().write("RUMPlast words".getBytes(StandardCharsets.US_ASCII));
        }
        listener.startAccepting();
        assertThat(received.get()).isEqualTo("last words");
    }

    private void countInEachIteration(Set<Integer> pending, CompletableFuture<Void> all) {
        pending.add(channels.pendingCount());
        if (channels.pendingCount() == CONNECTIONS) {
            all.complete(null);
        } else {
            loop.schedule(() -> countInEachIteration(pending, all), 0, TimeUnit.NANOSECONDS);
        }
    }
}
