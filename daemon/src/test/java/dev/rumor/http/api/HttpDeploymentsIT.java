package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Deployments, and the usage and the rules on which they depend.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpDeploymentsIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private Rumor node;

    @BeforeAll
    void startNode() throws IOException {
        node = nodes.start("n1").ready().join();
    }

    @AfterAll
    void closeAll() {
        http.close();
        nodes.close();
    }

    /// @param line the method, the path, and optionally a body with single quotes
    private JsonNode expect(int status, String line) {
        String[] parts = line.replace('\'', '"').split(" ", 3);
        HttpResponse<String> response = http.send(node, parts[0], parts[1], parts.length > 2 ? parts[2] : "");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return HttpTestClient.json(response);
    }

    private String deploy(String plan) {
        return "/v1/rollouts/"
                + expect(201, "POST /v1/deployments " + plan).at("/rollout/id").asString();
    }

    private List<String> stableValues(String prefix) {
        return http.get(node, "/v1/keys?stable&prefix=" + prefix)
                .body()
                .lines()
                .map(HttpTestClient::json)
                .map(each ->
                        each.get("key").asString() + "=" + each.get("value").asString())
                .toList();
    }

    @Test
    void aDeploymentChangesOnlyTheDifferencesAndCanBeUndone() {
        List.of("a", "b", "c", "d").forEach(name -> expect(201, "PUT /v1/keys/p/" + name + "?flags=7 1"));
        List<String> before = stableValues("p/");
        String plan = "{'changes':[{'key':'p/a','value':'1','flags':7},{'key':'p/b','value':'2'}],"
                + "'prune':{'prefix':'p/','keep':['p/d']}}";

        JsonNode dryRun = expect(200, "POST /v1/deployments?dry_run " + plan);
        assertThat(dryRun.at("/rollout/changes").findValuesAsString("key")).containsExactly("p/b", "p/c");
        assertThat(stableValues("p/")).isEqualTo(before);

        String path = deploy(plan);
        assertThat(expect(200, "GET " + path + "?wait=5m").get("succeeded").asBoolean())
                .isTrue();
        assertThat(stableValues("p/")).containsExactly("p/a=1", "p/b=2", "p/d=1");
        assertThat(expect(200, "POST /v1/deployments " + plan).has("rollout")).isFalse();

        expect(200, "POST " + path + "/undo?message=mistake");
        assertThat(stableValues("p/")).isEqualTo(before);
        assertThat(expect(200, "GET /v1/history/p/b").at("/entries/0/message").asString())
                .contains("mistake");
    }

    @ParameterizedTest
    @ValueSource(strings = {"same", "other", "write"})
    void aFailedRolloutIsCorrectedWhenAllItsKeysWereDeployedOrWritten(String way) {
        String prefix = "fix-" + way + "/";
        expect(201, "PUT /v1/keys/" + prefix + "a good");
        expect(200, "POST /v1/instances {'name':'fix','port':80,'check':{'ttl':'1h','status':'passing'}}");
        await().until(() -> expect(200, "GET /v1/services/fix").size() == 1);
        String good = "{'key':'" + prefix + "a','value':'good'}";
        String bad = good.replace("good", "bad") + "," + good.replace("/a", "/new");
        String failed = deploy("{'changes':[" + bad + "],'services':['fix'],'soak':'1h'}");
        await().until(() -> read("/v1/keys/" + prefix + "new", "Rumor-Inspect", "true") == 200);
        expect(200, "PUT /v1/checks/service:fix?status=critical");
        assertThat(expect(424, "GET " + failed + "?wait=5m").get("state").asString())
                .isEqualTo("failed");
        expect(200, "DELETE /v1/instances/fix");

        String prune = "],'prune':{'prefix':'" + prefix + "'}}";
        expect(200, "POST /v1/deployments {'changes':[" + good + "]}");
        expect(200, "POST /v1/deployments?dry_run {'changes':[" + good + prune);
        expect(200, "PUT /v1/keys/" + prefix + "a good");
        assertThat(isCorrected(failed)).isFalse();
        switch (way) {
            case "same" -> expect(200, "POST /v1/deployments {'changes':[" + good + prune);
            case "other" -> deploy("{'changes':[" + good + "," + good.replace("/a", "/b") + prune);
            default -> expect(201, "PUT /v1/keys/" + prefix + "new good");
        }
        await().until(() -> isCorrected(failed));
    }

    private boolean isCorrected(String path) {
        return expect(200, "GET /v1/rollouts")
                .valueStream()
                .anyMatch(each -> path.endsWith(each.get("id").asString()) && each.has("corrected"));
    }

    @Test
    void chosenKeysSkipTheSyntaxCheckAndStayOutOfResponses() {
        expect(201, "PUT /v1/keys/h/k.json old-s3cret");
        String request = "POST /v1/deployments?hide_values=a,h/ {'changes':[{'key':'h/k.json','value':'s3cret'}]";
        assertThat(expect(400, request + "}").toString()).contains("line 1").doesNotContain("s3cret");
        assertThat(expect(400, request + ",'skip_syntax_check':['']}").toString())
                .contains("1 to 512");
        expect(400, "GET /v1/rollouts?hide_values=a&hide_values=b");

        JsonNode started = expect(201, request + ",'skip_syntax_check':['*.json']}");

        String path = "/v1/rollouts/" + started.at("/rollout/id").asString();
        for (JsonNode each : List.of(started, expect(200, "GET " + path + "?values&wait=5m&hide_values=h/"))) {
            assertThat(each.toString()).contains("value_hidden").doesNotContain("s3cret");
        }
        expect(400, "POST " + path + "/undo?hide_values=");
        assertThat(stableValues("h/")).containsExactly("h/k.json=s3cret");
    }

    @Test
    void aPlanNamesItsServicesAndItsDeadline() {
        expect(200, "POST /v1/instances {'name':'web','port':80,'check':{'ttl':'1h','status':'passing'}}");
        await().until(() -> expect(200, "GET /v1/services/web").size() == 1);
        String fields = "'changes':[{'key':'named','value':'1'}],'services':['web']";

        JsonNode rollout = expect(200, "POST /v1/deployments?dry_run {" + fields + ",'deadline':'3h'}")
                .get("rollout");
        assertThat(Instant.parse(rollout.get("deadline").asString()))
                .isEqualTo(Instant.parse(rollout.get("started").asString()).plus(Duration.ofHours(3)));
        for (JsonNode each : List.of(rollout, expect(201, "POST /v1/rollouts {" + fields + "}"))) {
            assertThat(each.at("/services/0").asString()).isEqualTo("web");
            assertThat(each.at("/hosts/0/role").asString()).isEqualTo("user");
        }
    }

    @Test
    void onlyTheReadsOfProgramsCountAsUse() {
        expect(201, "PUT /v1/keys/u/a 1");
        for (String path : List.of("keys/u/a?stable", "keys/u/a?history", "history/u/a", "folders?prefix=u/")) {
            expect(200, "GET /v1/" + path);
        }
        assertThat(read("/v1/keys/u/a", "Rumor-Inspect", "true")).isEqualTo(200);
        assertThat(read("/v1/keys?prefix=u/", "Rumor-Inspect", "true")).isEqualTo(200);
        assertThat(read("/v1/keys/u/a", "Rumor-Inspect", "yes")).isEqualTo(400);
        assertThat(read("/v1/keys/u/a", "User-Agent", "shop/1.0")).isEqualTo(200);
        assertThat(read("/v1/keys/u/missing", "User-Agent", "cron")).isEqualTo(404);

        assertThat(users("/u/a")).containsExactly("shop/1.0");
        assertThat(users("?prefix=u/")).containsExactlyInAnyOrder("shop/1.0", "cron");
    }

    private int read(String path, String header, String value) {
        return http.send(http.request(node, path).header(header, value).build()).statusCode();
    }

    private List<String> users(String subject) {
        return expect(200, "GET /v1/usage" + subject).at("/hosts/0/clients").findValuesAsString("name");
    }

    @Test
    void aRuleRefusesValuesUntilItIsDeleted() {
        expect(201, "PUT /v1/keys/s/old {'port':0}");
        JsonNode report = expect(200, "PUT /v1/schemas/s/* \uFEFF{'properties':\r\n{'port':{'minimum':1}}}");
        assertThat(report.findValuesAsString("key")).containsExactly("s/old");
        assertThat(expect(200, "GET /v1/schemas").findValuesAsString("pattern")).containsExactly("s/*");
        assertThat(expect(400, "PUT /v1/keys/s/new {'port':0}").get("detail").asString())
                .contains("s/new", "/port", "s/*");

        expect(200, "DELETE /v1/schemas/s/*");
        expect(201, "PUT /v1/keys/s/new {'port':0}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            POST /v1/deployments {'dry_run':true}                           | 'dry_run' is not supported
            POST /v1/deployments {'prune':true}                             | must be an object
            POST /v1/deployments {'prune':{}}                               | prefix
            POST /v1/deployments {'prune':{'prefix':'x/','kept':['x/a']}}   | 'kept' is not supported
            POST /v1/deployments {'deadline':'5'}                           | not a duration
            POST /v1/deployments {'approve_after':['1']}                    | an array of integers
            POST /v1/deployments {'approve_after':[4294967297]}             | at most 32 bits
            POST /v1/deployments {'changes':[{'key':'x.json','value':'{'}]} | x.json
            PUT /v1/schemas/x/                                              | either a JSON Schema
            PUT /v1/schemas/x/?format=json {}                               | either a JSON Schema
            PUT /v1/schemas/x/?format=xml                                   | toml
            """)
    void anInvalidRequestIsRefused(String line, String problem) {
        assertThat(expect(400, line).get("detail").asString()).contains(problem);
    }

    @Test
    void aReadOnlyNodeAllowsOnlyADryRun() throws IOException {
        Rumor readOnly =
                nodes.start("n2", Map.of("http-read-only", "true")).ready().join();
        String plan = "{\"changes\":[{\"key\":\"a\",\"value\":\"1\"}]}";
        assertThat(http.send(readOnly, "POST", "/v1/deployments?dry_run", plan).statusCode())
                .isEqualTo(200);
        assertThat(List.of(
                        http.send(readOnly, "POST", "/v1/deployments", plan),
                        http.send(readOnly, "PUT", "/v1/schemas/a?format=json", ""),
                        http.send(readOnly, "DELETE", "/v1/schemas/a", "")))
                .allSatisfy(each -> assertThat(each.body()).contains("\"status\":403", "--http-read-only"));
    }
}
