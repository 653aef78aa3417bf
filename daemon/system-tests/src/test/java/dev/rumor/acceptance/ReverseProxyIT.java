package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.client.ReservedPorts;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs and the nginx configuration of `docs/reference/http.md`. Only the ports differ from the page.
@OneAtATime
@Tag("http")
class ReverseProxyIT {

    private static final DocumentationPage PAGE = DocumentationPage.read("docs/reference/http.md");

    private static final String PLAIN_SERVER = """
        server {
            listen %s;
            location / { proxy_pass http://127.0.0.1:7500; }
            location /rumor/ { proxy_pass http://127.0.0.1:7500/; }
        }
        """;

    @TempDir
    private Path home;

    private final List<Integer> ports = DaemonProcess.freePorts(3);
    private final String direct = "127.0.0.1:" + ports.get(0);
    private final String documented = "127.0.0.1:" + ports.get(1);
    private final String plain = "127.0.0.1:" + ports.get(2);
    private final List<Program> programs = new ArrayList<>();
    private DaemonNode node;

    @BeforeEach
    void start() throws IOException {
        startNode(direct);
        String servers =
                example("nginx", "server").replace("127.0.0.1:8080", documented) + PLAIN_SERVER.formatted(plain);
        programs.add(Nginx.start(home, servers.replace("127.0.0.1:7500", direct)));
    }

    @AfterEach
    void stop() {
        programs.forEach(Program::stop);
        node.close();
    }

    @Test
    void theExamplesFollowAPrefixAcrossARestart() throws IOException {
        set("flags/checkout", "old");
        List<Program> behindPlain = startExamples(plain);
        List<Program> all = Stream.of(behindPlain, startExamples(documented), startExamples(direct))
                .flatMap(List::stream)
                .toList();
        awaitLastLine(all, "checkout: old ");

        node.close();
        awaitError(behindPlain, "502");
        startNode(ReservedPorts.address()); // on another port, so that the programs certainly miss the change
        set("flags/checkout", "zürich");
        node.close();
        startNode(direct);
        awaitLastLine(all, "checkout: zürich ");

        node.rumor().delete("flags/checkout").join();
        awaitLastLine(all, "checkout: on ");
        node.rumor().set("flags/binary", new byte[] {-1}).join();
        awaitError(all, "'flags/binary' is no UTF-8 text");
    }

    @Test
    void theExamplesHandleBroadcastsUntilTheirConsumerIsRemoved() throws IOException {
        for (String address : List.of(direct, documented, plain)) {
            List<Program> examples = startExamples(address);
            awaitLastLine(examples, "cached: /prices /news");

            assertThat(Curl.request(
                            "http://" + address + "/v1/broadcast?topic=cache.a&wait=handled&within=1m", "-d/prices"))
                    .startsWith("HTTP/1.1 201 ");
            awaitLastLine(examples, "cached: /news");

            node.rumor().removeConsumer("purge", "").join();
            awaitError(examples, "the consumer 'purge' was removed");
        }
    }

    @Test
    void theExamplesEndIfTheNodeRefusesTheirRequest() throws IOException {
        for (Program each : startExamples(documented + "/nowhere")) {
            assertThat(each.exitCode()).isEqualTo(1);
            assertThat(each.errorLines()).anyMatch(line -> line.contains("unknown path"));
        }
    }

    @Test
    void theDashboardAndEventSourceWorkAcrossARestart() throws IOException {
        Browser.required();
        set("flags/old", "1");
        Program browser = run(
                "node",
                Checkout.ROOT
                        .resolve("daemon/system-tests/src/test/browser/proxy.mjs")
                        .toString(),
                "http://" + documented + "/",
                Files.createDirectories(Checkout.ROOT.resolve("daemon/target/page"))
                        .toString(),
                "http://" + plain + "/rumor/",
                example("js", "new EventSource('/v1/keys"));
        awaitStep(browser, "stop the node");
        node.close();
        awaitStep(browser, "start the node");
        changeKeysAndRestart();
        assertThat(browser.exitCode()).as("%s", browser.errorLines()).isZero();
        assertThat(curl(direct + "/v1/records")).contains("through nginx").doesNotContain("foreign");
    }

    @Test
    void aProxyDoesNotOpenTheNodeToForeignPages() {
        for (String proxy : List.of(documented, plain)) {
            String url = proxy + "/v1/broadcast";
            assertThat(curl(url, "-dx", "-HOrigin: http://127.0.0.1:1")).startsWith("HTTP/1.1 403 ");
            // After DNS rebinding, the browser regards the page and the node as one origin.
            assertThat(curl(
                            url,
                            "-dx",
                            "-HHost: foreign.example",
                            "-HOrigin: https://foreign.example",
                            "-HSec-Fetch-Site: same-origin"))
                    .contains("\"code\":\"denied\"");
        }
        assertThat(curl(documented + "/v1/keys", "-HHost: foreign.example")).startsWith("HTTP/1.1 421 ");
        // Without HTTPS, a browser on another host sends no Sec-Fetch-Site.
        assertThat(curl(documented + "/v1/broadcast", "-dx", "-HHost: web:8080", "-HOrigin: http://web:8080"))
                .startsWith("HTTP/1.1 201 ");
    }

    @Test
    void theDocumentedProxyChangesNeitherKeysNorTheErrorsOfOtherRequests() {
        assertThat(curl(documented + "/v1/keys/a//b%3F", "-XPUT", "-dx")).startsWith("HTTP/1.1 201 ");
        assertThat(node.rumor().get("a//b?")).isPresent();
        assertThat(curl(documented + "/v1/records?after=" + "x".repeat(30_000))).contains("\"code\":\"invalid\"");
        assertThat(curl(documented + "/v1/broadcast?wait=7", "-dx"))
                .startsWith("HTTP/1.1 503 ")
                .contains("\"detail\"");
        node.close();
        assertThat(curl(documented + "/v1/keys")).startsWith("HTTP/1.1 502 ");
    }

    private void startNode(String http) throws IOException {
        Map<String, String> settings = Map.of(
                "name",
                "n1",
                "listen",
                "127.0.0.1:0",
                "http",
                http,
                "data-dir",
                home.resolve("n1").toString());
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        node.rumor().ready().join();
    }

    /// The node makes the changes on another port, so the clients certainly miss them.
    private void changeKeysAndRestart() throws IOException {
        startNode(ReservedPorts.address());
        node.rumor().delete("flags/old").join();
        set("flags/new", "zürich");
        node.rumor().broadcast("", "during the restart".getBytes(UTF_8)).join();
        node.close();
        startNode(direct);
    }

    private void set(String key, String value) {
        node.rumor().set(key, value.getBytes(UTF_8)).join();
    }

    private static String example(String language, String content) {
        return PAGE.blocks(language)
                .map(DocumentationPage.Block::text)
                .filter(text -> text.contains(content))
                .findFirst()
                .orElseThrow();
    }

    private List<Program> startExamples(String address) throws IOException {
        Path directory = Files.createTempDirectory(home, "examples");
        DocumentationIT.saveApplications(directory);
        Stream.of("python3", "node").forEach(ExternalTool::required);
        String url = "RUMOR_URL=http://" + address;
        return List.of(
                run("env", url, DocumentationIT.PYTHON_CLIENT, "python3", directory + "/app.py"),
                run("env", url, "node", directory + "/app.mjs"));
    }

    private Program run(String... command) {
        ExternalTool.required(command[0]);
        Stream<String> environment = Stream.of("no_proxy=*", "PYTHONUTF8=1");
        programs.add(Program.start(
                home, "env", Stream.concat(environment, Stream.of(command)).toArray(String[]::new)));
        return programs.getLast();
    }

    private static void awaitLastLine(List<Program> examples, String text) {
        await().untilAsserted(() -> assertThat(examples)
                .allSatisfy(each -> assertThat(each.outputLines())
                        .as("%s", each.errorLines())
                        .last(STRING)
                        .contains(text)));
    }

    private static void awaitError(List<Program> examples, String text) {
        await().untilAsserted(() -> assertThat(examples)
                .allSatisfy(each -> assertThat(each.errorLines()).anyMatch(line -> line.contains(text))));
    }

    private static void awaitStep(Program browser, String step) {
        await(step).until(() -> browser.outputLines().contains(step) || !browser.isAlive());
        assertThat(browser.outputLines()).as("%s", browser.errorLines()).contains(step);
    }

    private static String curl(String url, String... options) {
        return Curl.request("http://" + url, options);
    }
}
