package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The properties of streams on which common libraries of other languages depend.
@NullMarked
class StreamLibrariesIT {

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private final HttpClient client = HttpClient.newHttpClient();
    private final Rumor node;

    StreamLibrariesIT() throws IOException {
        node = nodes.start("n1").ready().join();
    }

    @AfterEach
    void closeAll() {
        client.shutdownNow();
        http.close();
        nodes.close();
    }

    /// Python's `requests` assumes Latin-1 for text, and `str.splitlines` knows more line breaks than JSON does.
    @Test
    void linesStateTheirCharsetAndContainNoUnicodeLineBreak() throws Exception {
        String text = "Åre\u0085\u2028\u2029";
        http.send(node, "POST", "/v1/broadcast", text);
        http.send(node, "PUT", "/v1/keys/a", text);
        for (HttpRequest.Builder request : List.of(
                http.request(node, "/v1/records"),
                http.request(node, "/v1/stream?from=start"),
                http.request(node, "/v1/keys"),
                http.request(node, "/v1/keys").header("Accept", "text/event-stream"),
                http.request(node, "/v1/keys/a?history"),
                http.request(node, "/v1/consumers/c/records?from=start").POST(BodyPublishers.noBody()))) {
            HttpResponse<Stream<String>> response = open(request);
            assertThat(response.headers().firstValue("content-type").orElseThrow())
                    .endsWith("; charset=utf-8");
            assertThat(firstWith(response, "Åre")).contains("\"Åre\\u0085\\u2028\\u2029\"");
        }
    }

    /// `httpx-sse` and others return an event for each empty line.
    @Test
    void noEmptyLineFollowsAComment() throws Exception {
        List<HttpResponse<Stream<String>>> idle = List.of(
                open(http.request(node, "/v1/stream")),
                open(http.request(node, "/v1/keys").header("Accept", "text/event-stream")),
                open(http.request(node, "/v1/services").header("Accept", "text/event-stream")));
        for (HttpResponse<Stream<String>> response : idle) {
            assertThat(response.body().dropWhile(line -> !line.equals(":")).limit(2))
                    .containsExactly(":", ":");
        }
    }

    @Test
    void aCursorWithoutARecordHasDataOnlyForAnEventSource() throws Exception {
        HttpRequest.Builder request = http.request(node, "/v1/stream").header("Sec-Fetch-Mode", "cors");
        assertThat(firstBlock(request)).matches("id: \\S+\nevent: cursor");
        assertThat(firstBlock(request.header("Cache-Control", "no-cache"))).matches("id: \\S+\nevent: cursor\ndata");
    }

    @Test
    void anEmptyLastEventIdCountsAsAbsent() throws Exception {
        http.send(node, "POST", "/v1/broadcast", "old");
        HttpResponse<Stream<String>> fromNow =
                open(http.request(node, "/v1/stream").header("Last-Event-ID", ""));
        http.send(node, "POST", "/v1/broadcast", "new");
        assertThat(firstWith(fromNow, "payload")).contains("\"payload\":\"new\"");
        assertThat(firstWith(open(http.request(node, "/v1/stream?from=start").header("Last-Event-ID", "")), "payload"))
                .contains("\"payload\":\"old\"");
    }

    private HttpResponse<Stream<String>> open(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofLines());
    }

    private static String firstWith(HttpResponse<Stream<String>> response, String text) {
        return response.body().filter(line -> line.contains(text)).findFirst().orElseThrow();
    }

    private String firstBlock(HttpRequest.Builder request) throws Exception {
        return String.join(
                "\n",
                open(request)
                        .body()
                        .dropWhile(":"::equals)
                        .takeWhile(line -> !line.isEmpty())
                        .toList());
    }
}
