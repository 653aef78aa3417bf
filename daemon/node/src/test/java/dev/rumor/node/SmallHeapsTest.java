package dev.rumor.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The rules of `SmallHeapsIT`, with small capacities instead of small heaps.
class SmallHeapsTest {

    private static final int SMALL = 64 << 10;
    private static final int LARGE = 3 * SMALL;

    private final TestNodes nodes = new TestNodes();
    private final List<String> written = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void close() {
        nodes.close();
    }

    @ParameterizedTest
    @CsvSource({"10000, 1", "10, 50"})
    void onlyAWriterThatIgnoresAMemberMakesItTooSmall(int bytes, int batch) throws IOException {
        Rumor ignoring = start("ignoring", 2 * LARGE, Map.of("ignore-capacity-of", "small"));
        Map<String, String> seeds = Map.of("seeds", TestNodes.address(ignoring));
        Rumor large = start("large", LARGE, seeds).ready().join();
        Rumor small = start("small", SMALL, seeds).ready().join();
        await().until(() -> keys(large).limitedBy().equals("small")
                && keys(ignoring).limitedBy().equals("large"));

        fill(large, bytes, batch, "the member small has a capacity");
        await().until(() -> nodes.all().stream().allMatch(each -> keys(each).count() == written.size()));
        assertThat(keys(small).memory()).isLessThanOrEqualTo(SMALL);

        fill(ignoring, bytes, batch, "the member large has a capacity");
        await().until(() ->
                keys(small).problem().contains("too small") && keys(large).count() == written.size());
        assertThat(keys(small).memory()).isLessThanOrEqualTo(2 * SMALL);
    }

    @Test
    void aStalledReaderLosesItsSnapshotAndBlocksNoWrite() throws IOException {
        Rumor node = start("alone", SMALL, Map.of());
        fill(node, 10_000, 1, "this node has a capacity");

        List<Iterator<KeyValue>> readers = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            readers.add(node.host().api().openEmbedded().list("").join());
            written.forEach(key -> set(node, List.of(key), 10_000));
        }

        assertThatThrownBy(readers.getFirst()::next).hasMessageContaining("no memory for their old values");
        assertThat(readers.getLast()).toIterable().hasSameSizeAs(written);
    }

    @Test
    void aNodeKeepsSavedKeysThatExceedItsMemory() throws IOException {
        try (Rumor large = start("alone", LARGE, Map.of())) {
            fill(large, 10_000, 1, "this node has a capacity");
        }
        try (Rumor small = start("alone", SMALL, Map.of())) {
            await().until(() -> keys(small).problem().contains("too small"));
        }
        assertThat(start("alone", LARGE, Map.of()).ready().join().list(""))
                .extracting(KeyValue::key)
                .hasSameElementsAs(written);
    }

    private Rumor start(String name, int capacity, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("ephemeral", "false");
        settings.put("data-dir", directory.resolve(name).toString());
        settings.put("key-capacity", capacity / 1024 + "KiB");
        return nodes.start(name, settings);
    }

    private static Health.Keys keys(Rumor node) {
        return node.status().health().keys();
    }

    /// Writes batches of new keys until the node refuses one.
    private void fill(Rumor node, int bytes, int batch, String refusal) {
        int before = written.size();
        assertThatThrownBy(() -> {
                    for (int round = 0; round < 100; round++) {
                        List<String> keys = IntStream.range(written.size(), written.size() + batch)
                                .mapToObj(k -> "k" + k)
                                .toList();
                        set(node, keys, bytes);
                        written.addAll(keys);
                    }
                })
                .hasMessageContaining(refusal);
        assertThat(written).hasSizeGreaterThan(before);
    }

    private static void set(Rumor node, List<String> keys, int bytes) {
        node.write(keys.stream().map(key -> KeyChange.set(key, new byte[bytes])).toList(), Wait.local())
                .join();
    }
}
