package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.dns.DnsTestClient;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Kills the process of a web server while its host lives. `trial consul --discovery` measures the delay.
@Tag("discovery")
class KilledWebServerIT {

    @Test
    void theInstanceDisappearsFromDnsAndHealthOnEveryNode(@TempDir Path directory) throws IOException {
        String program =
                Path.of(System.getProperty("java.home"), "bin", "jwebserver").toString();
        int port = new WebPort().number();
        try (AgentCluster cluster = new AgentCluster(directory);
                TextServer survivor = TextServer.start("ok");
                ClientProcess killed =
                        ClientProcess.start(directory, program, "-b", "127.0.0.1", "-p", String.valueOf(port))) {
            register(cluster.agent(0), port);
            register(cluster.agent(1), survivor.port());
            awaitHealthy(cluster, port, survivor.port());

            killed.program().close();

            awaitHealthy(cluster, survivor.port());
            assertThat(cluster.agent(2).get("health/checks/web").each("/Status"))
                    .containsExactly("critical", "passing");
        }
    }

    private static void register(AgentClient agent, int port) {
        agent.put("agent/service/register", """
            {"Name": "web", "Port": %d, "Check": {"HTTP": "http://127.0.0.1:%<d/", "Interval": "1s", "Timeout": "1m"}}
            """.formatted(port));
    }

    private static void awaitHealthy(AgentCluster cluster, Integer... ports) {
        byte[] query = DnsTestClient.query("web.service.consul", "SRV", 0);
        await().untilAsserted(() -> {
            for (int k = 0; k < AgentCluster.SIZE; k++) {
                assertThat(cluster.agent(k).get("health/service/web?passing").each("/Service/Port"))
                        .map(port -> Integer.valueOf(port))
                        .containsExactlyInAnyOrder(ports);
                assertThat(DnsTestClient.udp(cluster.node(k).dnsAddress().orElseThrow(), query)
                                .answers())
                        .map(answer -> Integer.valueOf(answer.split(" ")[4]))
                        .containsExactlyInAnyOrder(ports);
            }
        });
    }
}
