package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.KeyValue;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the application in `compatibility/micronaut` at node 2, and makes the changes at the other nodes. Micronaut
/// reads indexes into 32-bit integers, and watches with the highest `ModifyIndex` instead of the header.
@Tag("discovery")
class MicronautIT {

    private static final String GREETING = "config/kiosk/greeting";
    private static final String WATCH_AFTER_CHANGE =
            "(?s)Changes detected for kvPath=config/kiosk.*Sending HTTP GET to \\S*/kv/config/kiosk\\S*index=";

    private final ExampleApplication application = ExampleApplication.required("micronaut", "dev.rumor.kiosk.Kiosk");

    @TempDir
    private Path directory;

    @Test
    void theApplicationRegistersRefreshesAndDiscovers() throws IOException {
        try (AgentCluster cluster = new AgentCluster(directory)) {
            cluster.agent(0).put("kv/config/application/greeting", "default");
            cluster.agent(0).put("kv/" + GREETING, "hello");
            await().until(() -> cluster.rumor(2).get(GREETING).isPresent());
            try (ClientProcess kiosk = startKiosk(cluster.address(2))) {
                application.awaitPage(kiosk, "/greeting", "hello");
                assertHeartbeats(kiosk, cluster);
                // Micronaut does not replace an empty address with that of the node.
                application.assertDiscovery(kiosk, cluster.rumor(1), "127.0.0.1");
                assertThat(application.web().get("/services")).contains("kiosk", "warehouse");
                assertRefreshes(kiosk, cluster);

                kiosk.program().stop();
                await().until(() -> cluster.rumor(0).instances("kiosk").isEmpty());
            }
        }
    }

    /// The check starts as passing, so only its recovery proves that the heartbeats arrive.
    private static void assertHeartbeats(ClientProcess kiosk, AgentCluster cluster) {
        String checks = "health/checks/kiosk";
        kiosk.eventually(
                () -> assertThat(cluster.agent(0).get(checks).each("/Status")).containsExactly("passing"));
        AgentClient local = cluster.agent(2);
        local.put("agent/check/fail/" + local.get(checks).each("/CheckID").getFirst(), "");
        kiosk.eventually(
                () -> assertThat(local.get("agent/checks").each("/Status")).containsExactly("passing"));
    }

    private void assertRefreshes(ClientProcess kiosk, AgentCluster cluster) throws IOException {
        // The watcher takes its first answer for the state that the application already has.
        kiosk.eventually(() -> assertThat(kiosk.log()).contains("Init watcher for kvPath=config/kiosk"));
        cluster.agent(1).put("kv/" + GREETING, "hi");
        application.awaitPage(kiosk, "/greeting", "hi");

        // If a connection closes after Micronaut has taken it from its pool, and before it has sent the request, the
        // request gets no error until its timeout. So the daemon stops only when the next watch has been sent.
        kiosk.eventually(() -> assertThat(kiosk.log()).containsPattern(WATCH_AFTER_CHANGE));
        cluster.node(2).close();
        cluster.agent(1).put("kv/" + GREETING, "welcome back");
        cluster.start(2);
        // Separates a daemon that lacks the value from a watch that has missed it.
        await("the value at the restarted daemon")
                .untilAsserted(() -> assertThat(cluster.rumor(2).get(GREETING).flatMap(KeyValue::text))
                        .contains("welcome back"));
        application.awaitPage(kiosk, "/greeting", "welcome back");
    }

    private ClientProcess startKiosk(Address agent) throws IOException {
        return application.start(
                directory,
                // Micronaut would otherwise look for the metadata service of a cloud.
                "micronaut.env.deduction=false",
                "micronaut.server.host=127.0.0.1",
                "micronaut.server.port=" + application.web().number(),
                "micronaut.heartbeat.initial-delay=1s",
                "micronaut.heartbeat.interval=1s",
                "org.slf4j.simpleLogger.log.io.micronaut.discovery.consul=debug",
                "org.slf4j.simpleLogger.log.io.micronaut.http.client=debug",
                "org.slf4j.simpleLogger.showDateTime=true",
                "consul.client.default-zone=" + agent,
                "consul.client.discovery.passing=true",
                // By default, the watch ends for ever if the agent is away for a few seconds.
                "consul.client.watch.max-retry-attempts=1000");
    }
}
