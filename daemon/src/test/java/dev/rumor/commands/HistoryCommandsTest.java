package dev.rumor.commands;

import static dev.rumor.http.api.HttpTestClient.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.text.Timestamps;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs `history`, `revert` and `--message` against one real node. Each case has its own keys.
class HistoryCommandsTest {

    private static final TestNodes NODES = new TestNodes();

    @TempDir
    private static Path directory;

    private static Rumor node;

    @BeforeAll
    static void start() throws IOException {
        node = NODES.start("n1", Map.of("max-payload", "32KiB")).ready().join();
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    /// Returns the standard output and the standard error in the order in which a terminal shows them.
    private static String run(int expectedCode, String command) {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(InputStream.nullInputStream(), terminal, terminal);
        int code = RumorCommand.commandLine(stdio, Map.of("XDG_STATE_HOME", directory.toString()))
                .execute((command + " --timeout 2m --node " + node.address()).split(" "));
        assertThat(code).as(terminal.toString(UTF_8)).isEqualTo(expectedCode);
        return terminal.toString(UTF_8);
    }

    /// Returns the time of the write, which all later writes exceed.
    private static Instant mark(String key) {
        run(0, "set " + key + " old");
        Instant time = node.get(key).orElseThrow().time();
        await().until(() -> System.currentTimeMillis() > time.toEpochMilli());
        return time;
    }

    @Test
    void eachCommandStoresItsMessage() throws IOException {
        Path file = Files.writeString(directory.resolve("keys"), "{\"key\":\"m/a\",\"value\":\"2\"}");
        run(0, "set m/a 1 --message set");
        run(0, "import --message import " + file);
        run(0, "delete m/a --message delete");
        run(0, "set --message batch --batch " + file);
        run(0, "delete --prefix m/ --message prefix");
        assertThat(json(run(0, "revert m/a --message revert --json"))
                        .at("/changes/0/action")
                        .asString())
                .isEqualTo("add");
        assertThat(run(0, "history m/a --json").lines())
                .map(line -> json(line).get("message").asString())
                .containsExactly("revert", "prefix", "batch", "delete", "import", "set");
        assertThat(run(0, "history --prefix m/ --limit 2")).hasLineCount(3).contains("m/a", "(deleted)");
    }

    @Test
    void aDiffComparesWithThePreviousWriteOfTheSameKey() {
        run(0, "set d/a one\ntwo\nthree");
        run(0, "set d/b other");
        run(0, "set d/a one\n2\nthree");
        assertThat(run(0, "history --prefix d/ --diff --limit 1")).endsWith("\n- d/a:2  two\n+ d/a:2  2\n");
        assertThat(run(0, "revert d/a --dry-run --show-values")).startsWith("- d/a:2  2\n+ d/a:2  two\n");
        assertThat(run(0, "get d/a")).isEqualTo("one\n2\nthree");
    }

    @Test
    void aFilterSelectsAmongAllKeys() {
        Instant since = mark("filtered/a").plusMillis(1);
        run(0, "set filtered/a new");

        assertThat(run(0, "history --all --limit 2")).contains("filtered/a", "  old\n", "  new\n");
        assertThat(run(0, "history --since " + since)).hasLineCount(2).contains("filtered/a", "  new\n");
        assertThat(run(0, "history filtered/a --diff --since " + since)).contains("old");
        assertThat(run(0, "history filtered/a --author someone-else")).contains("no write that matches");
    }

    @Test
    void aDiffOmitsTheLinesBetweenTwoEdits() {
        run(0, "set far one\ntwo\nthree");
        run(0, "set far 1\ntwo\nthree\nfour");
        assertThat(run(0, "history far --diff --limit 1")).endsWith("\n- far:1  one\n+ far:1  1\n+ far:4  four\n");
    }

    @Test
    void aRevertIgnoresARetryAndNamesTheRestoredWrite() {
        String good = run(0, "set retried 100").strip();
        assertThat(run(0, "set retried oops")).isNotEqualTo(run(0, "set retried oops"));
        assertThat(run(0, "revert retried")).contains("this restores the write " + good);
        assertThat(run(0, "get retried")).isEqualTo("100");
    }

    @Test
    void theRetryOfARevertKeepsARestoredKey() {
        run(0, "set undeleted older");
        run(0, "set undeleted good");
        run(0, "delete undeleted");
        run(0, "revert undeleted");
        assertThat(run(0, "revert undeleted")).contains("nothing to revert");
        assertThat(run(0, "get undeleted")).isEqualTo("good");
    }

    @Test
    void aRefusalNamesTheOptionThatSkipsABusyKey() {
        String revert = "revert --prefix busy/ --to " + mark("busy/setting");
        run(0, "delete busy/setting");
        IntStream.range(0, 11).forEach(k -> run(0, "set busy/beat " + k));
        assertThat(run(1, revert)).contains("'busy/beat'", "--skip-unknown");
        assertThat(run(0, revert + " --skip-unknown"))
                .contains("skipping 'busy/beat'", "reverted 1 key", "skipped 1 key");
        assertThat(run(0, "get busy/setting")).isEqualTo("old");
    }

    @Test
    void aRevertWithoutAWriteConfirmsNoOtherMember() {
        String id = run(0, "set same value").strip();
        run(0, "revert same --to " + id);
        run(1, "revert same --wait all --to " + id);
    }

    @Test
    void valuesMessagesAndAuthorsStayText() {
        String user = System.setProperty("user.name", "user\u202e");
        try {
            run(0, "set text value\033[2J --message why\033[2J\n");
        } finally {
            System.setProperty("user.name", user);
        }
        for (String command : List.of("history text", "history text --diff")) {
            assertThat(run(0, command))
                    .hasLineCount(2)
                    .contains("user\\u202e (unverified)", "why\\u001b[2J\\n", "value\\u001b[2J");
        }
    }

    @Test
    void invisibleCharactersAreEscapedInADiffAndInJson() {
        run(0, "set mark a");
        run(0, "set mark \ufeffa --message \u009b\u202e");
        assertThat(run(0, "history mark --diff --limit 1")).endsWith("+ mark  \\ufeffa\n");
        String line = run(0, "history mark --json --limit 1");
        assertThat(line).doesNotContain("\u009b", "\u202e");
        assertThat(json(line).get("message").asString()).isEqualTo("\u009b\u202e");
    }

    @Test
    void aHistoryNamesTheRolloutWhoseValueTheNodeShows() {
        run(0, "set staged old");
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("staged", new byte[1])));
        String id = node.startRollout(plan.soak(Duration.ofHours(1))).join().id();
        await().until(() -> node.get("staged").orElseThrow().value().length == 1);
        assertThat(run(0, "history staged")).contains("a value of the rollout " + id);
    }

    @Test
    void aLargeRevertFirstSaysThatItIsNotAtomic() throws IOException {
        Instant time = mark("large/kept");
        List<String> lines =
                IntStream.range(0, 1_200).mapToObj(k -> "K" + k + "=1").toList();
        run(0, "import --prefix large/ " + Files.write(directory.resolve("large.env"), lines));
        assertThat(run(0, "history --prefix large/ --json").lines().distinct()).hasSize(1_201);
        assertThat(run(0, "revert --prefix large/ --to " + time))
                .startsWith("rumor: this revert is not atomic")
                .contains("repeat it with --to " + Timestamps.format(time), "reverted 1,200 keys")
                .contains("this deletes 1,200 keys");
        assertThat(run(0, "list large/")).isEqualTo("large/kept  old\n");
    }

    @Test
    void aPurgeNeedsConfirmationAndMovesTheBeginning() {
        Instant time = mark("p/a");
        assertThat(run(6, "history p/a --purge --yes")).contains("replace or delete the key first");
        run(0, "set p/a new");
        assertThat(run(2, "history p/a --purge")).contains("--yes");
        assertThat(run(0, "history p/a")).contains("  old\n").doesNotContain("begins");
        assertThat(run(0, "history p/a --purge --yes --wait all --within 2m"))
                .contains("erased the earlier values on all members; the current value of 2");
        assertThat(run(0, "history p/a")).contains("  new\n", "begins at").doesNotContain("  old\n");
        assertThat(run(0, "history p/a --json")).contains("\n{\"begins\":");
        assertThat(run(1, "revert --prefix p/ --to " + time)).contains("p/a");
    }

    @ParameterizedTest
    @CsvSource({
        "2, history, either KEY or --prefix",
        "2, history a --limit 0, 1 or more",
        "2, history a --all, either KEY or --prefix",
        "2, history --since soon, is not a time",
        "2, history --author=, must not be empty",
        "2, history a --purge --yes --since 1h, --purge excludes",
        "5, history mistyped --since 1h, no history",
        "2, history --prefix a --purge --yes, --purge excludes",
        "2, history a --within 1m, need --purge",
        "2, history a --purge --yes --wait handled, --wait:",
        "5, history mistyped --purge --yes, nothing was purged",
        "5, history folder/, use --prefix",
        "2, revert --prefix a, --prefix and --to",
        "2, revert --prefix= --to 1m, must not be empty",
        "2, revert --prefix= --to 1m, use --all",
        "2, revert --prefix a --all --to 1m, not both",
        "2, revert a --all --to 1m, either KEY",
        "2, revert a --skip-unknown, needs --prefix or --all",
        "2, revert a --to soon, is not a time",
        "2, revert a --to n1~1, is not a record id",
        "5, revert --prefix nowhere/ --to 1s, nowhere/",
        "5, revert nowhere, nowhere"
    })
    void anErrorNamesItsCause(int code, String command, String cause) {
        assertThat(run(code, command)).contains(cause);
    }
}
