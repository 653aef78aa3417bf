package dev.rumor.acceptance;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.TestCommands;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Subscription;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.TestTimeout;
import dev.rumor.node.WritingMembers;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// Reads from a node with 5,000 origins, behind an nginx with its default limits.
@Tag("http")
class LongCursorIT {

    private static final int ORIGINS = 5_000;
    private static final int LONG = 100_000;
    private static final List<Integer> PORTS = DaemonProcess.freePorts(2);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path home;

    private static DaemonNode node;
    private static Program nginx;

    /// The cursor of a client that follows the manual.
    private String cursor = "";

    @BeforeAll
    static void start() throws IOException {
        String server = "server { listen 127.0.0.1:%d; location / { proxy_pass http://127.0.0.1:%d; } }";
        nginx = Nginx.start(home, server.formatted(PORTS.get(0), PORTS.get(1)));
        WritingMembers.create(home.resolve("n1"), ORIGINS);
        startNode();
    }

    private static void startNode() throws IOException {
        Map<String, String> settings = Map.of(
                "listen",
                "127.0.0.1:0",
                "http",
                "127.0.0.1:" + PORTS.get(1),
                "data-dir",
                home.resolve("n1").toString());
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        node.rumor().ready().join();
    }

    @AfterAll
    static void stop() {
        HTTP.shutdownNow();
        if (nginx != null) {
            nginx.stop();
        }
        if (node != null) {
            node.close();
        }
    }

    @Test
    void eachRecordIsReadOnceAcrossPagesAndARestart() throws Exception {
        List<String> lines = new ArrayList<>(readPage(1_234));
        assertThat(cursor).hasSizeGreaterThan(LONG).contains(",");
        node.close();
        startNode();
        lines.addAll(readPage(ORIGINS));

        assertThat(lines.stream().map(line -> json(line).get("payload").asString()))
                .containsExactlyElementsOf(
                        IntStream.range(0, ORIGINS).mapToObj(k -> "job-" + k).toList());
        assertThat(String.join("", lines).length() / ORIGINS)
                .as("bytes per record")
                .isLessThan(400);
        assertThat(readPage(1)).isEmpty();
    }

    private List<String> readPage(int limit) throws Exception {
        List<String> lines =
                post("/v1/after/records?suffixes&topic=&limit=" + limit, cursor).toList();
        lines.forEach(line -> keepCursor(json(line)));
        return lines;
    }

    @Test
    void aStreamContinuesFromItsSuffixesButNotFromItsIds() throws Exception {
        try (Stream<String> stream = post("/v1/after/stream?suffixes&topic=news", "now")) {
            Iterator<String> lines = stream.iterator();
            assertThat(lines.next()).isEqualTo("id: too-long");
            broadcast("news", "one");
            assertThat(nextWith("payload", lines).get("cursor_suffix").asString())
                    .hasSizeLessThan(200);
        }
        broadcast("news", "two");
        try (Stream<String> stream = post("/v1/after/stream?suffixes&topic=news", cursor)) {
            assertThat(nextWith("payload", stream.iterator()).get("payload").asString())
                    .isEqualTo("two");
        }
        HttpRequest browser =
                request("/v1/stream").header("Last-Event-ID", "too-long").build();
        HttpResponse<String> refused = HTTP.send(browser, BodyHandlers.ofString());
        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body()).contains("POST /v1/after/stream");
    }

    @Test
    void aWatcherContinuesWithoutAReset() throws Exception {
        try (Stream<String> stream = post("/v1/after/keys?suffixes&prefix=flags/", "")) {
            Iterator<String> lines = stream.iterator();
            nextWith("cursor", lines);
            set("flags/a");
            assertThat(nextWith("cursor_suffix", lines).toString()).hasSizeLessThan(300);
        }
        assertThat(post("/v1/after/keys/flags/a", cursor)).containsExactly("on");
        set("flags/b");
        try (Stream<String> stream = post("/v1/after/keys?prefix=flags/", cursor)) {
            List<String> lines =
                    stream.takeWhile(line -> !line.equals("event: live")).toList();
            assertThat(lines)
                    .filteredOn(line -> line.startsWith("data: "))
                    .singleElement()
                    .asString()
                    .contains("flags/b");
            assertThat(lines.getLast()).as("the id without suffixes").hasSizeGreaterThan(LONG);
        }
        try (Stream<String> stream = post("/v1/after/keys?suffixes&prefix=flags/", cursor)) {
            assertThat(stream.takeWhile(line -> !line.equals("event: live"))
                            .toList()
                            .getLast())
                    .as("the id of live, which a browser would send")
                    .isEqualTo("id: ");
        }
    }

    @Test
    void aClientWithoutSuffixesGetsWholeCursors() throws Exception {
        HttpResponse<String> page = HTTP.send(request("/v1/records?limit=2").build(), BodyHandlers.ofString());
        String second =
                json(page.body().lines().toList().getLast()).get("cursor").asString();
        assertThat(second).hasSizeGreaterThan(LONG).doesNotContain(",");

        String file = "@" + Files.writeString(home.resolve("cursor"), second + "\n");
        List<JsonNode> lines = TestCommands.cli(
                        node.rumor(), "read", "--json", "--suffixes", "--limit=2", "--after", file)
                .lines()
                .map(line -> json(line))
                .toList();
        assertThat(lines).map(line -> line.get("payload").asString()).containsExactly("job-2", "job-3");
        assertThat(lines.getLast().get("cursor_suffix").asString())
                .isEqualTo("," + lines.getLast().get("id").asString());
    }

    @Test
    void theJavaClientBuildsWholeCursorsFromSuffixes() {
        try (RumorClient client = RumorClient.connect(node.rumor().address(), TestTimeout.LIMIT);
                Subscription tail = client.subscribe(ReadOptions.now().topic("java"));
                KeyWatch watch = client.watch("java/", null)) {
            assertThat(watch.next()).isInstanceOf(KeyEvent.Live.class);
            for (String text : List.of("1", "2", "3")) {
                broadcast("java", text);
                cursor = tail.next().cursor();
            }
            broadcast("java", "4");
            assertThat(cursor).doesNotContain(",");
            assertThat(client.read(ReadOptions.after(cursor).topic("java"))).hasSize(1);

            set("java/a");
            watch.next();
            String live = ((KeyEvent.Live) watch.next()).cursor();
            assertThat(live).hasSizeGreaterThan(LONG).doesNotContain(",");
            try (KeyWatch later = client.watch("java/", live)) {
                assertThat(later.next()).isInstanceOf(KeyEvent.Live.class);
            }
        }
    }

    private void keepCursor(JsonNode data) {
        cursor = data.has("cursor")
                ? data.get("cursor").asString()
                : cursor + data.path("cursor_suffix").asString();
    }

    /// Reads the events up to one that has this field.
    private JsonNode nextWith(String field, Iterator<String> lines) {
        while (true) {
            String line = lines.next();
            JsonNode data = json(line.startsWith("data: ") ? line.substring("data: ".length()) : "{}");
            keepCursor(data);
            if (data.has(field)) {
                return data;
            }
        }
    }

    private static void broadcast(String topic, String text) {
        node.rumor().broadcast(topic, text.getBytes(UTF_8)).join();
    }

    private static void set(String key) {
        node.rumor().set(key, "on".getBytes(UTF_8)).join();
    }

    private static HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + PORTS.get(0) + path));
    }

    private static Stream<String> post(String path, String body) throws Exception {
        HttpResponse<Stream<String>> response =
                HTTP.send(request(path).POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofLines());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }
}
