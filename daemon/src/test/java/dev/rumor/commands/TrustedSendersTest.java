package dev.rumor.commands;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Finding;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.Rumor;
import dev.rumor.node.StoppedNode;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Handlers on `web-1` trust the sender `ops-1`, in a cluster with a secret.
class TrustedSendersTest {

    private static final String SEND = "broadcast --topic ops --wait handled --within 2m ";

    private final TestNodes nodes = new TestNodes();
    private final List<RunningCommand> handlers = new ArrayList<>();

    @TempDir
    private Path home;

    private Rumor web;
    private Rumor ops;
    private String key;

    @BeforeEach
    void startCluster() throws IOException {
        Path secret = write("secret", ClusterSecrets.generate());
        Token admin = Token.generate(
                "admin", Token.Trust.ofKeys(ClusterSecrets.read(secret).publicKeys()));
        write("access", "admin admin\nadmin token " + admin.id());
        write("token", admin.encode());

        web = start("web-1", "web-1", Map.of());
        ops = join("ops-1", "ops-1");
        key = keyOf(ops);
    }

    @AfterEach
    void stop() {
        handlers.forEach(RunningCommand::close);
        handlers.forEach(RunningCommand::result); // a handler needs its daemon to report its last result
        nodes.close();
    }

    /// The threat model: a compromised member cannot make a handler run that trusts the key of another member.
    @Test
    void aHostWithTheSecretAndTheNameOfAnEvictedSenderCannotMakeAHandlerRun() throws IOException {
        RunningCommand handler = handle("ops", key);
        assertThat(run(ops, SEND + "genuine").code()).isZero();
        assertThat(findings()).isEmpty();

        Rumor impostor = replaceSender();
        Result forged = run(impostor, SEND + "forged");

        assertThat(forged.out()).contains("handled on 0 of 1 hosts", "skipped: the key of the origin ops-1 is not");
        assertThat(forged.code()).isEqualTo(4);
        assertThat(home.resolve("ops.runs")).hasContent("genuine");
        handler.awaitErr("skipped: the key of the origin ops-1 is not accepted");
        assertThat(findings()).containsExactly("the consumer 'ops' trusts the origin " + key + ", which no member has");
    }

    @Test
    void theKeyOfAFormerMemberHoldsAfterARestartAndForRelayedRecords() throws IOException {
        assertThat(run(ops, "broadcast --topic ops --wait all --within 2m genuine")
                        .code())
                .isZero();
        Rumor impostor = replaceSender();
        assertThat(run(impostor, "broadcast --topic ops --wait all --within 2m forged")
                        .code())
                .isZero();
        assertThat(run(impostor, "leave --within 2m").code()).isZero();
        web.close();
        web = start("web-1", "web-1", Map.of());

        assertThat(handleTwo(web, "restarted")).hasContent("genuine");
        assertThat(handleTwo(join("web-2", "web-2"), "relayed")).hasContent("genuine");
    }

    @Test
    void aSenderKeepsItsKeyWhenItReturnsWithANewOrigin() throws IOException {
        handle("ops", key);
        String origin = ops.status().origin();
        assertThat(run(ops, "leave --within 2m").code()).isZero();
        ops.close();
        ops = join("ops-1", "ops-1");

        assertThat(ops.status().origin()).isNotEqualTo(origin);
        assertThat(run(ops, SEND + "again").code()).isZero();
        assertThat(findings()).isEmpty();
    }

    @Test
    void aNewIdentityHasAnotherKey() throws IOException {
        ops.close();
        try (StoppedNode stopped = StoppedNode.open(home.resolve("ops-1"))) {
            stopped.createIdentity("ops-2");
        }
        Rumor clone = start("ops-2", "ops-1", Map.of("seeds", TestNodes.address(web)));

        assertThat(keyOf(clone)).isNotEqualTo(key);
    }

    @Test
    void aHandlerRefusesANameAndPrintsTheKey() {
        for (String reader : List.of("tail", "tail --consumer ops")) {
            Result result = RunningCommand.run(web, reader + " --origin ops-1 --origin ci-*", token(), "--exec=true");

            assertThat(result.code()).isNotZero();
            assertThat(result.err())
                    .contains("cannot trust the origin ops-1, ci-*, because any host with the secret can take a name; "
                            + "trust the key that 'rumor members NAME' prints on the sender (now ops-1 has " + key
                            + ")");
        }
        assertThat(web.consumers("").join()).isEmpty();
    }

    @Test
    void aJobFileCannotTrustAName() throws IOException {
        Path jobs = Files.createDirectory(home.resolve("jobs"));
        write("jobs/ops.toml", "topics = ['ops']\norigins = ['ops-1']\nexec = 'true'");
        handlers.add(RunningCommand.start(web, "apply " + jobs, token()));

        handlers.getFirst().awaitErr("(now ops-1 has " + key + ")");
        assertThat(web.consumers("").join()).isEmpty();
    }

    @Test
    void anEphemeralSenderHasNoLastingKey() throws IOException {
        nodes.start("ci-1", settings(Map.of("seeds", TestNodes.address(web))))
                .ready()
                .join();
        await().until(() -> web.members().size() == 3);

        assertThat(run(web, "members ci-1").out()).containsPattern("\nkey +key:\\S+ \\(changes at each start\\)\n");
        assertThat(run(web, "tail --exec true --origin ci-* --origin " + key).err())
                .contains("(now ci-1 needs a data directory)");
    }

    @Test
    void aJobFileTrustsAKey() throws IOException {
        Path jobs = Files.createDirectory(home.resolve("jobs"));
        write("jobs/ops.toml", "topics = ['ops']\norigins = ['" + key + "']\nexec = '" + record("job") + "'");
        handlers.add(RunningCommand.start(web, "apply " + jobs, token()));
        awaitConsumer();

        assertThat(run(web, SEND + "foreign").code()).isEqualTo(4);
        assertThat(run(ops, SEND + "genuine").code()).isZero();
        assertThat(home.resolve("job.runs")).hasContent("genuine");
    }

    // --- hosts

    private Path write(String name, String text) throws IOException {
        Path file = Files.writeString(home.resolve(name), text + "\n", UTF_8);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private Map<String, String> settings(Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.put("secret-file", home.resolve("secret").toString());
        all.put("access-file", home.resolve("access").toString());
        return all;
    }

    private Rumor start(String name, String directory, Map<String, String> more) throws IOException {
        Map<String, String> all = settings(more);
        all.putAll(
                Map.of("ephemeral", "false", "data-dir", home.resolve(directory).toString()));
        return nodes.start(name, all).ready().join();
    }

    private Rumor join(String name, String directory) throws IOException {
        Rumor node = start(name, directory, Map.of("seeds", TestNodes.address(web)));
        await().until(() -> TestNodes.seesCompleteCluster(web, 2) && TestNodes.seesCompleteCluster(node, 2));
        return node;
    }

    private void evictSender() {
        ops.close();
        await().until(() -> web.status().connected() == 0);
        // Other members may have to confirm an eviction, so the member list decides.
        await().untilAsserted(() -> {
            Result result = run(web, "evict ops-1 --force --yes");
            assertThat(web.members()).as(result.toString()).hasSize(1);
        });
    }

    /// Returns a daemon that has the name of the sender, and its own directory.
    private Rumor replaceSender() throws IOException {
        evictSender();
        return join("ops-1", "impostor");
    }

    // --- commands

    private String token() {
        return "--token-file=" + home.resolve("token");
    }

    private Result run(Rumor node, String words) {
        return RunningCommand.run(node, words, token());
    }

    private String keyOf(Rumor node) {
        String text = json(run(node, "members --json " + node.name()).out())
                .get("key")
                .asString();
        assertThat(run(node, "members " + node.name()).out()).containsPattern("\nkey +" + text + "\n");
        return text;
    }

    private String record(String name) {
        return "cat >>\"" + home.resolve(name + ".runs") + "\"";
    }

    private RunningCommand handle(String name, String... origins) {
        String options = String.join(
                "", Stream.of(origins).map(each -> " --origin " + each).toList());
        RunningCommand handler = RunningCommand.start(
                web, "tail --topic ops --consumer " + name + options, token(), "--exec", record(name));
        handlers.add(handler);
        awaitConsumer();
        return handler;
    }

    private void awaitConsumer() {
        await().untilAsserted(() -> assertThat(run(ops, "consumers").out()).contains("running"));
    }

    /// Runs a handler without a consumer for the first two records.
    private Path handleTwo(Rumor node, String name) {
        Result result = RunningCommand.run(
                node, "tail --topic ops --from start --limit 2 --origin " + key, token(), "--exec", record(name));
        assertThat(result.err()).contains("skipped: the key of the origin ops-1 is not accepted");
        return home.resolve(name + ".runs");
    }

    private List<String> findings() {
        return web.doctor().findings().stream()
                .filter(each -> each.kind().equals("consumer"))
                .map(Finding::message)
                .toList();
    }
}
