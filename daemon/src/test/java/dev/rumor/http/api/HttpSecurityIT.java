package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.program.ProgramSettings;
import dev.rumor.security.NodeSecurity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/// Tokens and rights over HTTPS.
class HttpSecurityIT {

    private final Token billing = Token.generate("billing", Token.Trust.ofKeys(List.of()));

    @TempDir
    private Path directory;

    private DaemonNode node;
    private NodeSecurity security;
    private Token admin;
    private HttpClient client;

    private void start(String rights, boolean metricsOpen) throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Map<String, String> settings = Map.of(
                "name",
                "n1",
                "listen",
                "127.0.0.1:0",
                "http",
                "0.0.0.0:0",
                "ephemeral",
                "true",
                "metrics-open",
                "" + metricsOpen,
                "secret-file",
                secret.toString(),
                "access-file",
                grant(rights).toString());
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        security = AssembledNode.of(node.rumor()).security().orElseThrow();
        admin = security.localToken();
        client = HttpTestClient.trusting(security.httpsCertificate());
        await().until(() -> send(null, "GET /ready").statusCode() == 200);
    }

    private Path grant(String rights) throws IOException {
        return Files.writeString(directory.resolve("access"), "billing token " + billing.id() + "\nbilling " + rights);
    }

    @AfterEach
    void stop() {
        client.shutdownNow();
        node.close();
    }

    private HttpRequest.Builder request(Token token, String line) {
        String[] parts = line.split(" ");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                        "https://127.0.0.1:" + node.httpAddress().orElseThrow().port() + parts[1]))
                .method(parts[0], BodyPublishers.ofString(parts.length > 2 ? parts[2] : ""));
        return token == null ? request : request.header("Authorization", "Bearer " + token.bearer());
    }

    /// @param line the method, the path, and optionally the body
    private HttpResponse<String> send(Token token, String line) throws Exception {
        return client.send(request(token, line).build(), BodyHandlers.ofString());
    }

    private Iterator<String> events(Token token, String path) throws Exception {
        return events(stream(token, "GET " + path));
    }

    private HttpResponse<Stream<String>> stream(Token token, String line) throws Exception {
        return client.send(
                request(token, line).header("Accept", "text/event-stream").build(), BodyHandlers.ofLines());
    }

    private static Iterator<String> events(HttpResponse<Stream<String>> stream) {
        return stream.body()
                .filter(line -> line.contains("\"payload\"") || line.contains("\"key\""))
                .iterator();
    }

    private static String ack(HttpResponse<?> records, String id) {
        return "POST " + records.uri().getPath().replace("records", "ack") + "?process="
                + records.headers().firstValue("Rumor-Process").orElseThrow() + " " + id;
    }

    private void expect(int status, Token token, String... lines) throws Exception {
        for (String line : lines) {
            assertThat(send(token, line).statusCode()).as(line).isEqualTo(status);
        }
    }

    @Test
    @DisplayName("Threat model: a host without credentials cannot read, or write (over HTTP)")
    void onlyHealthChecksAndStaticPagesAreOpen() throws Exception {
        start("metrics", false);
        List<String> open = List.of("GET /", "GET /live", "GET /ready", "GET /openapi.yaml", "GET /ui/{file}");
        for (String operation : new OpenApi(send(null, "GET /openapi.yaml").body()).operations()) {
            String request = operation.replace("{file}", "access.js").replaceAll("[{}]", "");
            expect(open.contains(operation) ? 200 : 401, null, request);
        }
        expect(401, Token.generate("billing", billing.trust()), "GET /v1/status", "GET /v1/doctor");
        expect(200, billing, "GET /v1/status", "GET /v1/members", "GET /v1/doctor");
        expect(404, billing, "GET /v1/members/unknown");
        expect(403, billing, "GET /v1/records", "GET /v1/stream", "GET /v1/keys");
        assertThat(send(billing, "GET /metrics").body())
                .containsPattern("http_authentication_failed\"} [1-9]")
                .contains("http_permission_denied\"} 3");
    }

    @Test
    void theMetricsCanBeOpened() throws Exception {
        start("", true);
        expect(200, null, "GET /metrics");
        expect(401, null, "GET /v1/status");
    }

    @Test
    void oneDeniedTopicRefusesAWholeBatch() throws Exception {
        start("write orders.*", false);
        String batch = "[{'topic':'orders.new','payload':'1'},{'topic':'wages','payload':'2'}]".replace('\'', '"');
        for (String query : List.of("", "?wait=handled")) {
            HttpResponse<String> refused = send(billing, "POST /v1/broadcasts" + query + " " + batch);
            assertThat(refused.statusCode()).isEqualTo(403);
            assertThat(refused.body()).contains("the record at index 1: permission denied");
        }
        assertThat(send(admin, "GET /v1/records").body()).isEmpty();
        expect(201, billing, "POST /v1/broadcasts " + batch.replace("wages", "orders.old"));
    }

    @Test
    @DisplayName("Threat model: a client cannot use other topics (over HTTP)")
    void aClientUsesOnlyItsTopics() throws Exception {
        start("write orders.* read orders.*", false);
        String hidden = send(admin, "POST /v1/broadcast?topic=wages hidden")
                .headers()
                .firstValue("location")
                .orElseThrow();
        expect(201, billing, "POST /v1/broadcast?topic=orders.new visible" + "x".repeat(200_000));
        expect(
                403,
                billing,
                "POST /v1/broadcast?topic=wages x",
                "POST /v1/broadcast x",
                "PUT /gossip 1",
                "GET /v1/stream?topic=wages",
                "GET " + hidden,
                "GET /metrics");
        assertThat(send(billing, "GET " + hidden).body()).doesNotContain("wages");
        assertThat(send(billing, "GET /v1/records").body()).contains("visible").doesNotContain("hidden");
        assertThat(events(billing, "/v1/stream?from=start").next()).contains("visible");
    }

    @Test
    void aConsumerNeedsOnlyTheRightToReadAndBelongsToItsClient() throws Exception {
        start("read orders.*", false);
        var ownStream = stream(billing, "POST /v1/consumers/own/records?topics=orders.*");
        var otherStream = stream(admin, "POST /v1/consumers/other/records?topics=wages");
        Iterator<String> own = events(ownStream);
        Iterator<String> other = events(otherStream);
        expect(201, admin, "POST /v1/broadcast?topic=wages x", "POST /v1/broadcast?topic=orders.new x");
        String order = HttpTestClient.json(own.next()).get("ack").asString();
        String wage = HttpTestClient.json(other.next()).get("ack").asString();
        expect(
                403,
                billing,
                "POST /v1/consumers/all/records",
                "POST /v1/consumers/other/records?topics=orders.*",
                ack(otherStream, wage),
                "DELETE /v1/consumers/other",
                "GET /v1/handling/" + wage,
                "GET /v1/records?topics=wages*",
                "POST /v1/broadcast?topic=orders.new&wait=handled x");
        expect(200, billing, ack(ownStream, order), "GET /v1/handling/" + order);
        assertThat(send(billing, "GET /v1/consumers").body())
                .contains("orders.*")
                .doesNotContain("wages");

        grant("get *");
        security.refresh(NOPLogger.NOP_LOGGER);
        assertThatThrownBy(own::next).isInstanceOf(UncheckedIOException.class);
        expect(200, billing, "DELETE /v1/consumers/own");
    }

    @Test
    @DisplayName("Threat model: a client cannot use other keys (over HTTP)")
    void aClientUsesOnlyItsKeys() throws Exception {
        start("set billing/ get billing/ set inbox/", false);
        expect(201, admin, "PUT /v1/keys/a hidden");
        expect(201, billing, "PUT /v1/keys/billing/a visible");
        expect(200, billing, "GET /v1/keys/billing/a", "PUT /v1/keys/inbox/a hidden");
        expect(
                403,
                billing,
                "GET /v1/keys/a",
                "GET /v1/keys/a?history",
                "PUT /v1/keys/a x",
                "DELETE /v1/keys/a",
                "GET /v1/keys?prefix=a");
        HttpRequest conditional = request(billing, "PUT /v1/keys/inbox/a x")
                .header("If-None-Match", "*")
                .build();
        assertThat(client.send(conditional, BodyHandlers.discarding()).statusCode())
                .isEqualTo(403);
        assertThat(send(billing, "GET /v1/keys").body()).contains("visible").doesNotContain("hidden");
        assertThat(events(billing, "/v1/keys").next()).contains("visible");
    }

    @Test
    void theRightToDeployAllowsNoOtherChangeAndTheTokenNamesTheUser() throws Exception {
        start("deploy billing/", false);
        String plan = "{\"changes\":[{\"key\":\"billing/a\",\"value\":\"1\"}]}";
        expect(
                403,
                billing,
                "POST /v1/rollouts " + plan,
                "POST /v1/deployments " + plan.replace("]", "],\"allow_untested\":true"),
                "POST /v1/deployments?dry_run " + plan.replace("billing", "wages"),
                "PUT /v1/schemas/billing/?format=json",
                "DELETE /v1/schemas/billing/",
                "GET /v1/usage/wages/a",
                "GET /v1/usage?prefix=wages/");
        String rollout = send(billing, "POST /v1/deployments " + plan)
                .headers()
                .firstValue("location")
                .orElseThrow();
        expect(200, billing, "GET " + rollout + "?wait=5m", "GET /v1/keys/billing/a", "POST " + rollout + "/undo");
        assertThat(send(billing, "GET /v1/usage/billing/a").body()).contains("\"name\":\"billing\"");
    }

    @Test
    void aChangeOfRightsEndsOnlyTheStreamsOfThatClient() throws Exception {
        start("read * get *", false);
        Iterator<String> unaffected = events(admin, "/v1/stream");
        Iterator<String> records = events(billing, "/v1/stream");
        grant("get *");
        security.refresh(NOPLogger.NOP_LOGGER);
        assertThatThrownBy(records::next).isInstanceOf(UncheckedIOException.class);

        Iterator<String> keys = events(billing, "/v1/keys");
        Files.writeString(directory.resolve("access"), "# nobody");
        security.refresh(NOPLogger.NOP_LOGGER);
        assertThatThrownBy(keys::next).isInstanceOf(UncheckedIOException.class);
        expect(401, billing, "GET /v1/status");
        expect(201, admin, "POST /v1/broadcast later");
        assertThat(unaffected.next()).contains("later");
    }
}
