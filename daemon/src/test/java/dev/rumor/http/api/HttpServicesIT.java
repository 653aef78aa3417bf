package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HttpServicesIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    @Test
    void anotherNodeFollowsAServiceAndListsItsTargets() throws Exception {
        Rumor first = nodes.start("n1", Map.of("tag", "rack.row=7"));
        Rumor second = nodes.start("n2", Map.of("seeds", first.address().toString(), "http-read-only", "true"));
        await().untilAsserted(() -> assertThat(
                        http.get(second, "/v1/prometheus/members").body())
                .contains(http.address(first).toString(), http.address(second).toString(), "_tag_rack_row\":\"7"));
        HttpRequest follow = http.request(second, "/v1/services/WEB?healthy")
                .header("Accept", "text/event-stream")
                .build();
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines =
                        client.send(follow, HttpResponse.BodyHandlers.ofLines()).body()) {
            Iterator<String> events =
                    lines.filter(line -> line.startsWith("data")).iterator();
            assertThat(events.next()).isEqualTo("data: []");
            String web = "{'name':'web','id':'a/b','address':'::1','port':80,'tags':['x'],'check':{'ttl':'1h'}}";
            assertThat(status(second, "POST", "/v1/instances", web)).isEqualTo(403);
            assertThat(status(first, "POST", "/v1/instances", web)).isEqualTo(200);
            assertThat(status(first, "PUT", "/v1/checks/service:a/b?status=passing", ""))
                    .isEqualTo(200);
            assertThat(events.next()).contains("\"a/b\"", "passing");
            assertThat(status(first, "PUT", "/v1/maintenance/a/b", "new disk")).isEqualTo(200);
            assertThat(events.next()).isEqualTo("data: []");
            client.shutdownNow();
        }
        assertThat(http.get(second, "/v1/health").body()).contains("\"critical\":1", "new disk");
        assertThat(http.get(second, "/v1/prometheus/services?tag=x").body()).contains("[::1]:80", "critical");
        assertThat(http.get(second, "/v1/prometheus/services?tag=y").body()).isEqualTo("[]\n");
        assertThat(status(first, "PUT", "/v1/maintenance/", "")).isEqualTo(400);
        assertThat(status(first, "POST", "/v1/instances", "{'name':'web','prot':80}"))
                .isEqualTo(400);
        assertThat(status(first, "DELETE", "/v1/instances/web", "")).isEqualTo(404);
    }

    private int status(Rumor node, String method, String path, String body) {
        return http.send(node, method, path, body.replace('\'', '"')).statusCode();
    }
}
