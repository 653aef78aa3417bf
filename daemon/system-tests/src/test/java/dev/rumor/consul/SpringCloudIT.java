package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the application in `compatibility/spring`.
@Tag("discovery")
class SpringCloudIT {

    private final ExampleApplication application = ExampleApplication.required("spring", "dev.rumor.shop.Shop");

    @TempDir
    private Path directory;

    @Test
    void theApplicationRegistersRefreshesAndDiscovers() throws IOException {
        try (AgentCluster cluster = new AgentCluster(directory)) {
            cluster.agent(0).put("kv/config/shop/greeting", "hello");
            await().until(() -> cluster.rumor(2).get("config/shop/greeting").isPresent());
            try (ClientProcess shop = startShop(cluster.address(2), "")) {
                application.awaitPage(shop, "/greeting", "hello");
                awaitPassing(shop, cluster.agent(0), "");
                application.assertDiscovery(shop, cluster.rumor(1), "");
                assertThat(application.web().get("/services")).contains("shop", "warehouse");

                cluster.agent(1).put("kv/config/shop/greeting", "grüezi");
                application.awaitPage(shop, "/greeting", "grüezi");

                shop.program().stop();
                await().until(() -> cluster.rumor(0).instances("shop").isEmpty());
            }
        }
    }

    /// The health indicator of Spring asks the agent without the token.
    @Test
    void theApplicationIsHealthyAtASecuredDaemon() throws IOException {
        Token token = Token.generate("shop", Token.Trust.ofKeys(List.of()));
        String greeting = "kv/config/shop/greeting?token=" + token.bearer();
        try (ConsulPort daemon = startSecured(token)) {
            AgentClient agent = new AgentClient(daemon.node().consulAddress().orElseThrow());
            await().until(() -> agent.tryPut(greeting, "hello").status() == 200);
            try (ClientProcess shop = startShop(agent.address(), token.bearer())) {
                application.awaitPage(shop, "/greeting", "hello");
                assertThat(application.web().get("/actuator/health/consul")).contains("UP");
                awaitPassing(shop, agent, token.bearer());
                application.assertDiscovery(shop, daemon.node().rumor(), "");

                agent.put(greeting, "grüezi");
                application.awaitPage(shop, "/greeting", "grüezi");
                assertThat(application.web().get("/actuator/health/consul"))
                        .contains("UP", "services")
                        .doesNotContain("shop", "warehouse");

                shop.program().stop();
                await().until(() -> daemon.node().rumor().instances("shop").isEmpty());
            }
        }
    }

    private ConsulPort startSecured(Token token) throws IOException {
        String rights = "shop token " + token.id() + "\nshop get config/ set config/ register shop discover *";
        Path access = Files.writeString(directory.resolve("access"), rights);
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        return ConsulPort.start("n0", Map.of("secret-file", secret.toString(), "access-file", access.toString()));
    }

    private static void awaitPassing(ClientProcess shop, AgentClient agent, String token) {
        shop.eventually(
                () -> assertThat(agent.get("health/checks/shop?token=" + token).each("/Status"))
                        .containsExactly("passing"));
    }

    /// @param token empty for none
    private ClientProcess startShop(Address agent, String token) throws IOException {
        return application.start(
                directory,
                "server.address=127.0.0.1",
                "server.port=" + application.web().number(),
                "management.endpoint.health.show-details=always",
                // Spring would otherwise wait for its blocked queries when it stops.
                "spring.lifecycle.timeout-per-shutdown-phase=100ms",
                "spring.cloud.inetutils.ignored-interfaces=.*",
                "spring.cloud.consul.host=127.0.0.1",
                "spring.cloud.consul.port=" + agent.port(),
                "spring.cloud.consul.config.acl-token=" + token,
                "spring.cloud.consul.discovery.acl-token=" + token,
                "spring.cloud.consul.discovery.hostname=127.0.0.1",
                "spring.cloud.consul.discovery.health-check-interval=1s",
                "spring.cloud.consul.discovery.query-passing=true");
    }
}
