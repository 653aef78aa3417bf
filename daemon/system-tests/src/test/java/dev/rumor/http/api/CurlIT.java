package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Curl;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Checks URLs and the rules of RFC 9110 with curl.
@Tag("http")
class CurlIT {

    private static final String KEY = "/v1/keys/a";
    private static final String OTHER_TAG = "\"n1~000000/000000000001\"";

    private final HttpTestClient http = new HttpTestClient();
    private final TestNodes nodes = new TestNodes(http::start);
    private Rumor node;
    private String base;

    @BeforeEach
    void start() throws IOException {
        node = nodes.start("n1");
        base = "http://" + http.address(node);
        node.set("a", "first".getBytes(UTF_8)).join();
    }

    @AfterEach
    void closeAll() {
        http.close();
        nodes.close();
    }

    /// In ISO 8859-1, the last bytes of à and Å are white space.
    @Test
    void aUrlIsUtf8WithOrWithoutPercentEncoding() {
        for (String key : List.of("zürich/", "é", "voilà", "Å", "東京😀", "x;y=z")) {
            String configuration = "url = " + base + "\nrequest-target = \"/v1/keys/" + key + "\"";
            assertThat(Curl.withConfiguration(configuration, "-XPUT", "-d1")).startsWith("HTTP/1.1 201 ");
            assertThat(node.get(key)).as(key).isPresent();
            assertThat(curl("/v1/keys/" + key)).endsWith("\n1");
            assertThat(curl("/v1/keys?prefix=" + key)).contains("\"key\":\"" + key + "\"");
        }
        assertThat(curl("/v1/keys?prefix=東%E4%BA%AC")).contains("東京");
        assertThat(curl("/v1/keys?prefix=z%FCrich")).startsWith("HTTP/1.1 400 ").contains("not valid UTF-8");
    }

    @Test
    void ifMatchWithAStarNeedsAnExistingKey() {
        assertThat(put("-HIf-Match: *")).startsWith("HTTP/1.1 200 ");
        assertThat(curl(KEY, "-XDELETE", "-HIf-Match: *")).startsWith("HTTP/1.1 200 ");
        assertThat(put("-HIf-Match: *")).startsWith("HTTP/1.1 412 ").contains("does not exist");
        assertThat(put("-HIf-Match: \"\"")).startsWith("HTTP/1.1 412 ");
        assertThat(node.get("a")).isEmpty();
    }

    @Test
    void ifMatchNeedsOneStrongTagOfItsList() {
        assertThat(put("-HIf-Match: \"x,y\", " + OTHER_TAG + ",, " + tag())).startsWith("HTTP/1.1 200 ");
        assertThat(curl(KEY, "-XPUT", "-HIf-Match: " + OTHER_TAG, "-HIf-Match: " + tag()))
                .startsWith("HTTP/1.1 200 ");
        String current = tag();
        assertThat(put("-HIf-Match: \"x\", " + OTHER_TAG))
                .startsWith("HTTP/1.1 412 ")
                .contains(current);
        assertThat(put("-HIf-Match: W/" + current)).startsWith("HTTP/1.1 412 ").contains("weak ETag");
        assertThat(put("-HIf-Match;")).startsWith("HTTP/1.1 400 ");
        assertThat(curl(KEY, "-HIf-Match: " + OTHER_TAG)).startsWith("HTTP/1.1 412 ");
        assertThat(curl(KEY, "-HIf-Match: " + current)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void ifNoneMatchAlsoComparesWeakTags() {
        assertThat(put("-HIf-None-Match: \"x\", W/" + tag())).startsWith("HTTP/1.1 412 ");
        assertThat(curl(KEY, "-XPUT", "-HIf-Match: " + tag(), "-HIf-None-Match: *"))
                .startsWith("HTTP/1.1 412 ");
        assertThat(put("-HIf-None-Match: " + OTHER_TAG)).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void aPartialPutDoesNotReplaceTheValue() {
        assertThat(put("-HContent-Range: bytes 2-4/5"))
                .startsWith("HTTP/1.1 400 ")
                .contains("Content-Range");
        assertThat(curl(KEY)).endsWith("first");
    }

    @Test
    void valuesListsAndErrorsHaveADate() {
        for (String path : List.of(KEY, "/v1/keys", "/nowhere")) {
            Instant before = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            String date = header(curl(path), "date");
            assertThat(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
                    .isBetween(before, Instant.now());
        }
    }

    @Test
    void theHostOfAnAbsoluteTargetReplacesTheHeader() {
        assertThat(curl("/", "--request-target", base + KEY, "-HHost: foreign.example"))
                .endsWith("first");
        assertThat(curl("/", "--request-target", "HTTP://localhost", "--head")).contains("text/html");
        assertThat(curl("/", "--request-target", "http://foreign.example" + KEY))
                .startsWith("HTTP/1.1 421 ");
        for (String invalid : List.of("http://", "http://:80", "http://user@localhost")) {
            assertThat(curl("/", "--request-target", invalid + KEY)).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void headDoesNotReportAListAsEmpty() {
        for (String path : List.of("/v1/keys", "/v1/records", "/v1/stream")) {
            assertThat(curl(path, "--head")).startsWith("HTTP/1.1 200 ").doesNotContain("content-length");
        }
    }

    @Test
    void http10KeepsAConnectionOnlyOnRequest() {
        assertThat(curl(KEY, base + KEY, "--http1.0", "-HConnection: keep-alive", "-w", " connects=%{num_connects}"))
                .contains("connection: keep-alive")
                .endsWith("first connects=0");
        assertThat(curl(KEY, "--http1.0")).contains("connection: close");
        assertThat(curl("/v1/keys", "--http1.0", "-HConnection: keep-alive")).contains("connection: close", "first");
    }

    @Test
    void theWeightsInAcceptSelectTheType() {
        for (String raw : List.of(
                "application/json;q=0",
                "*/*, application/json; charset=utf-8; Q=0.000",
                "application/json;q=0.5, application/octet-stream",
                "application/json-seq")) {
            assertThat(curl(KEY, "-HAccept: " + raw)).as(raw).endsWith("first");
        }
        assertThat(curl(KEY, "-HAccept: text/html", "-HAccept: Application/JSON;q=0.1"))
                .endsWith("}");
        assertThat(curl("/v1/keys", "--head", "-HAccept: text/event-stream;q=0, */*"))
                .contains("x-ndjson");
    }

    private String curl(String path, String... options) {
        return Curl.request(base + path, options);
    }

    private String put(String header) {
        return curl(KEY, "-XPUT", "-dnew", header);
    }

    private String tag() {
        return header(curl(KEY), "etag");
    }

    private static String header(String response, String name) {
        return response.replaceFirst("(?s).*?\r\n" + name + ": ([^\r]*).*", "$1");
    }
}
