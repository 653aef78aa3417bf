package dev.rumor.tcp.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.node.TestNodes;
import dev.rumor.tcp.channel.EventLoops;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DialQueueTest {

    private final EventLoop connecting = EventLoops.acquire().forClients();
    private final TestNodes nodes = new TestNodes();
    private final CompletableFuture<Void> firstStall = new CompletableFuture<>();
    private final CompletableFuture<Void> secondStall = new CompletableFuture<>();
    private final List<ServerSocketChannel> seeds = new ArrayList<>();
    private final List<SocketChannel> accepted = new ArrayList<>();
    private final Set<ServerSocketChannel> dialled = new HashSet<>();

    @AfterEach
    void closeAll() throws IOException {
        firstStall.complete(null);
        secondStall.complete(null);
        try {
            nodes.close();
        } finally {
            EventLoops.release();
        }
        for (SocketChannel each : accepted) {
            each.close();
        }
        for (ServerSocketChannel each : seeds) {
            each.close();
        }
    }

    @Test
    void aLateThreadGetsNoFurtherDials(@TempDir Path directory) throws IOException, InterruptedException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        nodes.start("n1", Map.of("secret-file", secret.toString(), "seeds", silentSeeds(4 * DialQueue.PLACES)));
        await().until(() -> countDialledSeeds() >= DialQueue.PLACES);

        stall(connecting, firstStall).join();
        int before = countDialledSeeds();
        Thread.sleep(DialQueue.HANDSHAKE_TIME.plus(DialQueue.CONNECT_TIME.multipliedBy(10)));

        // Netty connects in a second task, so this stall begins just after the dials that have waited.
        CompletableFuture<Void> stalled =
                stall(task -> connecting.execute(() -> connecting.execute(task)), secondStall);
        firstStall.complete(null);
        stalled.join();
        assertThat(countDialledSeeds() - before).isLessThanOrEqualTo(DialQueue.PLACES);

        secondStall.complete(null);
        await().until(() -> countDialledSeeds() == seeds.size());
    }

    /// The result completes when the stall has begun.
    private static CompletableFuture<Void> stall(Executor thread, CompletableFuture<Void> end) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        thread.execute(() -> {
            begun.complete(null);
            end.join();
        });
        return begun;
    }

    private String silentSeeds(int count) throws IOException {
        List<String> addresses = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            ServerSocketChannel seed = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0));
            seeds.add(seed);
            seed.configureBlocking(false);
            addresses.add("127.0.0.1:" + seed.socket().getLocalPort());
        }
        return String.join(",", addresses);
    }

    private int countDialledSeeds() throws IOException {
        for (ServerSocketChannel seed : seeds) {
            SocketChannel connection = seed.accept();
            if (connection != null) {
                accepted.add(connection);
                dialled.add(seed);
            }
        }
        return dialled.size();
    }
}
