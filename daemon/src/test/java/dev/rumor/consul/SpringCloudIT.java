package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.deploy.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the application in `compatibility/spring` at node 2, and makes the changes at the other nodes.
@Tag("slow")
class SpringCloudIT {

    private static final Path APPLICATION = Checkout.ROOT.resolve("compatibility/spring/target");

    private final WebPort web = new WebPort();

    @AutoClose
    private AgentCluster cluster;

    @TempDir
    private Path directory;

    @BeforeEach
    void startCluster() throws IOException {
        if (!Boolean.parseBoolean(System.getenv("CI"))) {
            assumeThat(APPLICATION.resolve("classpath"))
                    .as("-Pslow builds the Spring application")
                    .exists();
        }
        cluster = new AgentCluster(directory);
    }

    @Test
    void theApplicationRegistersRefreshesAndDiscovers() throws IOException {
        cluster.agent(0).put("kv/config/shop/greeting", "hello");
        await().until(() -> cluster.rumor(2).get("config/shop/greeting").isPresent());
        try (ClientProcess shop = startShop()) {
            shop.eventually(() -> assertThat(web.get("/greeting")).isEqualTo("hello"));
            shop.eventually(
                    () -> assertThat(cluster.agent(0).get("health/checks/shop").each("/Status"))
                            .containsExactly("passing"));

            cluster.rumor(1).register(ServiceDefinition.of("warehouse", 8080)).join();
            shop.eventually(() -> assertThat(web.get("/warehouses")).isEqualTo("[\"http://127.0.0.1:8080\"]"));
            assertThat(web.get("/services")).contains("shop", "warehouse");
            cluster.rumor(1).maintenance("warehouse", true, "").join();
            shop.eventually(() -> assertThat(web.get("/warehouses")).isEqualTo("[]"));

            cluster.agent(1).put("kv/config/shop/greeting", "grüezi");
            shop.eventually(() -> assertThat(web.get("/greeting")).isEqualTo("grüezi"));

            shop.program().stop();
            await().until(() -> cluster.rumor(0).instances("shop").isEmpty());
        }
    }

    private ClientProcess startShop() throws IOException {
        String libraries = Files.readString(APPLICATION.resolve("classpath"));
        return ClientProcess.start(
                directory,
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + directory,
                "--class-path=" + APPLICATION.resolve("classes") + File.pathSeparator + libraries,
                "dev.rumor.shop.Shop",
                "--server.address=127.0.0.1",
                "--server.port=" + web.number(),
                // Spring would otherwise wait for its blocked queries when it stops.
                "--spring.lifecycle.timeout-per-shutdown-phase=100ms",
                "--spring.cloud.inetutils.ignored-interfaces=.*",
                "--spring.cloud.consul.host=127.0.0.1",
                "--spring.cloud.consul.port=" + cluster.address(2).port(),
                "--spring.cloud.consul.discovery.hostname=127.0.0.1",
                "--spring.cloud.consul.discovery.health-check-interval=1s",
                "--spring.cloud.consul.discovery.query-passing=true");
    }
}
