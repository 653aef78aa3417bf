package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.KeyWatch;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Checks that `openapi.yaml` describes all operations of a running node, and no others.
class OpenApiIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private OpenApi api;

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void eachResponseMatchesItsDescription(@TempDir Path directory) throws Exception {
        Rumor node = nodes.start("n1", Map.of("max-payload", "100B"));
        api = new OpenApi(http.get(node, "/openapi.yaml").body());
        await().until(() -> http.get(node, "/ready").statusCode() == 200);
        String id = checkBroadcasts(node);
        checkReads(node, id);
        checkKeys(node);
        checkHistory(node);
        checkStatus(node, id);
        checkServices(node);
        checkRollouts(node);
        Rumor withLargeValues = nodes.start("n3").ready().join();
        checkBatches(withLargeValues);
        checkDeployments(withLargeValues);
        checkSchemas(withLargeValues);
        checkUsage(node);
        checkConsumers(node);
        checkTemporaryConsumer(node);
        checkWatchWithAName(node);
        checkCaches(node);
        checkLeases(node);
        checkSenderThatIsCutOff(directory);
        checkJobs(node);
        checkErrors(node);
        assertThat(api.checked().stream()
                        .map(each -> each.replaceAll(" [0-9]+$", ""))
                        .collect(Collectors.toSet()))
                .as("all operations were checked")
                .isEqualTo(api.operations());
        assertThat(servedPaths(node)).as("the paths in openapi.yaml").isEqualTo(describedPaths());
    }

    private String checkBroadcasts(Rumor node) {
        HttpResponse<String> created = send(node, "POST", "/v1/broadcast", "/v1/broadcast?topic=news", "hello");
        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(send(node, "POST", "/v1/broadcast", "/v1/broadcast?wait=all&within=1m", "\\x00\u0000")
                        .statusCode())
                .isEqualTo(201);
        assertThat(send(node, "PUT", "/gossip", "/gossip", "42").statusCode()).isEqualTo(201);
        HttpRequest binary = http.request(node, "/v1/broadcast")
                .POST(BodyPublishers.ofByteArray(new byte[] {(byte) 0xff, 0}))
                .build();
        assertThat(http.send(binary).statusCode()).isEqualTo(201);
        return HttpTestClient.json(created).get("id").asString();
    }

    private void checkBatches(Rumor node) {
        String path = "/v1/broadcasts";
        String batch = "[{'topic':'a','payload':'1'},{'payload_base64':'AAE='}]".replace('\'', '"');
        Map.of("", 201, "?wait=all", 201, "?wait=handled", 424, "?wait=nobody", 400)
                .forEach((query, status) -> assertThat(
                                send(node, "POST", path, path + query, batch).statusCode())
                        .isEqualTo(status));
    }

    private void checkReads(Rumor node, String id) throws Exception {
        HttpResponse<String> lines = http.get(node, "/v1/records?after=start&limit=100");
        assertThat(lines.body().lines()).hasSize(4);
        api.check("GET", "/v1/records", lines, lines.body().lines().toList());
        String cursor = HttpTestClient.json(http.get(node, "/v1/records?limit=1"))
                .get("cursor")
                .asString();
        assertThat(http.get(node, "/v1/records?after=" + cursor).body().lines()).hasSize(3);
        assertThat(http.get(node, "/v1/records?topic=news").body().lines()).hasSize(1);
        get(node, "/v1/records/{origin}/{number}", "/v1/records/" + id, 200);
        get(node, "/v1/broadcasts", "/v1/broadcasts", 200);
        get(node, "/v1/broadcasts", "/v1/broadcasts?topics=news&before=" + id, 200);
        get(node, "/v1/broadcasts", "/v1/broadcasts?before=yesterday", 400);
        HttpResponse<String> after = http.send(node, "POST", "/v1/after/records?suffixes", cursor);
        assertThat(after.body().lines()).hasSize(3);
        api.check("POST", "/v1/after/records", after, after.body().lines().toList());
        checkEvents(node, "/v1/stream", "/v1/stream?from=start", 4);
        checkEventsAfter(node, "/v1/after/stream", cursor);
        checkEvents(node, "/v1/watch", "/v1/watch", 2);
    }

    private void checkKeys(Rumor node) throws Exception {
        String path = "/v1/keys/{key}";
        for (int status : List.of(201, 200)) {
            assertThat(send(node, "PUT", path, "/v1/keys/f/a?ttl=1h&while_up&wait=all&within=1m", "1")
                            .statusCode())
                    .isEqualTo(status);
        }
        http.send(http.request(node, "/v1/keys/f/b")
                .PUT(BodyPublishers.ofByteArray(new byte[] {(byte) 0xff}))
                .build());
        get(node, "/v1/folders", "/v1/folders", 200);
        get(node, "/v1/folders", "/v1/folders?prefix=f/&limit=1&preview=9", 200);
        get(node, "/v1/folders", "/v1/folders?limit=1001", 400);
        get(node, path, "/v1/keys/f/a", 200);
        HttpResponse<String> json = http.send(http.request(node, "/v1/keys/f/a")
                .header("Accept", "application/json")
                .build());
        api.check("GET", path, json, List.of(json.body()));
        HttpResponse<String> lines = http.get(node, "/v1/keys?prefix=f/");
        assertThat(lines.body().lines()).hasSize(2);
        api.check("GET", "/v1/keys", lines, lines.body().lines().toList());
        checkEvents(node, "/v1/keys", "/v1/keys", 4);
        checkEventsAfter(node, "/v1/after/keys", "");
        assertThat(send(node, "POST", "/v1/after/keys/{key}", "/v1/after/keys/f/a", "")
                        .body())
                .isEqualTo("1");
        for (String method : List.of("PUT", "DELETE")) {
            HttpResponse<String> refused = http.send(http.request(node, "/v1/keys/f/a")
                    .header("If-Match", "\"n1~000000/000000000001\"")
                    .method(method, BodyPublishers.noBody())
                    .build());
            assertThat(refused.statusCode()).isEqualTo(412);
            api.check(method, path, refused, List.of(refused.body()));
        }
        assertThat(send(node, "DELETE", path, "/v1/keys/f/a", "").statusCode()).isEqualTo(200);
        get(node, path, "/v1/keys/f/a", 404);
        get(node, path, "/v1/keys/", 400);
    }

    private void checkHistory(Rumor node) {
        send(node, "PUT", "/v1/keys/{key}", "/v1/keys/h/a?author=ops&message=first&flags=7", "1");
        assertThat(http.get(node, "/v1/history/h/a").body())
                .contains("\"consul_flags\":\"7\",\"author\":\"ops\",\"author_verified\":false");
        checkChange(node, "PUT", "/v1/keys/{key}", "?flags=-1", 400);
        send(node, "DELETE", "/v1/keys/{key}", "/v1/keys/h/a?message=unused", "");
        get(node, "/v1/history/{key}", "/v1/history/h/a", 200);
        get(node, "/v1/history", "/v1/history?prefix=f/&limit=3", 200);
        get(node, "/v1/history", "/v1/history?limit=many", 400);
        checkChange(node, "POST", "/v1/revert/{key}", "?wait=all&within=1m", 200);
        checkChange(node, "POST", "/v1/revert/{key}", "?dry_run", 200);
        checkChange(node, "POST", "/v1/revert/{key}", "?plan=outdated", 412);
        checkChange(node, "POST", "/v1/revert", "?prefix=h/&to=0s&dry_run", 200);
        checkChange(node, "POST", "/v1/revert", "?all&skip_unknown&to=0s&dry_run", 200);
        checkChange(node, "POST", "/v1/revert", "?to=1m", 400);
        checkChange(node, "DELETE", "/v1/history/{key}", "", 412);
        checkChange(node, "DELETE", "/v1/keys/{key}", "", 200);
        checkChange(node, "DELETE", "/v1/history/{key}", "?delete_broadcasts&within=2m", 200);
        checkChange(node, "DELETE", "/v1/history/{key}", "-unknown", 404);
        checkChange(node, "POST", "/v1/revert/{key}", "", 404);
    }

    private void checkChange(Rumor node, String method, String path, String query, int status) {
        HttpResponse<String> response = send(node, method, path, path.replace("{key}", "h/a") + query, "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    }

    private void checkServices(Rumor node) throws Exception {
        change(node, "POST", "/v1/instances", "", "{'name':'web','port':80,'check':{'ttl':'1h'}}");
        change(node, "POST", "/v1/checks", "", "{'name':'disk','ttl':'1h'}");
        change(node, "PUT", "/v1/checks/{id}", "disk?status=warning", "90 %");
        change(node, "PUT", "/v1/maintenance", "", "kernel");
        change(node, "PUT", "/v1/maintenance/{id}", "web", "");
        for (String path : List.of("/v1/services", "/v1/prometheus/services")) {
            get(node, path, path, 200);
            get(node, path, path + "?healthy=maybe", 400);
            get(node, path + "/{name}", path + "/web", 200);
        }
        for (String path : List.of("/v1/health", "/v1/checks", "/v1/prometheus/members")) {
            get(node, path, path, 200);
        }
        checkEvents(node, "/v1/services", "/v1/services", 1);
        change(node, "DELETE", "/v1/maintenance", "", "");
        change(node, "DELETE", "/v1/maintenance/{id}", "web", "");
        change(node, "DELETE", "/v1/checks/{id}", "disk", "");
        change(node, "DELETE", "/v1/instances/{id}", "web", "");
    }

    private void checkRollouts(Rumor node) throws Exception {
        String path = "/v1/rollouts/{rollout}";
        String plan = "{'changes':[{'key':'r/a','value':'1'}],'soak':'1h'}".replace('\'', '"');
        for (String end : List.of("/abort", "/promote")) {
            HttpResponse<String> started = send(node, "POST", "/v1/rollouts", "/v1/rollouts", plan);
            assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
            String location = started.headers().firstValue("location").orElseThrow();
            await().until(() -> http.get(node, "/v1/keys/r/a").statusCode() == 200);
            checkEvents(node, "/v1/keys", "/v1/keys?prefix=r/", 3);
            get(node, path, location + "?values", 200);
            assertThat(send(node, "POST", path + end, location + end, "").statusCode())
                    .isEqualTo(200);
            assertThat(send(node, "POST", path + "/resume", location + "/resume", "")
                            .statusCode())
                    .isEqualTo(412);
        }
        get(node, "/v1/rollouts", "/v1/rollouts", 200);
        get(node, path, "/v1/rollouts/unknown", 404);
    }

    private void checkDeployments(Rumor node) {
        String path = "/v1/deployments";
        String plan = "{'changes':[{'key':'d/a','value':'2'}]}".replace('\'', '"');
        http.send(node, "PUT", "/v1/keys/d/a", "1");
        assertThat(send(node, "POST", path, path + "?dry_run", plan).statusCode())
                .isEqualTo(200);
        String location = send(node, "POST", path, path, plan)
                .headers()
                .firstValue("location")
                .orElseThrow();
        get(node, "/v1/rollouts/{rollout}", location + "?wait=5m", 200);
        change(node, "POST", path, "", plan);
        assertThat(send(node, "POST", "/v1/rollouts/{rollout}/approve", location + "/approve", "")
                        .statusCode())
                .isEqualTo(412);
        assertThat(send(node, "POST", "/v1/rollouts/{rollout}/undo", location + "/undo", "")
                        .statusCode())
                .isEqualTo(200);
    }

    private void checkSchemas(Rumor node) {
        String path = "/v1/schemas/{pattern}";
        assertThat(send(node, "PUT", path, "/v1/schemas/d/?wait=all", "{\"minimum\":5}")
                        .body())
                .contains("\"invalid\":1");
        get(node, "/v1/schemas", "/v1/schemas", 200);
        for (int status : List.of(200, 404)) {
            assertThat(send(node, "DELETE", path, "/v1/schemas/d/", "").statusCode())
                    .isEqualTo(status);
        }
    }

    private void checkUsage(Rumor node) throws IOException {
        try (KeyWatch _ = KeyWatch.openGate(
                "f/", "reload", List.of(node.address()), ConnectOptions.of(TestTimeout.LIMIT), line -> {})) {
            await().until(() -> http.get(node, "/v1/usage/f/a").body().contains("\"program\""));
            get(node, "/v1/usage/{key}", "/v1/usage/f/a", 200);
        }
        get(node, "/v1/usage", "/v1/usage?prefix=f/", 200);
        get(node, "/v1/usage/{key}", "/v1/usage/", 400);
        assertThat(List.of(
                        send(node, "DELETE", "/v1/usage", "/v1/usage?prefix=f/&client=curl", ""),
                        send(node, "DELETE", "/v1/usage/{key}", "/v1/usage/f/a?client=curl", "")))
                .allMatch(each -> each.statusCode() == 200);
    }

    private void checkJobs(Rumor node) {
        node.set("checked/a", new byte[0]).join();
        try (TestJob job = new TestJob(node, "web", "checked/")) {
            job.succeed();
            await().until(() ->
                    send(node, "GET", "/v1/jobs", "/v1/jobs", "").body().contains("installed"));
        }
        String path = "/v1/consumers/{name}";
        await().until(() ->
                send(node, "DELETE", path, "/v1/consumers/job:web", "").statusCode() == 200);
    }

    private void checkConsumers(Rumor node) throws Exception {
        String path = "/v1/consumers/{name}";
        try (HttpConsumer consumer = new HttpConsumer(http, node, "c", "?topics=c.*&expire=1d")) {
            HttpResponse<String> late =
                    send(node, "POST", "/v1/broadcast", "/v1/broadcast?topic=c.a&wait=handled&within=1ms", "");
            assertThat(late.statusCode()).isEqualTo(424);
            JsonNode record = consumer.next();
            String id = record.get("ack").asString();
            change(node, "POST", path + "/ack", "?outcome=retrying&reason=busy&" + consumer.process(), id, 200);
            get(node, "/v1/consumers", "/v1/consumers", 200);
            change(node, "POST", path + "/ack", "?reply=done&" + consumer.process(), id, 200);
            change(node, "POST", path + "/ack", "?" + consumer.process(), id.replaceAll("/.*", "/w00000000000"), 404);
            get(node, "/v1/handling/{origin}/{number}", "/v1/handling/" + id, 200);
            change(node, "DELETE", path, "", "", 200);
            change(node, "DELETE", path, "", "", 404);
            api.check(
                    "POST",
                    path + "/records",
                    consumer.response(),
                    List.of(record.toString(), consumer.next().toString()));
        }
        checkEvents(node, "/v1/stream", "/v1/stream?contact&topics=*&from=start", 2);
    }

    private void checkTemporaryConsumer(Rumor node) throws Exception {
        String path = "/v1/consumers/{name}";
        try (HttpConsumer consumer = new HttpConsumer(http, node, "c", "?temporary&process=0123456789abcdef")) {
            JsonNode gap = consumer.next();
            api.check("POST", path + "/records", consumer.response(), List.of(gap.toString()));
            change(node, "POST", path + "/ack", "?" + consumer.process(), "", 200);
            change(
                    node,
                    "POST",
                    path + "/ack",
                    "?outcome=failed&" + consumer.process(),
                    gap.get("ack").asString(),
                    200);
            get(node, "/v1/consumers", "/v1/consumers", 200);
            change(node, "DELETE", path + "/failures", "", "", 200);
            change(node, "DELETE", path + "/failures", "?host=*", "", 200);
            change(node, "DELETE", path + "/failures", "?host=missing", "", 404);
            change(node, "DELETE", path, "", "", 200);
        }
    }

    private void checkLeases(Rumor node) throws Exception {
        String process;
        try (HttpConsumer consumer = new HttpConsumer(http, node, "c", "?temporary&topics=leased&time=0&pid=7")) {
            process = consumer.header("Rumor-Process");
            JsonNode granted = consumer.awaitAnswer("current_until", () -> 0);
            node.broadcast("leased", new byte[0]).join();
            consumer.nextAck();
            JsonNode refused = consumer.awaitAnswer("no_lease", () -> 0);
            List<String> lines = List.of(granted.toString(), refused.toString());
            api.check("POST", "/v1/consumers/{name}/records", consumer.response(), lines);
            api.check("POST", "/v1/watches/{name}/keys", consumer.response(), lines);
        }
        assertThat(send(node, "DELETE", "/v1/processes/{id}", "/v1/processes/" + process, "")
                        .statusCode())
                .isEqualTo(200);
    }

    private void checkCaches(Rumor node) throws Exception {
        String path = "/v1/caches/{name}";
        change(node, "POST", path + "/purge", "?within=2m", "[\"a\"]", 201);
        change(node, "POST", path + "/purge", "", "[\"\"]", 400);
        change(node, "POST", path + "/clear", "?within=2m", "", 201);
        try (HttpConsumer _ = new HttpConsumer(http, node, "silent", "?temporary&topics=cache.*")) {
            change(node, "POST", path + "/clear", "?within=100ms", "", 424);
        }
    }

    private void checkWatchWithAName(Rumor node) throws Exception {
        String path = "/v1/watches/{name}";
        node.set("named/a", new byte[0]).join();
        try (HttpConsumer watch = new HttpConsumer(http, node, "/v1/watches/c/keys?prefix=named/")) {
            List<JsonNode> lines = List.of(watch.next(), watch.next(), watch.next());
            api.check(
                    "POST",
                    path + "/keys",
                    watch.response(),
                    lines.stream().map(JsonNode::toString).toList());
            String ack = lines.getLast().get("ack").asString();
            change(node, "POST", path + "/ack", "?" + watch.process(), ack, 200);
            change(node, "POST", path + "/ack", "?process=0123456789abcdef", ack, 404);
        }
    }

    private void checkSenderThatIsCutOff(Path directory) throws Exception {
        Rumor sender = nodes.startDurable("sender", directory);
        List<Rumor> others = new ArrayList<>();
        for (String name : List.of("second", "third")) {
            others.add(nodes.startDurable(name, directory, "seeds", TestNodes.address(sender)));
        }
        await().until(() -> TestNodes.seesCompleteCluster(sender, 3));
        others.forEach(Rumor::close);
        String id = sender.broadcast("news", new byte[0]).join().toString();
        assertThat(send(sender, "GET", "/v1/handling/{origin}/{number}", "/v1/handling/" + id + "?within=100ms", "")
                        .body())
                .contains("\"handled\":false,\"hosts\":0", "\"host\":\"\",\"name\":\"\",\"state\":\"unknown\"");
    }

    private void change(Rumor node, String method, String path, String query, String body, int status) {
        HttpResponse<String> response = send(node, method, path, path.replace("{name}", "c") + query, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    }

    private void change(Rumor node, String method, String path, String id, String body) {
        HttpResponse<String> response = send(node, method, path, path.replace("{id}", id), body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    private void checkStatus(Rumor node, String id) {
        for (String each : List.of(
                "/v1/status", "/v1/members", "/v1/doctor", "/live", "/ready", "/metrics", "/openapi.yaml", "/")) {
            get(node, each, each, 200);
        }
        get(node, "/v1/members/{name}", "/v1/members/n1", 200);
        get(node, "/v1/members/{name}", "/v1/members/n9", 404);
        get(node, "/v1/access", "/v1/access", 200);
        get(node, "/v1/tokens", "/v1/tokens", 400);
        for (String file : List.of("app.js", "base.css", "preact.js", "preact-hooks.js", "htm.js", "diff.js")) {
            get(node, "/ui/{file}", "/ui/" + file, 200);
        }
        get(node, "/ui/{file}", "/ui/missing.js", 404);
        get(node, "/ui/{file}", "/ui/index.html", 404);
        get(node, "/v1/status/{origin}/{number}", "/v1/status/" + id, 200);
    }

    private void checkErrors(Rumor node) throws IOException {
        assertThat(send(node, "POST", "/v1/broadcast", "/v1/broadcast?wait=nobody", "")
                        .statusCode())
                .isEqualTo(400);
        assertThat(send(node, "POST", "/v1/broadcast", "/v1/broadcast", "a".repeat(101))
                        .statusCode())
                .isEqualTo(413);
        assertThat(send(node, "POST", "/v1/broadcast", "/v1/broadcast?wait=7", "")
                        .statusCode())
                .isEqualTo(503);
        assertThat(send(node, "PUT", "/gossip", "/gossip", "x").statusCode()).isEqualTo(400);
        get(node, "/v1/records", "/v1/records?limit=0", 400);
        get(node, "/v1/records", "/v1/records?after=nowhere", 400);
        get(node, "/v1/stream", "/v1/stream?from=nowhere", 400);
        get(node, "/v1/records/{origin}/{number}", "/v1/records/n1~000000/000000000001", 404);
        get(node, "/v1/records/{origin}/{number}", "/v1/records/n1~000000/0", 400);
        get(node, "/v1/status/{origin}/{number}", "/v1/status/n1~000000/000000000001", 404);
        for (String path : List.of("/v1/records", "/v1/status")) {
            get(node, path + "/{origin}/{number}", path + "/n1/my4ja5o6/1", 404);
            get(node, path + "/{origin}/{number}", path + "/n1/my4ja5o6/0", 400);
        }
        assertThat(send(node, "PUT", "/v1/keys/{key}", "/v1/keys/a", "a".repeat(101))
                        .statusCode())
                .isEqualTo(413);
        for (String path : List.of("/v1/keys", "/v1/records", "/v1/stream")) {
            String detail = HttpTestClient.json(http.get(node, path + "?nonsense=1"))
                    .get("detail")
                    .asString();
            assertThat(detail).endsWith("known parameters: " + String.join(", ", api.queryParameters(path)));
        }
        Rumor readOnly = nodes.start("n2", Map.of("http-read-only", "true"));
        checkChange(readOnly, "POST", "/v1/revert/{key}", "", 403);
        checkChange(readOnly, "POST", "/v1/revert", "?prefix=h/&to=1m", 403);
        checkChange(readOnly, "DELETE", "/v1/history/{key}", "", 403);
        assertThat(send(readOnly, "POST", "/v1/broadcast", "/v1/broadcast", "").statusCode())
                .isEqualTo(403);
        assertThat(send(readOnly, "PUT", "/gossip", "/gossip", "1").statusCode())
                .isEqualTo(403);
    }

    private void get(Rumor node, String path, String request, int status) {
        HttpResponse<String> response = http.get(node, request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        api.check("GET", path, response, List.of(response.body()));
    }

    private HttpResponse<String> send(Rumor node, String method, String path, String request, String body) {
        HttpResponse<String> response = http.send(node, method, request, body);
        api.check(method, path, response, List.of(response.body()));
        return response;
    }

    /// Reads the first events of an endless stream.
    private void checkEvents(Rumor node, String path, String request, int count) throws Exception {
        checkEvents(node, path, http.request(node, request), count);
    }

    private void checkEventsAfter(Rumor node, String path, String cursor) throws Exception {
        checkEvents(node, path, http.request(node, path + "?suffixes").POST(BodyPublishers.ofString(cursor)), 4);
    }

    private void checkEvents(Rumor node, String path, HttpRequest.Builder request, int count) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> response =
                    client.send(request.header("Accept", "text/event-stream").build(), BodyHandlers.ofInputStream());
            List<String> data = new ArrayList<>();
            try (BufferedReader lines =
                    new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8))) {
                while (data.size() < count) {
                    String line = lines.readLine();
                    if (line.startsWith("data: ")) {
                        data.add(line.substring("data: ".length()));
                        http.send(node, "POST", "/v1/broadcast", "again");
                    }
                }
            }
            api.check(response.request().method(), path, response, data);
            client.shutdownNow();
        }
    }

    /// The paths in the error for an unknown path.
    private Set<String> servedPaths(Rumor node) {
        String detail =
                HttpTestClient.json(http.get(node, "/nowhere")).get("detail").asString();
        return new TreeSet<>(Set.of(detail.replaceFirst(".*known paths: ", "").split(", ")));
    }

    private Set<String> describedPaths() {
        return api.operations().stream()
                .map(each -> each.substring(each.indexOf(' ') + 1).replaceAll("\\{[a-z]+}", "…"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
