package dev.rumor.tcp.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HandshakeThreadTest {

    private final CompletableFuture<Void> release = new CompletableFuture<>();
    private final EmbeddedChannel open = new EmbeddedChannel();
    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void closeAll() {
        release.complete(null);
        nodes.close();
    }

    private void overload() {
        for (int k = 0; k < 10; k++) {
            HandshakeThread.ofDialled(open).execute(release::join);
        }
    }

    @Test
    void existingLinksWorkWhileHandshakesWait(@TempDir Path directory) throws IOException {
        String secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate())
                .toString();
        Rumor first = nodes.start("n1", Map.of("secret-file", secret));
        Map<String, String> joining = Map.of("secret-file", secret, "seeds", TestNodes.address(first));
        Rumor second = nodes.start("n2", joining);
        await().until(() -> TestNodes.seesCompleteCluster(second, 2));

        overload();
        Rumor third = nodes.start("n3", joining);
        first.set("key", "value".getBytes(UTF_8)).join();

        await().until(() -> second.get("key").isPresent());
        assertThat(HandshakeThread.isOverloaded()).isTrue();
        assertThat(third.status().connected()).isZero();

        release.complete(null);

        await().until(() -> TestNodes.seesCompleteCluster(third, 3));
    }

    @Test
    void begunHandshakesContinueFirstAndThenTheNewestOneBegins() {
        Executor begun = HandshakeThread.ofAccepted(new EmbeddedChannel());
        CompletableFuture.runAsync(() -> {}, begun).join();
        List<String> order = new CopyOnWriteArrayList<>();
        overload();
        HandshakeThread.ofAccepted(new EmbeddedChannel()).execute(() -> order.add("old"));
        begun.execute(() -> order.add("begun"));
        HandshakeThread.ofDialled(new EmbeddedChannel()).execute(() -> order.add("dialled"));
        HandshakeThread.ofAccepted(new EmbeddedChannel()).execute(() -> order.add("new"));

        release.complete(null);

        await().until(() -> order.size() == 4);
        assertThat(order).containsExactly("begun", "dialled", "new", "old");
    }

    @Test
    void aClosedConnectionCausesNoFurtherWork() {
        EmbeddedChannel closed = new EmbeddedChannel();
        AtomicInteger steps = new AtomicInteger();
        overload();
        HandshakeThread.ofDialled(closed).execute(steps::incrementAndGet);
        closed.close();

        release.complete(null);
        CompletableFuture.runAsync(() -> {}, HandshakeThread.ofDialled(open)).join();

        assertThat(steps).hasValue(0);
        assertThat(HandshakeThread.isOverloaded()).isFalse();
    }
}
