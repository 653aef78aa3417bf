package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Runs the profile `discovery` of `deploy/compose.yaml`.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("discovery")
class ComposeDiscoveryIT {

    @Test
    void traefikDnsAndPrometheusFollowTheInstances(RumorImage image) {
        try (Compose compose = Compose.upWithProfile(image, "discovery")) {
            String traefik = compose.address("traefik", 1, 8000);
            Prometheus prometheus = new Prometheus(compose.address("prometheus", 1, 9090));
            List<ExampleApplication> web = compose.run("ps", "-q", "web")
                    .lines()
                    .map(ExampleApplication::new)
                    .toList();
            assertThat(web).hasSize(2);
            awaitInstances(traefik, web);
            await("both targets").ignoreExceptions().until(() -> prometheus.hasData("sum(up{service='web'}) == 2"));

            // A killed instance cannot deregister, so only its checks can take it out.
            Docker.run("kill", web.getLast().container());
            awaitInstances(traefik, List.of(web.getFirst()));
        }
    }

    private static void awaitInstances(String traefik, List<ExampleApplication> instances) {
        List<String> expected =
                instances.stream().map(ExampleApplication::greeting).toList();
        await("Traefik")
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(pages(traefik)).hasSameElementsAs(expected));
        assertThat(instances.getFirst().fetch("web.service.consul", "8080/")).hasSameElementsAs(expected);
    }

    /// Traefik uses the instances in turn, so these requests reach all of them.
    private static Set<String> pages(String traefik) throws IOException {
        Set<String> pages = new HashSet<>();
        for (int request = 0; request < 6; request++) {
            var connection = URI.create("http://" + traefik).toURL().openConnection();
            // Traefik waits for 30 s if it still uses the address of a killed container.
            connection.setReadTimeout(2_000);
            try (InputStream page = connection.getInputStream()) {
                pages.add(new String(page.readAllBytes(), StandardCharsets.UTF_8).strip());
            }
        }
        return pages;
    }
}
