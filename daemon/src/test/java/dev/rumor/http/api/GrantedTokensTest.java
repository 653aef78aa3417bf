package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.TestCommands;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.program.ProgramSettings;
import dev.rumor.security.NodeSecurity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `rumor access`, and uses its tokens on each front end.
class GrantedTokensTest {

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private Path directory;

    private DaemonNode node;
    private String errors;

    @BeforeEach
    void startNode() throws IOException {
        save("secret", run(0, "secret"));
        for (String admin : List.of("ops", "alice")) {
            save(admin, run(0, "token --as " + admin + " --allow admin --secret-file @secret --access-file @access"));
        }
        node = start("n1", "");
        node.rumor().ready().join();
    }

    private DaemonNode start(String name, String seeds) throws IOException {
        Map<String, String> settings = new HashMap<>(Map.of("name", name, "seeds", seeds));
        List.of("listen", "http", "consul-http").forEach(each -> settings.put(each, "127.0.0.1:0"));
        Map.of("data-dir", name, "secret-file", "secret", "access-file", "access")
                .forEach((setting, file) -> settings.put(setting, "" + directory.resolve(file)));
        return DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        node.close();
    }

    private void save(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    /// @param command `@` precedes a file, and `_` is a space within an argument
    private String run(int expectedCode, String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] arguments = Stream.of(command.split(" "))
                .map(word -> word.replace('_', ' ').replace("@", directory + "/"))
                .toArray(String[]::new);
        int code = TestCommands.execute(Stdio.of(InputStream.nullInputStream(), out, err), arguments);
        errors = err.toString(UTF_8);
        assertThat(code).as(errors).isEqualTo(expectedCode);
        return out.toString(UTF_8);
    }

    private String as(String token, int expectedCode, String command) {
        return run(
                expectedCode, command + " --timeout 2m --node " + node.rumor().address() + " --token-file @" + token);
    }

    private HttpRequest.Builder request(Optional<Address> port, String token, String path) throws IOException {
        return HttpRequest.newBuilder(URI.create("http://" + port.orElseThrow() + path))
                .header(
                        "Authorization",
                        "Bearer " + Token.read(directory.resolve(token)).bearer());
    }

    private HttpResponse<String> get(String token, String path) throws Exception {
        return http.send(request(node.httpAddress(), token, path).build(), BodyHandlers.ofString());
    }

    private int consulStatus() throws Exception {
        return http.send(request(node.consulAddress(), "ci", "/v1/kv/a/k").build(), BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void aTokenWorksOnEachFrontEndUntilItsRevocation() throws Exception {
        save("ci", as("ops", 0, "access grant ci --allow set_a/ --expires 90d"));
        as("ci", 0, "set a/k 1");
        assertThat(get("ci", "/v1/keys/a/k").statusCode()).isEqualTo(403);
        as("ops", 0, "access change ci --allow get_a/");
        assertThat(get("ci", "/v1/keys/a/k").body()).isEqualTo("1");
        assertThat(consulStatus()).isEqualTo(200);

        HttpResponse<String> list = get("ops", "/v1/tokens");
        new OpenApi(get("ops", "/openapi.yaml").body()).check("GET", "/v1/tokens", list, List.of(list.body()));
        assertThat(list.body()).contains("\"expires\"").isEqualToIgnoringNewLines(as("ops", 0, "access list --json"));
        assertThat(get("ci", "/v1/tokens").statusCode()).isEqualTo(403);
        as("ops", 2, "access change ci --expires 2020-01-31T08:00:00Z");
        as("ops", 0, "access change ci --expires 2099-01-31T08:00:00+0100");
        assertThat(as("ops", 0, "access list --json")).contains("2099-01-31T07:00:00.000Z");
        as("ops", 0, "access change ci --expires never");
        assertThat(as("ops", 0, "access list")).containsPattern("ci +\\w{12} +active +ops +- +get a/\n");

        HttpRequest watch = request(node.httpAddress(), "ci", "/v1/keys?prefix=a/")
                .header("Accept", "text/event-stream")
                .build();
        InputStream stream = http.send(watch, BodyHandlers.ofInputStream()).body();
        assertThat(as("ops", 0, "access revoke ci --json")).isEqualTo("{\"members\":1,\"missing\":[]}\n");
        assertThatThrownBy(stream::readAllBytes).isInstanceOf(IOException.class);
        assertThat(get("ci", "/v1/keys/a/k").statusCode()).isEqualTo(401);
        assertThat(consulStatus()).isEqualTo(403);
        as("ci", 1, "get a/k");
    }

    @Test
    void aCommandWithATokenRecognisesTheHttpPort() throws IOException {
        Map<String, String> settings = Map.of("listen", "127.0.0.1:0", "http", "127.0.0.1:0", "ephemeral", "true");
        try (DaemonNode plain = DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE)) {
            for (DaemonNode each : List.of(node, plain)) {
                run(
                        3,
                        "status --timeout 2m --token-file @ops --node "
                                + each.httpAddress().orElseThrow());
                assertThat(errors).contains("HTTP", "use the port of --listen");
            }
        }
    }

    @Test
    void aReturningNodeRefusesNoTokenForGoodAndDelaysOnlyGrantedWrites() throws Exception {
        save("ci", as("ops", 0, "access grant ci --allow set_a/_get_a/"));
        save("old", as("ops", 0, "access grant old --allow set_a/_get_a/"));
        save("unknown", run(0, "token --as unknown --secret-file @secret"));
        as("ops", 0, "set a/k 1");
        NodeSecurity security = AssembledNode.of(node.rumor()).security().orElseThrow();
        security.beginReturn();

        assertThat(get("unknown", "/v1/keys/a/k").statusCode()).isEqualTo(503);
        assertThat(put(node.consulAddress(), "unknown", "/v1/kv/a/k").get()).isGreaterThanOrEqualTo(500);
        assertThatThrownBy(() -> connect("unknown"))
                .isInstanceOfSatisfying(
                        RumorException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NOT_READY));
        assertThat(get("ci", "/v1/keys/a/k").statusCode()).isEqualTo(200);
        assertThat(get("ci", "/ready").statusCode()).isEqualTo(200);
        assertThat(consulStatus()).isEqualTo(200);
        as("ci", 0, "get a/k");

        List<Future<Integer>> valid = writeOnEachFrontEnd("ci");
        List<Future<Integer>> revoked = writeOnEachFrontEnd("old");
        assertThat(put(node.httpAddress(), "ops", "/v1/keys/a/k").get()).isEqualTo(200);
        as("ops", 0, "access revoke old");
        assertThat(valid).noneMatch(Future::isDone);
        security.endReturn();

        assertThat(valid).map(Future::get).containsExactly(201, 200, 200);
        assertThat(revoked).map(Future::get).containsExactly(401, 403, 0);
        assertThat(as("ops", 0, "export a/"))
                .contains("a/ci-own", "a/ci-consul", "a/ci-tcp")
                .doesNotContain("a/old");
        assertThat(get("unknown", "/v1/keys/a/k").statusCode()).isEqualTo(401);
    }

    private RumorClient connect(String token) {
        return RumorClient.connect(
                node.rumor().address(),
                new ConnectOptions(Duration.ofMinutes(2), Credentials.token(directory.resolve(token))));
    }

    private CompletableFuture<Integer> put(Optional<Address> port, String token, String path) throws IOException {
        HttpRequest put = request(port, token, path)
                .PUT(HttpRequest.BodyPublishers.ofString("2"))
                .build();
        return http.sendAsync(put, BodyHandlers.discarding()).thenApply(HttpResponse::statusCode);
    }

    /// The results are HTTP statuses. For the client protocol, they are 200 or 0.
    private List<Future<Integer>> writeOnEachFrontEnd(String token) throws IOException {
        RumorClient client = connect(token);
        Runnable write = () -> {
            try (client) {
                client.set("a/" + token + "-tcp", new byte[1]);
            }
        };
        return List.of(
                put(node.httpAddress(), token, "/v1/keys/a/" + token + "-own"),
                put(node.consulAddress(), token, "/v1/kv/a/" + token + "-consul"),
                CompletableFuture.runAsync(write, Thread::startVirtualThread).handle((_, e) -> e == null ? 200 : 0));
    }

    @Test
    void aRevocationFailsWhileAMemberLacksIt() throws IOException {
        try (DaemonNode _ = start("n2", "" + node.rumor().address())) {
            await().until(() -> node.rumor().members().stream()
                            .filter(each -> each.state().equals("active"))
                            .count()
                    == 2);
        }

        as("ops", 0, "access grant ci --allow get_*");
        as("ops", 4, "access revoke ci");

        assertThat(errors).contains("revoked ci on 1 of 2 members", "rumor: n2 ", "know of it yet");
    }

    @Test
    void theGrantsOfAStolenAdminTokenWaitForAReview() throws IOException {
        save("ci", as("alice", 0, "access grant ci --allow get_*"));
        save("thief", as("alice", 0, "access grant thief --allow set_*"));
        assertThat(as("ops", 2, "access revoke alice")).contains("ci", "thief");
        as("alice", 0, "status");

        as("ops", 0, "access revoke alice --suspend-grants --yes");
        as("ci", 1, "status");
        as("ops", 0, "access revoke thief");
        assertThat(as("ops", 0, "access sign --yes")).contains("orphaned").doesNotContain("thief");

        as("ci", 0, "status");
        as("thief", 1, "status");
    }
}
