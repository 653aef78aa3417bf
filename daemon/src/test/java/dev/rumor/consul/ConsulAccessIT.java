package dev.rumor.consul;

import static dev.rumor.consul.ConsulPort.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.consul.ConsulPort.Answer;
import dev.rumor.node.AssembledNode;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// Tokens, rights, and nodes that cannot serve a request.
class ConsulAccessIT {

    private static final String HEADER = "X-Consul-Token";

    private final Token token = Token.generate("app", Token.Trust.ofKeys(List.of()));

    @TempDir
    private Path directory;

    private ConsulPort secured(Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        String access = "app token " + token.id() + "\napp set app/ get app/ register web discover web";
        settings.put("secret-file", "" + Files.writeString(directory.resolve("secret"), ClusterSecrets.generate()));
        settings.put("access-file", "" + Files.writeString(directory.resolve("access"), access));
        ConsulPort port = ConsulPort.start("n1", settings);
        EVENTUALLY.until(() -> port.send("GET kv/app/a", HEADER, token.bearer()).status() == 404);
        return port;
    }

    @Test
    void aTokenWorksInAllThreeForms() throws IOException {
        try (ConsulPort port = secured(Map.of())) {
            port.ok("PUT kv/app/a 1", HEADER, token.bearer());
            port.ok("GET kv/app/a?token=" + token.bearer());
            port.ok("GET kv/app/a?token=", HEADER, "", "Authorization", "Bearer " + token.bearer());
            assertThat(port.expect(403, "GET kv/app/a").body()).contains("--consul-loopback-rights");
            assertThat(port.expect(403, "GET kv/app/a?token=x" + token.bearer()).body())
                    .doesNotContain(token.bearer());
            assertThat(port.expect(403, "GET kv/b?token=" + token.bearer()).body())
                    .doesNotContain(token.bearer());
        }
    }

    @Test
    void aBlockingQueryEndsWhenANewRightChangesItsResult() throws IOException {
        try (ConsulPort port = secured(Map.of("consul-loopback-rights", "admin"))) {
            port.ok("PUT kv/app/a 1");
            port.ok("PUT kv/db/a 1");
            port.ok("PUT agent/service/register {'Name':'db'}");
            Map<String, Long> indexes = new HashMap<>();
            for (String query :
                    List.of("GET kv/?recurse", "GET catalog/services?stale", "GET health/service/db?stale")) {
                EVENTUALLY.until(() -> port.ok(query).body().contains("\"db"));
                indexes.put(query, port.ok(query, HEADER, token.bearer()).index());
            }

            Files.writeString(directory.resolve("access"), "\napp get db/ discover db", StandardOpenOption.APPEND);
            AssembledNode.of(port.node().rumor()).security().orElseThrow().refresh(LoggerFactory.getLogger("rumor.n1"));

            indexes.forEach((query, index) -> {
                Answer next = port.ok(query + "&index=" + index, HEADER, token.bearer());
                assertThat(next.body()).contains("\"db");
                assertThat(next.index()).isGreaterThan(index);
            });
        }
    }

    @Test
    void aRequestWithoutATokenHasOnlyTheLoopbackRights() throws IOException {
        try (ConsulPort port = secured(Map.of("consul-loopback-rights", "get app/open set app/inbox/"))) {
            port.ok("PUT kv/app/open 1", HEADER, token.bearer());
            port.ok("PUT kv/app/inbox/a 1");
            assertThat(port.ok("GET kv/?keys").body()).isEqualTo("[\"app/open\"]");
            assertThat(port.ok("PUT txn [{'KV':{'Verb':'get-tree'}}]").body()).doesNotContain("inbox");
            for (String request : List.of(
                    "GET kv/app/open?token=wrong",
                    "GET kv/app/inbox/a?index=1",
                    "PUT kv/app/open 2",
                    "DELETE kv/app/?recurse",
                    "PUT txn [{'KV':{'Verb':'get','Key':'app/inbox/a'}}]",
                    "PUT txn [{'KV':{'Verb':'delete-tree'}}]",
                    "PUT event/fire/a",
                    "PUT agent/reload",
                    "PUT agent/leave",
                    "PUT agent/force-leave/n2",
                    "GET agent/metrics",
                    "GET event/list")) {
                port.expect(403, request);
            }
            port.ok("DELETE kv/app/inbox/?recurse");
            port.expect(404, "GET kv/app/inbox/a", HEADER, token.bearer());
        }
    }

    @Test
    void onlyTheHealthCheckOfSpringIsAnsweredWithoutAToken() throws IOException {
        try (ConsulPort port = secured(Map.of())) {
            port.ok("PUT agent/service/register {'Name':'web'}", HEADER, token.bearer());
            assertThat(port.send("GET status/leader")).isEqualTo(new Answer(200, "\"\"", 0));
            assertThat(port.send("GET catalog/services?token=", HEADER, "")).isEqualTo(new Answer(200, "{}", 0));
            assertThat(port.ok("GET catalog/services", HEADER, token.bearer()).body())
                    .contains("web");

            String refused = "status/leader?token=wrong catalog/services?token=wrong catalog/services?index=1"
                    + " catalog/services?stale status/peers catalog/nodes health/service/web agent/self";
            Stream.of(refused.split(" ")).forEach(path -> port.expect(403, "GET " + path));
            port.expect(403, "GET catalog/services", "User-Agent", "Go-http-client/1.1");
        }
    }

    @Test
    void theLoopbackRightsAlsoCoverTheRequestsOfTheHealthCheck() throws IOException {
        try (ConsulPort port = secured(Map.of("consul-loopback-rights", "discover web"))) {
            port.ok("PUT agent/service/register {'Name':'web'}", HEADER, token.bearer());
            assertThat(port.ok("GET catalog/services").body()).contains("web");
            assertThat(port.ok("GET status/leader").body()).contains("127.0.0.1");
        }
    }

    @Test
    void notEvenAnAdminEvictsAMemberWithoutASignature() throws IOException {
        try (ConsulPort port = secured(Map.of("consul-loopback-rights", "admin"))) {
            port.ok("PUT agent/reload");
            assertThat(port.expect(403, "PUT agent/force-leave/n2").body()).contains("rumor evict");
        }
    }

    @Test
    void settingsThatNeedSecurityAreRefusedWithoutIt() {
        assertThatThrownBy(() -> ProgramSettings.config(Map.of("consul-loopback-rights", "get a")))
                .hasMessageContaining("--secret-file");
        assertThatThrownBy(() -> ProgramSettings.config(Map.of("consul-http", "0.0.0.0:0")))
                .hasMessageContaining("--insecure");
    }

    @Test
    void aNodeThatHasNotSynchronisedNeverReportsAbsence() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                ConsulPort port = ConsulPort.start("n1", Map.of("seeds", "127.0.0.1:" + silent.getLocalPort()))) {
            List<CompletableFuture<Answer>> answers = Stream.of(
                            "GET kv/a", "GET kv/?recurse&index=1", "DELETE kv/?recurse", "PUT kv/a 1", "GET event/list")
                    .map(port::begin)
                    .toList();
            assertThat(answers.stream().map(each -> each.join().status())).containsOnly(503);
        }
    }

    @Test
    void aBlockedQueryCountsAsAStreamUntilItsClientDisconnects() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of("http", "127.0.0.1:0", "http-max-streams", "1"))) {
            String query = "kv/a?index=" + port.ready().send("GET kv/a").index();
            try (Socket one = port.open(query, "localhost");
                    Socket other = port.open(query, "localhost")) {
                EVENTUALLY.until(() -> one.getInputStream().available()
                                + other.getInputStream().available()
                        > 0);
                assertThat(port.expect(503, "GET " + query).body()).contains("--http-max-streams");
                port.ok("PUT kv/b 1");
            }
            EVENTUALLY.until(() -> port.send("GET " + query + "&wait=1ms").status() == 404);
        }
    }

    @Test
    void theLogContainsNoToken() throws IOException {
        Logger log = (Logger) LoggerFactory.getLogger("rumor.logged");
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        log.setLevel(Level.TRACE);
        log.addAppender(lines);
        try (ConsulPort port = secured(Map.of("name", "logged"))) {
            String bearer = token.bearer();
            String[] headers = {HEADER, bearer, "Authorization", "Bearer " + bearer};
            port.expect(403, "GET kv/app/a?token=x" + bearer, headers);
            port.expect(403, "GET kv/b?token=" + bearer, headers);
            port.expect(404, "GET nothing?token=" + bearer, headers);
            port.expect(400, "PUT agent/service/register {'Token':" + bearer, headers);
        } finally {
            log.detachAppender(lines);
            log.setLevel(null);
        }
        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("unknown token"))
                .anyMatch(line -> line.contains("lacks the right"))
                .noneMatch(line -> line.contains(token.bearer()));
    }

    @Test
    void aReadOnlyNodeRefusesAllChanges() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of("http-read-only", "true", "consul-local-cas", "true"))) {
            port.ready().node().rumor().set("a", new byte[] {'1'}).join();
            for (String request : List.of(
                    "PUT kv/a 2",
                    "PUT kv/b?cas=0 2",
                    "DELETE kv/?recurse",
                    "PUT txn [{'KV':{'Verb':'get','Key':'a'}},{'KV':{'Verb':'delete-tree'}}]",
                    "PUT event/fire/a",
                    "PUT agent/service/register {'Name':'web'}",
                    "PUT agent/check/pass/a",
                    "PUT agent/leave",
                    "PUT agent/maintenance?enable=1")) {
                assertThat(port.expect(403, request).body()).contains("--http-read-only");
            }
            port.expect(501, "PUT session/create");
            port.ok("PUT txn [{'KV':{'Verb':'get','Key':'a'}}]");
            assertThat(port.ok("GET kv/a?raw").body()).isEqualTo("1");
        }
    }
}
