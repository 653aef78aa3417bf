package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.client.security.Certificates;
import dev.rumor.client.security.Token;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.GrafanaDashboard;
import dev.rumor.http.api.HttpTestClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Starts `deploy/compose.yaml` as described in docs/guides/docker.md: five daemons, and Prometheus with the alerts.
/// Runs all queries of the Grafana dashboards while clients broadcast and one daemon is stopped.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@OneAtATime
@Tag("containers")
class ComposeIT {

    private static final int DAEMONS = 5;
    private Compose compose;
    private Prometheus prometheus;

    @BeforeAll
    void up(RumorImage image) {
        long start = System.nanoTime();
        compose = Compose.up(image);
        prometheus = new Prometheus(compose.address("prometheus", 1, 9090));
        await("Prometheus sees all daemons up")
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> prometheus.targetsUp() == DAEMONS);
        System.out.printf(
                Locale.ROOT, "Prometheus saw %d daemons up %.1f s after `up`%n", DAEMONS, secondsSince(start));
        await("all daemons ready")
                .until(() -> IntStream.rangeClosed(1, DAEMONS)
                        .allMatch(index -> isReady(compose.address("rumor", index, 7500))));
    }

    @AfterAll
    void down() {
        if (compose != null) {
            compose.close();
        }
    }

    @Test
    void discoveryDoesNotRunWithoutItsProfile() {
        assertThat(compose.run("ps")).contains("7500").doesNotContain("agent", "traefik", "8500/tcp", "53/udp");
        assertThat(compose.run("logs", "prometheus")).doesNotContain("403 Forbidden");
    }

    @Test
    void aGrantedTokenBroadcastsOverHttpsUntilItIsRevoked(@TempDir Path directory) throws Exception {
        String token = compose.run("run", "--rm", "-T", "admin", "access", "grant", "web", "--allow=write greetings");
        String bearer = Token.read(Files.writeString(directory.resolve("web.token"), token))
                .bearer();
        String daemon = compose.daemons().getFirst();
        String address = Docker.run("port", daemon, "7500");
        Docker.run("cp", daemon + ":/data/https.crt", directory.toString());
        try (HttpClient client = HttpTestClient.trusting(
                Certificates.read(directory.resolve("https.crt")).getFirst())) {
            HttpRequest.Builder request = HttpRequest.newBuilder()
                    .header("Authorization", "Bearer " + bearer)
                    .POST(HttpRequest.BodyPublishers.ofString("hello"));
            String target = address + "/v1/broadcast?topic=greetings";
            await("the new token").until(() -> status(client, request, "https://" + target) == 201);
            assertThat(status(client, request, "http://" + target)).isEqualTo(403);
            assertThat(status(client, HttpRequest.newBuilder(), "http://" + address + "/"))
                    .isEqualTo(307);

            compose.run("run", "--rm", "-T", "admin", "access", "revoke", "web");
            assertThat(status(client, request, "https://" + target)).isEqualTo(401);
        }
        await("the record at another")
                .until(() -> compose.rumor(4, "read", "--topic", "greetings").equals("hello"));
    }

    @Test
    void noDaemonMountsTheAdminToken() {
        assertThat(Docker.run(
                        "inspect", "--format={{.Mounts}}", compose.daemons().getFirst()))
                .contains("credentials")
                .doesNotContain("admin-token");
    }

    private static int status(HttpClient client, HttpRequest.Builder request, String url) throws Exception {
        return client.send(request.uri(URI.create(url)).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /// Sends the same request as the readiness probe of Kubernetes.
    private static boolean isReady(String address) {
        try {
            return ((HttpURLConnection) URI.create("http://" + address + "/ready")
                                    .toURL()
                                    .openConnection())
                            .getResponseCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Some queries have data only while all daemons run, others only while one is missing. This test kills all
    /// daemons, so it comes last.
    @Test
    @Order(Integer.MAX_VALUE)
    void allQueriesOfTheDashboardsAndAlertsHaveData() {
        List<String> daemons = compose.daemons();
        List<GrafanaDashboard.Query> queries = new ArrayList<>();
        GrafanaDashboard.all().forEach(each -> queries.addAll(each.queries("rumor")));
        queries.addAll(alertSeries());
        int count = queries.size();
        long start = System.nanoTime();
        daemons.forEach(ComposeIT::load);
        // These series exist only while a member is absent.
        awaitData(queries, query -> !query.expression().matches("(?s).*(blocker|rumor_absent_members).*"));
        await("each daemon knows how many daemons Prometheus must scrape")
                .until(() -> prometheus.hasData("min(rumor_members_scrapable) == " + DAEMONS
                        + " and on () cluster:rumor_daemons:count == " + DAEMONS));
        assertThat(prometheus.hasData("ALERTS{alertname='RumorClusterDown'}")).isFalse();
        Docker.run("kill", daemons.getLast());
        awaitData(queries, query -> true);
        System.out.printf(Locale.ROOT, "%d queries had data within %.1f s%n", count, secondsSince(start));
        killAll(daemons.subList(0, daemons.size() - 1));
        assertThat(prometheus.rules())
                .hasSize(32)
                .allSatisfy(rule -> assertThat(rule.path("health").asString()).isEqualTo("ok"));
    }

    /// The alert is pending at first. The examples of promtool check how long it takes to fire.
    private void killAll(List<String> running) {
        running.forEach(daemon -> Docker.run("kill", daemon));
        await("an alert about the dead cluster")
                .until(() -> prometheus.hasData("ALERTS{alertname='RumorClusterDown',cluster='default'}"));
    }

    /// Waits until each query has had data once.
    private void awaitData(List<GrafanaDashboard.Query> queries, Predicate<GrafanaDashboard.Query> selected) {
        await("data").pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            queries.removeIf(each -> prometheus.hasData(each.expression()));
            assertThat(queries.stream().filter(selected))
                    .as("queries without data")
                    .isEmpty();
        });
    }

    /// Broadcasts ten records a second until the daemon ends. The image contains no shell, so the loop runs
    /// here.
    private static void load(String daemon) {
        String loop = "while echo load; do sleep 0.1; done | docker exec --interactive " + daemon
                + " rumor broadcast --quiet --topic load";
        try {
            new ProcessBuilder("sh", "-c", loop)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the series in the alerts. The alerts themselves have no data while the cluster is healthy.
    private static List<GrafanaDashboard.Query> alertSeries() {
        String alerts = Checkout.read("deploy/prometheus/alerts.yaml");
        return Pattern.compile("\\b(cluster:|instance:|member:)?rumor_[a-z_:]+(\\{[^}]*})?")
                .matcher(alerts)
                .results()
                .map(MatchResult::group)
                .distinct()
                .map(series -> new GrafanaDashboard.Query("alerts.yaml", "", series))
                .toList();
    }

    private static double secondsSince(long start) {
        return (System.nanoTime() - start) / 1e9;
    }
}
