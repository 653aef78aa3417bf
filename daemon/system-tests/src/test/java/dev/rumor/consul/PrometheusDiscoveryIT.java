package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Prometheus discovers its targets at node 2, while the instances change at the other nodes.
@Tag("discovery")
class PrometheusDiscoveryIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final WebPort web = new WebPort();

    @TempDir
    private Path directory;

    @Test
    void theTargetsFollowTheInstances() throws IOException {
        ExternalTool.required("prometheus");
        try (AgentCluster cluster = new AgentCluster(directory);
                TextServer first = TextServer.start("orders 1\n");
                TextServer second = TextServer.start("orders 2\n")) {
            cluster.rumor(0)
                    .register(ServiceDefinition.of("shop", first.port()))
                    .join();
            try (ClientProcess prometheus = start(cluster)) {
                prometheus.eventually(() -> assertScrapesOnly(first, "z0"));

                cluster.rumor(1)
                        .register(ServiceDefinition.of("shop", second.port()))
                        .join();
                cluster.rumor(0).deregister("shop").join();
                prometheus.eventually(() -> assertScrapesOnly(second, "z1"));
                prometheus.eventually(() -> assertThat(scraped("members", "__meta_rumor_member"))
                        .containsExactlyInAnyOrder("n0", "n1", "n2"));
            }
        }
    }

    private ClientProcess start(AgentCluster cluster) throws IOException {
        Files.writeString(directory.resolve("prometheus.yml"), """
            global: {scrape_interval: 1s}
            scrape_configs:
              - job_name: consul
                consul_sd_configs: [{server: "%s", refresh_interval: 500ms}]
              - job_name: services
                http_sd_configs: [{url: "http://%2$s/v1/prometheus/services", refresh_interval: 500ms}]
              - job_name: members
                scrape_interval: 3s
                http_sd_configs: [{url: "http://%2$s/v1/prometheus/members", refresh_interval: 500ms}]
            """.formatted(
                        cluster.address(2), cluster.node(2).httpAddress().orElseThrow()));
        return ClientProcess.start(
                directory,
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + web.address());
    }

    private void assertScrapesOnly(TextServer server, String zone) throws IOException {
        String address = "127.0.0.1:" + server.port();
        assertThat(scraped("consul", "__address__")).containsExactly(address);
        assertThat(scraped("consul", "__meta_consul_metadata_zone")).containsExactly(zone);
        assertThat(scraped("services", "__address__")).containsExactly(address);
        assertThat(scraped("services", "__meta_rumor_member_tag_zone")).containsExactly(zone);
    }

    /// Returns a label of each target of the job, and fails unless the last scrape of each has succeeded.
    private List<String> scraped(String job, String label) throws IOException {
        List<JsonNode> targets = JSON.readTree(web.get("/api/v1/targets"))
                .at("/data/activeTargets")
                .valueStream()
                .filter(target -> target.path("scrapePool").asString().equals(job))
                .toList();
        assertThat(targets).allMatch(target -> target.path("health").asString().equals("up"));
        return targets.stream()
                .map(target -> target.at("/discoveredLabels/" + label).asString())
                .toList();
    }
}
