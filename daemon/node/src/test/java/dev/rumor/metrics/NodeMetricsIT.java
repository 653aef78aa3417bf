package dev.rumor.metrics;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the metrics of an embedded node in the registry of an application.
class NodeMetricsIT {

    private final TestNodes nodes = new TestNodes();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final NodeMetrics metrics = new NodeMetrics();

    @AfterEach
    void closeNodes() {
        nodes.close();
    }

    @Test
    void allMetersHaveValuesAfterTheStart(@TempDir Path directory) throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of("ephemeral", "false", "data-dir", directory.toString()), metrics);
        nodes.start("n2", node);
        node.broadcast("news", new byte[1_000]).join();
        await().untilAsserted(() -> {
            assertThat(gauge("rumor.records")).isEqualTo(1);
            assertThat(gauge("rumor.members", "state", "active")).isEqualTo(2);
            assertThat(gauge("rumor.links", "state", "connected")).isEqualTo(1);
            assertThat(gauge("rumor.queue", "queue", "log")).isGreaterThan(1_000);
            assertThat(gauge("rumor.queue", "queue", "peers")).isEqualTo(1);
            assertThat(gauge("rumor.disk")).isGreaterThan(1_000);
            assertThat(gauge("rumor.node.info", "node", "n1")).isEqualTo(1);
            assertThat(counter("rumor.records.broadcast")).isEqualTo(1);
        });
        List<Meter.Id> unknown = registry.getMeters().stream()
                .filter(meter -> meter.measure().iterator().hasNext()
                        && Double.isNaN(meter.measure().iterator().next().getValue()))
                .map(Meter::getId)
                .toList();
        assertThat(unknown).isEmpty();
    }

    @Test
    void theKeysAreShownWithTheirLimits() throws IOException {
        metrics.bindTo(registry);
        Rumor node =
                nodes.start("n1", Map.of("max-keys", "10", "max-keys-bytes", "4MiB", "key-capacity", "2MiB"), metrics);
        node.set("k", new byte[1_000]).join();
        await().until(() -> gauge("rumor.keys") == 1);
        assertThat(gauge("rumor.keys.limit")).isEqualTo(10);
        assertThat(gauge("rumor.keys.size")).isEqualTo(1_401);
        assertThat(gauge("rumor.keys.size.limit")).isEqualTo(4 << 20);
        assertThat(gauge("rumor.keys.memory")).isEqualTo(1_401);
        assertThat(gauge("rumor.keys.memory.limit")).isEqualTo(2 << 20);
        assertThat(gauge("rumor.keys.too.small")).isZero();
    }

    @Test
    void refusedConnectionsAreCounted() throws IOException {
        metrics.bindTo(registry);
        Rumor node = nodes.start("n1", Map.of(), metrics);
        try (Socket socket = new Socket(node.address().host(), node.address().port())) {
            socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII));
            await().until(() -> counter("rumor.drops", "reason", "unexpected_http") == 1);
        }
    }

    @Test
    void aRegistryCanBeBoundLaterAndRemainsOpenWhenTheNodeEnds() throws IOException {
        Rumor node = nodes.start("n1", Map.of(), metrics);
        node.broadcast("", new byte[1]).join();
        metrics.bindTo(registry);
        await().until(() -> gauge("rumor.records") == 1);
        node.close();
        assertThat(registry.isClosed()).isFalse();
        assertThat(counter("rumor.records.broadcast")).isEqualTo(1);
    }

    private double gauge(String name, String... tags) {
        return registry.get(name).tags(tags).gauge().value();
    }

    private double counter(String name, String... tags) {
        return registry.get(name).tags(tags).functionCounter().count();
    }
}
