package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.host.DropReason;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.RunningNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Signs sets on two secured nodes. Each test has a prefix of its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SigningCommandsTest {

    private static final String IMPORT = "import DIR --prefix P/";
    private static final String DEPLOY = "deploy DIR --prefix P/";

    private final TestNodes nodes = new TestNodes();
    private final List<RumorClient> clients = new ArrayList<>();
    private final List<RunningNode> running = new ArrayList<>();
    private Path credentials;
    private String signer;
    private String prefix = "";
    private int tests;

    @TempDir
    private Path directory;

    @BeforeAll
    void startNodes(@TempDir Path shared) throws IOException {
        credentials = shared;
        Files.writeString(shared.resolve("secret"), execute(0, "secret"));
        for (String client :
                List.of("ops admin", "reader get~sets/", "writer set~sets/", "editor set~sets/~get~sets/")) {
            String token = execute(
                    0, "token --secret-file @secret --access-file @access --as " + client.replace(" ", " --allow "));
            Files.writeString(shared.resolve(client.split(" ")[0]), token);
        }
        signer = execute(0, "token --public-key @ops").strip();
        Map<String, String> settings = new HashMap<>(
                Map.of("secret-file", shared + "/secret", "access-file", shared + "/access", "max-payload", "8192"));
        NodeObserver observer = new NodeObserver() {
            @Override
            public void started(RunningNode node) {
                running.add(node);
            }

            @Override
            public void observe(Event event, List<Effect> effects) {}
        };
        for (String name : List.of("n1", "n2")) {
            settings.put("tag", name);
            Rumor node = nodes.start(name, settings, observer).ready().join();
            settings.put("seeds", TestNodes.address(node));
            clients.add(RumorClient.connect(
                    node.address(),
                    new ConnectOptions(Duration.ofMinutes(2), Credentials.token(shared.resolve("ops"))),
                    ClientIdentity.INSPECTING));
        }
        await().until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 2)));
    }

    @BeforeEach
    void signFirstSet() throws IOException {
        prefix = "sets/" + ++tests + "/";
        write("a", "1");
        write("b", "1");
        assertThat(run(0, IMPORT + " --sign")).isEqualTo("rumor: imported 2 keys and the manifest\n");
    }

    @AfterAll
    void stopNodes() {
        clients.forEach(RumorClient::close);
        nodes.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"import", "deploy"})
    void anOuterSetDropsTheKeysOfAnInnerSetOnlyWithPrune(String command) throws IOException {
        String outer = "sets/outer-" + command + "/";
        String sign = command + " DIR --sign --prefix " + outer;
        run(0, "import DIR --sign --prefix " + outer + "inner/");
        Files.createDirectory(directory.resolve("inner"));
        write("inner/a", "1");
        assertThat(run(1, sign))
                .contains(
                        "lacks the signed key '" + outer + "inner/b'", "the signed set " + outer + "inner/", "--prune");
        assertThat(clients.getFirst().list(outer)).hasSize(3);
        run(0, sign + " --prune");
        assertThat(clients.getFirst().list(outer + "inner/"))
                .extracting(KeyValue::key)
                .containsExactly(outer + "inner/a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"import", "deploy"})
    void anOuterSetEndsTheSetsThatItContains(String command) throws IOException {
        String outer = "sets/whole-" + command + "/";
        Files.createDirectory(directory.resolve("inner"));
        write("inner/a", "1");
        run(0, "import DIR/inner --sign --prefix " + outer + "inner/");
        run(0, command + " DIR --sign --prefix " + outer);
        assertThat(clients.getFirst().get(outer + "inner/.rumor-manifest")).isEmpty();
    }

    @Test
    void aKeyFileSignsTheSameSetWithEachToken() throws IOException {
        write(".key", execute(0, "token --signer"));
        String key = execute(0, "token --public-key DIR/.key").strip();
        assertThat(run(0, DEPLOY + " --sign-with DIR/.key")).contains("another key has signed P/", key);
        assertThat(new String(
                        clients.getFirst()
                                .get(prefix + ".rumor-manifest")
                                .orElseThrow()
                                .value(),
                        UTF_8))
                .contains("\nsignature " + key + " ");
        assertThat(as("editor", 0, IMPORT + " --sign --sign-with DIR/.key"))
                .endsWith("rumor: imported 0 keys, 2 unchanged\n")
                .doesNotContain("warning");
        assertThat(run(0, "revert P/.rumor-manifest")).contains("the restored set P/ has another signer");
        assertThat(run(1, IMPORT + " --sign-with DIR/.absent")).contains(".absent: it does not exist");
    }

    /// @param command `@` precedes a shared file, `P/` is the prefix, and `~` is a space within an argument
    private String execute(int expectedCode, String command) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        String[] arguments = Stream.of(command.split(" "))
                .map(word -> word.replace('~', ' ')
                        .replace("P/", prefix)
                        .replace("DIR", "" + directory)
                        .replace("@", credentials + "/"))
                .toArray(String[]::new);
        int code = RumorCommand.commandLine(Stdio.of(InputStream.nullInputStream(), text, text), Map.of())
                .execute(arguments);
        assertThat(code).as(text.toString(UTF_8)).isEqualTo(expectedCode);
        return text.toString(UTF_8);
    }

    private String as(String token, int code, String command) {
        return execute(
                        code,
                        command + " --timeout 2m --token-file @" + token + " --node "
                                + nodes.all().getFirst().address())
                .replace(prefix, "P/");
    }

    private String run(int code, String command) {
        return as("ops", code, command);
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name), content);
    }

    private String verified(Stream<KeyValue> values) {
        SortedMap<String, byte[]> keys = new TreeMap<>();
        values.filter(each -> !each.isDeleted()).forEach(each -> keys.put(each.key(), each.value()));
        try {
            return SignedSets.verify(List.of(prefix), List.of(signer), keys).entrySet().stream()
                    .map(each -> each.getKey().substring(prefix.length()) + (char) each.getValue()[0])
                    .collect(Collectors.joining(" "));
        } catch (RumorException e) {
            return "refused";
        }
    }

    private void awaitSet(RumorClient client, String expected) {
        await().untilAsserted(
                        () -> assertThat(verified(client.list(prefix).stream())).isEqualTo(expected));
    }

    private void awaitSet(String expected) {
        clients.forEach(client -> awaitSet(client, expected));
    }

    private String rolloutId() {
        return clients.getFirst().rollouts().stream()
                .filter(each -> each.changes().getFirst().key().startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .id();
    }

    @Test
    void aDeploymentIsRepeatableAndCanBeUndone() throws IOException {
        run(0, "schema set P/* --format number");
        assertThat(run(0, IMPORT + " --sign")).isEqualTo("rumor: imported 0 keys, 2 unchanged\n");
        assertThat(run(0, DEPLOY + " --sign")).isEqualTo("no changes: 2 keys unchanged\n");
        assertThat(as("reader", 0, DEPLOY + " --sign --dry-run")).isEqualTo("no changes: 2 keys unchanged\n");
        write("a", "2");
        assertThat(as("reader", 0, DEPLOY + " --sign --dry-run --show-values"))
                .startsWith("""
            ~ P/.rumor-manifest  (the signed list of keys)
            - P/a  1
            + P/a  2
            would deploy 1 key and the manifest, 1 unchanged
            """)
                .containsOnlyOnce(".rumor-manifest");
        run(0, DEPLOY + " --sign");
        awaitSet("a2 b1");
        run(0, "rollout undo " + rolloutId());
        awaitSet("a1 b1");
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 1", "false, 1, 1", "false, 1, 3", "false, 2, 1", "false, 3, 1"})
    void anAbortOrAnEmergencyImportLeavesAMatchingSet(boolean aborts, String a, String b) throws Exception {
        write("a", "2");
        write("c", "2");
        Future<String> deployment = CompletableFuture.supplyAsync(
                () -> run(1, DEPLOY + " --sign --allow-untested --stages tag:n1,all --soak 10m"),
                Thread::startVirtualThread);
        awaitSet(clients.getFirst(), "a2 b1 c2");
        awaitSet(clients.getLast(), "a1 b1");
        write("a", a);
        write("b", b);
        Files.delete(directory.resolve("c"));
        run(0, aborts ? "rollout abort " + rolloutId() : IMPORT + " --sign");
        assertThat(deployment.get()).contains(aborts ? "aborted" : "superseded");
        awaitSet("a" + a + " b" + b);
    }

    @Test
    void anInterruptedImportShowsNoMixtureAndCanBeRepeated() throws IOException {
        for (String name : List.of("a", "c", "d")) {
            write(name, "2".repeat(5_000));
        }
        Files.delete(directory.resolve("b"));
        run(0, "schema set P/d --format toml");
        assertThat(run(1, IMPORT + " --sign --prune")).contains("stopped before 'P/d'");
        awaitSet("refused");
        run(0, "schema delete P/d");
        assertThat(run(0, IMPORT + " --sign --prune")).contains("1 key and the manifest, pruned 1 key, 2 unchanged");
        awaitSet("a2 c2 d2");
    }

    @Test
    void onlyLocalValuesAreSigned() throws IOException {
        write(".export", run(0, "export P/").replace("P/", ""));
        run(0, "set P/other 1");
        assertThat(run(0, "import DIR/.export --prefix P/ --sign")).contains("0 keys, 2 unchanged");
        awaitSet("a1 b1");
    }

    @Test
    void aDeploymentChangesTheSetOnlyTogetherWithItsKeys() throws IOException {
        Files.delete(directory.resolve("b"));
        assertThat(run(1, DEPLOY + " --sign")).contains("lacks the signed key 'P/b'", "--prune");
        assertThat(run(1, IMPORT + " --sign")).contains("--prune");
        run(0, DEPLOY + " --sign --prune");
        awaitSet("a1");
        write("a", "2");
        run(0, "set P/a 2");
        assertThat(run(1, DEPLOY + " --sign")).contains("no host can test");
        run(0, DEPLOY + " --sign --allow-untested");
        awaitSet("a2");
        write(".hidden", "{\"a\":2,\".hidden\":1}");
        run(0, "import DIR/.hidden --format json --prefix P/ --sign");
        assertThat(run(1, DEPLOY + " --sign --prune")).contains("'P/.hidden'", "has skipped it");
    }

    @Test
    void aSetThatCannotBeSignedWritesNothing() throws IOException {
        assertThat(execute(2, IMPORT + " --sign")).contains("--token-file");
        assertThat(run(2, "import DIR --sign --prefix web.")).contains("ends with /");
        assertThat(run(1, IMPORT + "inner/ --sign")).contains("'--prefix P/ --sign'");
        write(".export", "{\"key\":\"c\",\"value\":\"1\",\"while_up\":true,\"node\":\"n2\"}");
        assertThat(run(1, "import DIR/.export --prefix P/ --sign")).contains("has a lifetime");
        for (int k = 0; k < 130; k++) {
            write("k" + k, "1");
        }
        assertThat(run(1, IMPORT + " --sign")).contains("the manifest of 132 keys", "8,192");
        assertThat(clients.getFirst().list(prefix)).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set P/a 2",
                "delete P/a",
                "delete --prefix P/a",
                IMPORT + " --prune",
                DEPLOY + " --prune",
                "rollout start P/a 2 --stages all --soak 1s"
            })
    void anUnsignedChangeWarnsAndItsRepairDoesNot(String command) throws IOException {
        String warning = "'P/a' does not match the signed set P/, so jobs with signers keep their files";
        write("a", "2");
        assertThat(run(0, command)).contains(warning, "rumor import DIR --prefix P/ --sign");
        assertThat(run(0, "revert P/a")).doesNotContain("warning");
        awaitSet("a1 b1");
    }

    @Test
    void aRestoreOrRevertWarnsUnlessItMatches() throws IOException {
        run(0, "backup DIR/.backup");
        write("a", "2");
        run(0, IMPORT + " --sign");
        assertThat(run(0, "restore DIR/.backup --prefix P/a --yes")).contains("does not match");
        assertThat(run(0, "restore DIR/.backup --prefix P/ --yes")).doesNotContain("warning");
        awaitSet("a1 b1");
        assertThat(run(0, "revert P/a")).contains("does not match");
        assertThat(run(0, "set P/c 1")).contains("ignore it");
        assertThat(run(0, "delete P/.rumor-manifest")).contains("P/ loses its signature");
    }

    @Test
    void theLookUpIsNeitherAReadNorADenial() {
        run(0, "set P/a 2");
        assertThat(run(0, "usage P/")).doesNotContain("manifest");
        assertThat(as("writer", 0, "set P/a 3")).hasLineCount(1);
        assertThat(running.getFirst().dropCount().applyAsLong(DropReason.PERMISSION_DENIED))
                .isZero();
        assertThat(as("writer", 1, "get P/.rumor-manifest --stable")).contains("permission denied");
    }
}
