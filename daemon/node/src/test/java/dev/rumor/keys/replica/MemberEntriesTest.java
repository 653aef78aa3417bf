package dev.rumor.keys.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestNodes;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class MemberEntriesTest {

    private final AtomicInteger writes = new AtomicInteger();

    /// Always wants a new value.
    private final class Owner implements MemberEntries.Owner<Integer> {

        @Override
        public Map<String, Integer> wanted() {
            return Map.of("name", writes.get());
        }

        @Override
        public CompletableFuture<Void> write(Map<String, Optional<byte[]>> changes, boolean isLimited) {
            writes.incrementAndGet();
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void changed(Predicate<String> hosts) {}
    }

    /// A slow machine only makes the time longer.
    @Test
    void aClientCannotFloodTheClusterWithChanges() throws IOException {
        try (TestNodes nodes = new TestNodes()) {
            AssembledNode node = AssembledNode.of(nodes.start("n1").ready().join());
            TcpHost host = node.tcp();
            var kind = new MemberEntries.Kind<Integer>("test/", _ -> Optional.empty(), _ -> new byte[0], _ -> 0);
            var entries = new MemberEntries<>(host, node.api().keys().owned(), "n1", kind, new Owner());
            long start = System.nanoTime();
            host.tryPost(() -> entries.entriesChanged(List.of(), true));
            while (writes.get() < 1_024 + 5) {
                entries.publish().join();
            }
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(900));
        }
    }
}
