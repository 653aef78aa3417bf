package dev.rumor.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RecordId;
import dev.rumor.client.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableRumorTest {

    @TempDir
    private Path directory;

    @Test
    void aRestartedNodeHasItsRecordsAndContinuesItsLog() throws IOException {
        RecordId before;
        try (Rumor node = start(Map.of("name", "n1"))) {
            assertThat(node.dataDir()).hasValue(directory);
            before = broadcast(node, "before");
        }
        try (Rumor node = start(Map.of("name", "n1"))) {
            assertThat(storedRecords(node, 1)).containsExactly("before");
            RecordId after = broadcast(node, "after");
            assertThat(after.origin()).isEqualTo(before.origin());
            assertThat(after.number()).isGreaterThan(before.number());
        }
        try (Rumor node = start(Map.of())) {
            assertThat(node.name()).as("the name in the data directory").isEqualTo("n1");
            assertThat(storedRecords(node, 2)).containsExactly("before", "after");
        }
    }

    @Test
    void aNameThatDiffersFromTheDataDirectoryIsRefused() throws IOException {
        start(Map.of("name", "n1")).close();
        assertThatThrownBy(() -> start(Map.of("name", "n2")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("'n1'")
                .hasMessageContaining("'n2'");
        start(Map.of("name", "n1")).close();
    }

    @Test
    void aNodeThatCannotListenClosesItsDataDirectory() throws IOException {
        try (ServerSocket used = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + used.getLocalPort();
            assertThatThrownBy(() -> start(Map.of("listen", address))).hasMessageContaining("the port is in use");
        }
        start(Map.of()).close();
    }

    @Test
    void onlyOneNodeCanUseADataDirectory() throws IOException {
        try (Rumor node = start(Map.of("name", "n1"))) {
            assertThatThrownBy(() -> start(Map.of("name", "n1")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(directory.toString());
            broadcast(node, "still open");
        }
    }

    private Rumor start(Map<String, String> settings) throws IOException {
        Map<String, String> all =
                new HashMap<>(Map.of("listen", ReservedPorts.address(), "data-dir", directory.toString()));
        all.putAll(settings);
        return Rumor.start(Config.of(all));
    }

    private static RecordId broadcast(Rumor node, String text) {
        return node.broadcast("", text.getBytes(UTF_8)).join();
    }

    /// Waits until the node returns this number of records.
    private static List<String> storedRecords(Rumor node, int count) {
        List<String> records = new CopyOnWriteArrayList<>();
        node.ready().join();
        node.subscribe(ReadOptions.start(), each -> {
            if (each instanceof ReadEvent.Received received) {
                records.add(received.record().text().orElseThrow());
            }
        });
        await().until(() -> records.size() == count);
        return records;
    }
}
