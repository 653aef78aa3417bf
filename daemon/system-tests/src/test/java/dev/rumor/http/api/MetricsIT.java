package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.metrics.Scrape;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.Event;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Reads the metrics and health checks of running nodes over HTTP.
@Tag("http")
class MetricsIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void aBroadcastIsCountedAtTheOriginAndAtTheReceivers() throws IOException {
        List<Rumor> three = cluster();
        for (int k = 0; k < 100; k++) {
            three.getFirst().broadcast("", ("record " + k).getBytes(UTF_8)).join();
        }
        await().untilAsserted(() -> {
            Scrape origin = scrape(three.getFirst());
            assertThat(origin.value("rumor_records_broadcast_total")).isEqualTo(100);
            assertThat(origin.value("rumor_records_sent_total")).isEqualTo(200);
            assertThat(origin.value("rumor_records")).isEqualTo(100);
            assertThat(origin.value("rumor_links{state=\"connected\"}")).isEqualTo(2);
            assertThat(origin.value("rumor_committed_lag_seconds")).isZero();
            assertThat(frames(origin, "out", "runs")).isPositive();
            for (Rumor other : three.subList(1, 3)) {
                Scrape scrape = scrape(other);
                assertThat(scrape.value("rumor_records_received_total")).isEqualTo(100);
                assertThat(scrape.value("rumor_records_duplicate_total")).isZero();
                assertThat(scrape.value("rumor_delivery_seconds_count")).isPositive();
                assertThat(scrape.value("rumor_queue_bytes{queue=\"log\"}")).isPositive();
            }
        });
        assertThat(frames(scrape(three.getFirst()), "out", "runs"))
                .isEqualTo(frames(scrape(three.get(1)), "in", "runs") + frames(scrape(three.get(2)), "in", "runs"));
    }

    @Test
    void aWaitThatEndsWithStatus424IsCounted() throws IOException {
        Rumor node = nodes.start("n1").ready().join();
        String series = "rumor_waits_failed_total{kind=\"consumers\"}";
        assertThat(scrape(node).value(series)).isZero();
        HttpResponse<String> response = http.send(node, "POST", "/v1/broadcast?wait=handled", "no consumer");
        assertThat(response.statusCode()).isEqualTo(424);
        assertThat(scrape(node).value(series)).isOne();
    }

    @Test
    void writesToTheDiskAreMeasured(@TempDir Path directory) throws IOException {
        Rumor node = nodes.start("n1", Map.of("ephemeral", "false", "data-dir", directory.toString()));
        Scrape before = scrape(node);
        node.broadcast("", new byte[100_000]).join();
        await().untilAsserted(() -> {
            Scrape scrape = scrape(node);
            assertThat(scrape.value("rumor_log_synced_records_total")).isEqualTo(1);
            assertThat(scrape.value("rumor_log_sync_seconds_count"))
                    .isGreaterThan(before.value("rumor_log_sync_seconds_count"));
            assertThat(scrape.value("rumor_disk_bytes") - before.value("rumor_disk_bytes"))
                    .isGreaterThan(100_000);
        });
    }

    @Test
    void aStoppedMemberIsReportedAndRequestsTheRecordsWhenItReturns(@TempDir Path directory) throws IOException {
        Rumor first = nodes.start("n1");
        Rumor second = nodes.start("n2", first);
        // An ephemeral node would leave the cluster when it is closed.
        Map<String, String> durable =
                Map.of("seeds", TestNodes.address(second), "ephemeral", "false", "data-dir", directory.toString());
        Rumor third = nodes.start("n3", durable);
        awaitConnected(nodes.all());
        third.close();
        first.broadcast("", "while n3 is stopped".getBytes(UTF_8)).join();
        await().untilAsserted(() -> {
            Scrape scrape = scrape(first);
            assertThat(scrape.value("rumor_committed_blocker{member=\"n3\"}")).isEqualTo(1);
            assertThat(scrape.value("rumor_committed_lag_seconds")).isPositive();
        });
        // Now only n2 has the record, and a node sends only its own records without a request.
        first.close();
        Rumor restarted = nodes.start("n3", durable);
        await().untilAsserted(() -> assertThat(scrape(restarted).value("rumor_records_requested_total"))
                .isEqualTo(1));
        assertThat(scrape(restarted).value("rumor_records_requested_total")).isEqualTo(1);
    }

    @Test
    void metricsAreAvailableWhileTheEventLoopIsBlocked() throws IOException {
        CountDownLatch released = new CountDownLatch(1);
        Rumor node = nodes.start("n1", Map.of(), (event, effects) -> {
            if (event instanceof Event.BroadcastRequested) {
                awaitLatch(released);
            }
        });
        await().until(() -> scrape(node).value("rumor_open") == 1);
        node.broadcast("", new byte[1]);
        try {
            await().untilAsserted(() -> {
                HttpResponse<String> live = http.get(node, "/live");
                assertThat(live.statusCode()).isEqualTo(503);
                assertThat(live.body()).contains("the node has not responded for ");
            });
            assertThat(scrape(node).value("rumor_loop_silence_seconds")).isGreaterThan(1);
        } finally {
            released.countDown();
        }
        await().until(() -> http.get(node, "/live").statusCode() == 200);
    }

    @Test
    void anHttpPortInUseIsReportedBeforeTheNodeJoinsTheCluster() throws IOException {
        Rumor one = nodes.start("n1").ready().join();
        Address taken = http.address(one);
        assertThatThrownBy(() -> nodes.start("n2", Map.of("http", taken.toString(), "seeds", TestNodes.address(one))))
                .hasMessage("cannot listen on " + taken + ": the port is in use");
        assertThat(one.members()).hasSize(1);
    }

    @Test
    void aClosedNodeReleasesItsHttpPort() throws IOException {
        Rumor node = nodes.start("n1");
        String address = http.address(node).toString();
        node.close();
        assertThat(http.get(nodes.start("n1", Map.of("http", address)), "/live").statusCode())
                .isEqualTo(200);
    }

    @Test
    void promtoolAcceptsTheMetrics() throws IOException {
        ExternalTool promtool = ExternalTool.required("promtool");
        List<Rumor> three = cluster();
        three.getFirst().broadcast("", new byte[1]).join();
        assertThat(promtool.run(scrape(three.getFirst()).text(), "check", "metrics"))
                .isEmpty();
    }

    // --- helpers

    private List<Rumor> cluster() throws IOException {
        Rumor first = nodes.start("n1");
        nodes.start("n2", first);
        nodes.start("n3", first);
        awaitConnected(nodes.all());
        return nodes.all();
    }

    private void awaitConnected(List<Rumor> three) {
        await().until(() -> three.stream()
                .allMatch(each -> scrape(each).value("rumor_members{state=\"active\"}") == 3
                        && each.status().connected() == 2));
    }

    private Scrape scrape(Rumor node) {
        HttpResponse<String> response = http.get(node, "/metrics");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("content-type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        return new Scrape(response.body());
    }

    private static double frames(Scrape scrape, String direction, String kind) {
        return scrape.value("rumor_frames_total{direction=\"" + direction + "\",kind=\"" + kind + "\",party=\"peer\"}");
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
