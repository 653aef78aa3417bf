package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Traefik reads its routes at node 2, from keys and from the catalogue.
@Tag("discovery")
class TraefikIT {

    private final WebPort proxy = new WebPort();

    @AutoClose
    private AgentCluster cluster;

    @AutoClose
    private TextServer blue;

    @AutoClose
    private TextServer green;

    @TempDir
    private Path directory;

    @BeforeEach
    void startServers() throws IOException {
        ExternalTool.required("traefik");
        cluster = new AgentCluster(directory);
        blue = TextServer.start("blue");
        green = TextServer.start("green");
    }

    @Test
    void routesFollowChangesAndOutliveTwoOfThreeDaemons() throws IOException {
        routeByKeys(0, "keys", blue);
        routeByTags(0, "tags", blue);
        try (ClientProcess traefik = startTraefik()) {
            traefik.eventually(() -> assertRoutes("blue", "/keys", "/tags"));

            routeByKeys(1, "keys", green);
            routeByTags(1, "tags", green);
            cluster.rumor(0).maintenance("tags", true, "").join();
            traefik.eventually(() -> assertRoutes("green", "/keys", "/tags"));

            cluster.node(0).close();
            cluster.node(1).close();
            await().until(() -> {
                assertRoutes("green", "/keys", "/tags");
                return cluster.rumor(2).catalogMembers().stream()
                                .filter(CatalogMember::isAbsent)
                                .count()
                        == 2;
            });

            // The new routes prove that both providers have read everything again since the members became absent.
            routeByKeys(2, "new-keys", blue);
            routeByTags(2, "new-tags", blue);
            traefik.eventually(() -> assertRoutes("blue", "/new-keys", "/new-tags"));
            assertRoutes("green", "/keys", "/tags");
        }
    }

    private ClientProcess startTraefik() throws IOException {
        Files.writeString(directory.resolve("traefik.yml"), """
            global: {checkNewVersion: false, sendAnonymousUsage: false}
            entryPoints: {web: {address: "%s"}}
            providers:
              providersThrottleDuration: 100ms
              consul: {endpoints: ["%s"]}
              consulCatalog: {endpoint: {address: "%<s"}, exposedByDefault: false, refreshInterval: 500ms}
            """.formatted(proxy.address(), cluster.address(2)));
        return ClientProcess.start(directory, "traefik", "--configFile=traefik.yml");
    }

    /// Asks several times, because Traefik alternates between the servers of a route.
    private void assertRoutes(String server, String... paths) throws IOException {
        for (String path : paths) {
            assertThat(List.of(proxy.get(path), proxy.get(path), proxy.get(path)))
                    .as(path)
                    .containsOnly(server);
        }
    }

    private void routeByKeys(int node, String name, TextServer server) {
        AgentClient agent = cluster.agent(node);
        String url = "http://127.0.0.1:" + server.port();
        agent.put("kv/traefik/http/services/" + name + "/loadbalancer/servers/0/url", url);
        agent.put("kv/traefik/http/routers/" + name + "/service", name);
        agent.put("kv/traefik/http/routers/" + name + "/rule", "Path(`/" + name + "`)");
    }

    private void routeByTags(int node, String name, TextServer server) {
        List<String> tags = List.of("traefik.enable=true", "traefik.http.routers.%s.rule=Path(`/%<s`)".formatted(name));
        cluster.rumor(node)
                .register(ServiceDefinition.of(name, server.port()).withTags(tags))
                .join();
    }
}
