package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HttpRolloutsIT {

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

    private HttpResponse<String> post(String plan) {
        return http.send(node, "POST", "/v1/rollouts?author=ops", plan.replace('\'', '"'));
    }

    private String start(String plan) {
        HttpResponse<String> response = post(plan);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return HttpTestClient.json(response).get("id").asString();
    }

    @Test
    void aStagedValueIsMarkedAndTheStableOneRemainsAvailable() {
        http.send(node, "PUT", "/v1/keys/a", "old");
        String id = start("{'changes':[{'key':'a','value':'secret'}],'soak':'1h'}");
        String path = "/v1/rollouts/" + id;
        await().until(() -> http.get(node, "/v1/keys/a").body().equals("secret"));

        assertThat(http.get(node, "/v1/keys/a").headers().firstValue("rumor-rollout"))
                .contains(id);
        assertThat(http.get(node, "/v1/keys/a?stable").body()).isEqualTo("old");
        assertThat(http.get(node, "/v1/keys?prefix=a&stable").body()).contains("\"old\"");
        assertThat(http.get(node, path).statusCode()).isEqualTo(200);
        HttpResponse<String> late = http.send(http.request(node, path + "?wait=1ms")
                .header("If-None-Match", "*")
                .build());
        assertThat(late.statusCode()).isEqualTo(424);
        assertThat(late.body())
                .contains("running", "\"ops\"", "has not ended in time")
                .doesNotContain("secret");
        assertThat(http.get(node, path + "?values").body()).contains("secret");

        assertThat(http.send(node, "POST", path + "/abort", "").body()).contains("aborted");
        await().until(() -> http.get(node, "/v1/keys/a").body().equals("old"));
        String tag = http.get(node, path).headers().firstValue("etag").orElseThrow();
        HttpRequest again =
                http.request(node, path).header("If-None-Match", tag).build();
        assertThat(http.send(again).statusCode()).isEqualTo(304);
    }

    @Test
    void aPurgeDeletesTheEarlierRolloutsOfItsKey() {
        http.send(node, "PUT", "/v1/keys/password", "old");
        String path = "/v1/rollouts/" + start("{'changes':[{'key':'password','value':'secret'}],'soak':'1h'}");
        http.send(node, "POST", path + "/abort", "");
        assertThat(http.get(node, path + "?values").body()).contains("aborted", "secret");

        node.purgeHistory("password").join();

        assertThat(http.get(node, path + "?values").statusCode()).isEqualTo(404);
        path = "/v1/rollouts/" + start("{'changes':[{'key':'password','value':'later'}],'soak':'1h'}");
        http.send(node, "POST", path + "/abort", "");
        assertThat(http.get(node, path + "?values").body()).contains("later");
    }

    @Test
    void theETagChangesWithTheStagingAndWithTheReturn() {
        http.send(node, "PUT", "/v1/keys/tagged", "old");
        Callable<String> tag = () ->
                http.get(node, "/v1/keys/tagged").headers().firstValue("etag").orElseThrow();
        String stable = await().until(tag, each -> !each.isEmpty());
        String id = start("{'changes':[{'key':'tagged','value':'new'}],'soak':'1h'}");
        await().until(tag, each -> !each.equals(stable));
        http.send(node, "POST", "/v1/rollouts/" + id + "/abort", "");
        await().until(tag, stable::equals);
    }

    @ParameterizedTest
    @CsvSource({"abort, promote, aborted, old", "promote, abort, completed, new"})
    void aRequestAfterAnotherEndChangesNothing(String first, String second, String state, String value) {
        http.send(node, "PUT", "/v1/keys/ended", "old");
        String path = "/v1/rollouts/" + start("{'changes':[{'key':'ended','value':'new'}],'soak':'1h'}");
        assertThat(http.send(node, "POST", path + "/" + first, "").statusCode()).isEqualTo(200);

        HttpResponse<String> late = http.send(node, "POST", path + "/" + second, "");

        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(late.body()).contains("already ended: " + state);
        assertThat(http.get(node, "/v1/keys/ended").body()).isEqualTo(value);
    }

    @Test
    void theETagOfARolloutIgnoresTheRemainingTime() {
        String path = "/v1/rollouts/" + start("{'changes':[{'key':'slow','value':'1'}],'soak':'1h'}");
        await("two remaining times with the same tag").until(() -> {
            HttpResponse<String> first = http.get(node, path);
            HttpResponse<String> later = await().until(
                            () -> http.get(node, path), each -> !each.body().equals(first.body()));
            return later.headers().firstValue("etag").equals(first.headers().firstValue("etag"));
        });
        http.send(node, "POST", path + "/abort", "");
    }

    @Test
    void aRequestCanWaitForTheEnd() {
        String id = start("{'changes':[{'key':'b','value_base64':'b24=','if_absent':true}],'soak':'1s'}");

        assertThat(http.get(node, "/v1/rollouts/" + id + "?wait=5m").body()).contains("completed");
        assertThat(http.get(node, "/v1/keys/b?stable").body()).isEqualTo("on");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'changes':[{'key':'c'}]}                            | exactly one of
            {'changes':[{'key':'c','value':'1','deleted':true}]} | exactly one of
            {'changes':[{'key':'c','value':1}]}                  | must be a string
            {'changes':[{'key':'c','value':'','if_match':''}]}   | not a record id
            {'changes':[{'key':'c','value':'','ttl':'1s'}]}      | 'ttl' is not supported
            {'stage':'1'}                                        | 'stage' is not supported
            {'stages':'1,many'}                                  | 'many' is not a stage
            {'approve_after':[1]}                                | 'approve_after' is not supported
            {'soak':'2'}                                         | not a duration
            {'soak':'1h','soak':'1s'}                            | invalid JSON
            """)
    void anInvalidPlanIsRefused(String plan, String problem) {
        assertThat(post(plan).body()).contains("\"status\":400", problem);
    }

    @Test
    void aReadOnlyNodeRefusesAllChanges() throws IOException {
        Rumor readOnly = nodes.start("n2", Map.of("http-read-only", "true"));
        for (String path : List.of("", "/x/abort", "/x/resume", "/x/promote", "/x/approve", "/x/undo")) {
            assertThat(http.send(readOnly, "POST", "/v1/rollouts" + path, "").body())
                    .contains("\"status\":403", "--http-read-only");
        }
    }
}
