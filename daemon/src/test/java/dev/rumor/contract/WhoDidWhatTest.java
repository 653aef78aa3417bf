package dev.rumor.contract;

import static dev.rumor.http.api.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/// The lines of `log-changes`, and the actions of rollouts.
class WhoDidWhatTest {

    private static final String NAME = "who-did-what";
    private static final String LEDGER = """
            {"Node": "db", "Address": "%s", "Service": {"Service": "ledger", "Port": 5432},
             "Check": {"CheckID": "ping", "Status": "%s"}}""";

    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger log = (Logger) LoggerFactory.getLogger("rumor." + NAME);

    @AutoClose
    private DaemonNode node;

    @AutoClose
    private HttpFrontEnd http;

    @AutoClose
    private HttpFrontEnd consul;

    private void start(Map<String, String> more, String bearer) throws IOException {
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getFormattedMessage().startsWith("change: ")) {
                    lines.add(event.getFormattedMessage().substring("change: ".length()));
                }
            }
        };
        appender.start();
        log.setLevel(Level.INFO);
        log.setAdditive(false);
        log.detachAndStopAllAppenders();
        log.addAppender(appender);
        Map<String, String> settings = new HashMap<>(Map.of("name", NAME, "ephemeral", "true", "log-changes", "true"));
        List.of("listen", "http", "consul-http").forEach(each -> settings.put(each, "127.0.0.1:0"));
        settings.putAll(more);
        node = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
        node.rumor().ready().join();
        http = new HttpFrontEnd(node.httpAddress().orElseThrow(), bearer);
        consul = new HttpFrontEnd(node.consulAddress().orElseThrow(), bearer);
    }

    private static String send(HttpFrontEnd server, String method, String path, String body) {
        return server.lines(server.request(path)
                        .header("User-Agent", "script")
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body)))
                .collect(Collectors.joining());
    }

    private void putTwice(String path, String body) {
        send(consul, "PUT", path, body);
        send(consul, "PUT", path, body);
    }

    /// Removes the lines so far, and returns them without the client.
    private List<String> takeChangesOf(String author) {
        List<String> taken = List.copyOf(lines);
        lines.clear();
        assertThat(taken).allSatisfy(line -> assertThat(line).contains(" author=" + author + " client=\"127.0.0.1"));
        return taken.stream().map(line -> line.split(" author=")[0]).toList();
    }

    @Test
    void theLogNamesTheTokenThatChangesAnExternalNode(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Token token = Token.generate(
                "cleanup", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        Path access = Files.write(
                directory.resolve("access"),
                List.of("cleanup register ledger external *", "cleanup token " + token.id()));
        start(Map.of("secret-file", secret.toString(), "access-file", access.toString()), token.bearer());

        putTwice("catalog/register", LEDGER.formatted("127.0.0.8", "passing"));
        putTwice("catalog/register", LEDGER.formatted("127.0.0.8", "critical"));
        putTwice("catalog/register", LEDGER.formatted("127.0.0.9", "critical"));
        String refused =
                LEDGER.formatted("127.0.0.7", "passing").replace("\"ping\"", "\"ping\", \"ServiceID\": \"no\"");
        assertThatThrownBy(() -> putTwice("catalog/register", refused));
        putTwice("catalog/deregister", "{\"Node\": \"db\"}");

        assertThat(takeChangesOf("\"cleanup\" verified=true"))
                .containsExactly(
                        "register-node node=\"db\" address=\"127.0.0.8\"",
                        "register-service node=\"db\" service=\"ledger\" instance=\"ledger\" port=\"5432\"",
                        "register-check node=\"db\" check=\"ping\"",
                        "register-node node=\"db\" address=\"127.0.0.9\"",
                        "deregister-node node=\"db\" address=\"127.0.0.9\"",
                        "deregister-check node=\"db\" check=\"ping\"",
                        "deregister-service node=\"db\" service=\"ledger\" instance=\"ledger\" port=\"5432\"");
    }

    @Test
    void resultsOfChecksAndRepeatedRequestsAreNoChanges() throws IOException {
        start(Map.of(), "");
        String web = "{\"Name\": \"web\", \"Port\": 80, \"Check\": {\"CheckID\": \"beat\", \"TTL\": \"1h\"}}";

        putTwice("agent/service/register", web);
        putTwice("agent/check/pass/beat", "");
        putTwice("agent/service/register", web);
        putTwice("agent/service/register", web.replace("1h", "2h"));
        putTwice("agent/check/register", "{\"Name\": \"disk\", \"TTL\": \"1h\"}");
        send(consul, "PUT", "agent/check/deregister/disk", "");
        putTwice("agent/service/maintenance/web?enable=true&reason=a%22%0Ab", "");
        putTwice("agent/service/maintenance/web?enable=false", "");
        send(http, "DELETE", "instances/web", "");

        assertThat(takeChangesOf("\"script\" verified=false"))
                .containsExactly(
                        "register-service service=\"web\" instance=\"web\" port=\"80\"",
                        "register-check instance=\"web\" check=\"beat\"",
                        "register-check instance=\"web\" check=\"beat\"",
                        "register-check check=\"disk\"",
                        "deregister-check check=\"disk\"",
                        "start-maintenance instance=\"web\" reason=\"a\\\"\\nb\"",
                        "end-maintenance instance=\"web\"",
                        "deregister-service service=\"web\" instance=\"web\" port=\"80\"");
    }

    @Test
    void theLogNamesTheClientThatChangesMembers() throws IOException {
        start(Map.of(), "");
        try (TestNodes others = new TestNodes();
                RumorClient client = RumorClient.connect(
                        node.rumor().address(), ConnectOptions.of(TestTimeout.LIMIT), ClientIdentity.named("ada"))) {
            others.start("other", node.rumor());
            others.start("remaining", node.rumor()); // the last member cannot leave
            await().until(() -> TestNodes.seesCompleteCluster(node.rumor(), 3));
            client.maintenance("", true, "");

            client.evict("other", true);
            client.leave(TestTimeout.LIMIT);
        }

        assertThat(takeChangesOf("\"ada\" verified=false"))
                .containsExactly("start-maintenance", "evict member=\"other\"", "leave member=\"" + NAME + "\"");
    }

    @Test
    void nothingIsLoggedWithoutTheSetting() throws IOException {
        start(Map.of("log-changes", "false"), "");
        putTwice("agent/maintenance?enable=true", "");
        assertThat(lines).isEmpty();
    }

    private String startRollout(String path, String options) {
        String plan = "{\"changes\": [{\"key\": \"k\", \"value\": \"secret\"}], " + options + "}";
        JsonNode started = json(send(http, "POST", path + "?author=ci", plan));
        return (started.has("rollout") ? started.get("rollout") : started)
                .get("id")
                .asString();
    }

    /// @param requests each is an action and its author, which may be empty
    private void assertRecorded(String id, String... requests) {
        List<String> expected = new ArrayList<>(List.of("start-rollout author=\"ci\" verified=false"));
        for (String request : requests) {
            String[] parts = request.split(" ", 2);
            String path = "rollouts/" + id + "/" + parts[0] + "?author=" + HttpFrontEnd.encode(parts[1]);
            assertThat(json(send(http, "POST", path, "")).path("actions")).hasSize(expected.size());
            expected.add(
                    parts[0] + "-rollout" + (parts[1].isEmpty() ? "" : " author=\"" + parts[1] + "\" verified=false"));
        }
        assertThat(http.object(http.request("rollouts/" + id)).get("actions"))
                .noneMatch(each -> each.get("verified").asBoolean())
                .map(each -> each.get("action").asString() + " "
                        + each.path("author").asString(""))
                .containsExactly(requests);
        await().untilAsserted(() -> assertThat(lines)
                .noneMatch(line -> line.contains("secret"))
                .filteredOn(line -> line.contains(" rollout=\"" + id + "\" "))
                .map(line -> line.replaceAll(" (rollout|id)=\\S+| message=.*", ""))
                .isEqualTo(expected));
    }

    @Test
    void aRolloutAndTheLogNameTheAuthorOfEachAction() throws IOException {
        start(Map.of(), "");
        assertRecorded(
                startRollout("rollouts", "\"soak\": \"1h\""), "resume ada", "resume bob", "resume ", "abort eve");
        assertRecorded(startRollout("rollouts", "\"soak\": \"1h\""), "promote ada (unverified): x", "undo bob");
        assertRecorded(startRollout("rollouts", "\"soak\": \"1h\""), "promote ", "undo ");

        String id = startRollout("deployments", "\"soak\": \"1ms\", \"approve_after\": [1], \"allow_untested\": true");
        await().until(() -> node.rumor().rollout(id).awaitsApproval());
        assertRecorded(id, "approve manager");
    }
}
