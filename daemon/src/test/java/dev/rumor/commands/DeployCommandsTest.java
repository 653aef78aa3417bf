package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// Runs `deploy`, `usage` and `schema` against real nodes. Each test has a prefix of its own.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DeployCommandsTest {

    private final TestNodes nodes = new TestNodes();
    private ExecutorService background;
    private Rumor first;
    private String address;

    @TempDir
    private Path directory;

    /// A command in the background, with its standard output and standard error.
    private record Running(ByteArrayOutputStream output, Future<Integer> code) {

        String awaitText(String text) {
            return await(text).until(() -> output.toString(UTF_8), all -> all.contains(text));
        }

        String id() {
            return awaitText(", soak time").replaceFirst("(?s).*\nrollout (\\S+) of .*", "$1");
        }

        String end(int expectedCode) throws Exception {
            assertThat(code.get()).as(output.toString(UTF_8)).isEqualTo(expectedCode);
            return output.toString(UTF_8);
        }
    }

    /// A `watch` that prints ignores an interrupt, so its next change ends it.
    private static final class InterruptibleOutput extends ByteArrayOutputStream {
        @Override
        public void flush() throws IOException {
            if (Thread.currentThread().isInterrupted()) {
                throw new IOException("interrupted");
            }
        }
    }

    @BeforeAll
    void startNode() throws IOException {
        first = nodes.start("n1").ready().join();
    }

    @BeforeEach
    void selectNode() {
        address = TestNodes.address(first);
        background = Executors.newCachedThreadPool();
    }

    @AfterEach
    void stopCommands() {
        background.shutdownNow();
        first.set("use/k", new byte[0]).join();
        background.close();
    }

    @AfterAll
    void stopNodes() {
        nodes.close();
    }

    private Running start(Set<Integer> terminals, String command, String... more) {
        ByteArrayOutputStream text = new InterruptibleOutput();
        Stream<String> words = Stream.of((command + " --timeout 2m --node " + address).split(" "))
                .map(word -> word.replace("DIR", directory.toString()));
        String[] arguments = Stream.concat(words, Stream.of(more)).toArray(String[]::new);
        Stdio stdio = new Stdio(InputStream.nullInputStream(), text, text, terminals::contains);
        return new Running(
                text,
                background.submit(
                        () -> RumorCommand.commandLine(stdio, Map.of()).execute(arguments)));
    }

    private Running start(String command, String... more) {
        return start(Set.of(), command, more);
    }

    private String run(int expectedCode, String command) throws Exception {
        return start(command).end(expectedCode);
    }

    private void write(String name, String content) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), content);
    }

    /// Starts a watcher whose command fails if the key `k` has the value `bad`.
    private void watch(String prefix) throws Exception {
        run(0, "set " + prefix + "k old");
        String command =
                "! grep -q bad '" + directory + "/.files/k' || { printf 'line 1\\n\\033[2Jline 2\\n'; exit 1; }";
        start("watch " + prefix + " --write DIR/.files", "--exec", command);
        await().until(() -> run(0, "usage " + prefix).contains("applied"));
    }

    @Test
    void onlyTheDifferencesOfAGitDirectoryAreDeployedAndCanBeUndone() throws Exception {
        for (String name : List.of("same", "edited", "gone", ".git/config")) {
            write(name, "1");
        }
        run(0, "import DIR --prefix git/");
        Files.move(directory.resolve("gone"), directory.resolve("new"));
        write("edited", "2\033[2J");
        String deploy = "deploy DIR --prefix git/ --prune";

        assertThat(run(0, deploy + " --dry-run --show-values")).isEqualTo("""
            - git/edited  1
            + git/edited  2\\u001b[2J
            + git/new  1
            - git/gone  1
            would deploy 3 keys (1 to delete), 1 unchanged
              nobody uses: git/edited
              nobody uses: git/gone
              nobody uses: git/new
            """);
        run(5, "get git/new --stable");

        Running deployment = start(deploy + " --message release-7");
        assertThat(deployment.end(0)).contains("completed");
        assertThat(run(0, deploy)).isEqualTo("no changes: 3 keys unchanged\n");
        assertThat(run(0, deploy + " --json")).contains("\"changed\":0", "\"succeeded\":true");
        assertThat(run(0, "history git/edited")).contains("release-7");
        assertThat(run(0, "history git/same")).doesNotContain("release-7");

        assertThat(run(0, "rollout undo " + deployment.id())).contains("undone");
        write(".export", run(0, "export git/"));
        assertThat(directory.resolve(".export")).content().contains("git/gone").doesNotContain("git/new");
        assertThat(run(0, "import DIR/.export")).contains("3 unchanged");
    }

    @Test
    void anEmptyOrWrongDirectoryPrunesNothing() throws Exception {
        run(0, "set prune/a 1");
        write(".git/config", "");
        assertThat(run(1, "deploy DIR --prefix prune/ --prune --force")).contains("has no keys");
        write("other", "1");
        assertThat(run(1, "deploy DIR --prefix prune/ --prune")).contains("more than half", "force");
        run(0, "get prune/a --stable");

        run(0, "deploy DIR --prefix prune/ --prune --force");
        run(5, "get prune/a --stable");
    }

    @ParameterizedTest
    @CsvSource({"deploy", "import"})
    void pruningKeepsTheKeysOfHiddenFilesAndOfMissingSubmodules(String command) throws Exception {
        List<String> files = List.of("a", ".htpasswd", ".gitignore", "sub/.well-known/k", "full/k", "begun/.git");
        List<String> ofSubmodules = List.of("empty/k", "link/k", "no/dir#1/k", "begun/k", "full/inner/deep/k");
        List<String> gone = List.of(".htpasswd2", ".removed", "empty2", "cleared/k", "full/gone");
        for (String name : files) {
            write("config/old/" + name, "1");
        }
        write(".gitmodules", """
            [submodule "a"]
            \tpath = config/old/empty ; a comment
            [submodule "b"] Path="config/old/no/dir#1"\r
            [submodule "c"]
            \tpath = config/old/full
            #\tpath = config/old/cleared
            [submodule "d"]
            \tpath = config/old/begun
            """);
        write("config/old/full/.gitmodules", "[submodule \"inner\"]\npath = inner");
        Files.createDirectory(directory.resolve("config/old/cleared"));
        Path empty = Files.createDirectory(directory.resolve("config/old/empty"));
        Files.createSymbolicLink(empty.resolveSibling("link"), empty);
        Stream.of(files, ofSubmodules, gone)
                .flatMap(List::stream)
                .forEach(name ->
                        first.set(command + "/" + name, new byte[] {'1'}).join());

        assertThat(run(0, command + " DIR/config --strip-prefix old/ --prune --prefix " + command + "/"))
                .containsOnlyOnce("skipped the submodule ./old/empty/");

        assertThat(run(0, "list " + command + "/").lines().map(line -> line.replaceAll("^\\w+/| .*", "")))
                .hasSameElementsAs(
                        Stream.concat(files.stream(), ofSubmodules.stream()).toList());
    }

    @Test
    void pruningKeepsTheKeysOfSkippedEntriesOfBackupsAndExports() throws Exception {
        run(0, "set entry/a 1");
        run(0, "set entry/k/ 1 --while-up");
        run(0, "backup DIR/backup");
        run(0, "set entry/k/ permanent");
        run(0, "restore DIR/backup --prefix entry/ --prune --yes");
        for (String export : List.of(
                "{'key':'a','value':'1'}\n{'key':'k/','value':'1','while_up':true,'node':'other'}",
                "{'key':'a','value':'1'}\n{'key':'k/','value':'1','expires':'2001-01-01T00:00:00Z'}",
                "[{'key':'a','flags':0,'value':'MQ=='},{'key':'k/','flags':0,'value':''}]")) {
            write("export", export.replace('\'', '"'));
            assertThat(run(0, "import DIR/export --prefix entry/ --prune")).doesNotContain("pruned");
        }

        assertThat(run(0, "get entry/k/ --stable")).isEqualTo("permanent");
    }

    @Test
    void aFailedDeploymentShowsTheOutputOfTheCommandAsText() throws Exception {
        watch("fail/");
        write("k", "bad");

        assertThat(run(1, "deploy DIR --prefix fail/ --show-values"))
                .contains("n1 failed", "  | line 1\n", "line 2", "rumor usage fail/k")
                .doesNotContain("\033");
        assertThat(run(0, "usage fail/k")).contains("  | line 1\n").doesNotContain("\033");
        assertThat(run(0, "get fail/k --stable")).isEqualTo("old");
    }

    @Test
    void chosenKeysSkipTheSyntaxCheckButNoRule() throws Exception {
        write("a.json", "{} // a comment");
        write("b.toml", "{{ template }}");
        String deploy = "deploy DIR --prefix syntax/ --skip-syntax-check *.json";
        assertThat(run(1, deploy)).contains("syntax/b.toml", "--skip-syntax-check");

        run(0, deploy + " --skip-syntax-check other/,syntax/b.toml");

        run(0, "schema set syntax/a.json --format json");
        write("a.json", "{} // another comment");
        assertThat(run(1, deploy)).contains("breaks the rule").doesNotContain("--skip-syntax-check");
    }

    private String runHiding(int expectedCode, String command) throws Exception {
        String output = run(expectedCode, command);
        assertThat(output).as(command).doesNotContain("s3cret", "value_base64");
        return output;
    }

    @Test
    void aDiffShowsValuesOnlyOnATerminalOrOnRequest() throws Exception {
        run(0, "set diff/k old-s3cret");
        run(0, "set diff/k.gone s3cret");
        run(0, "set diff/same 1");
        run(0, "backup DIR/.backup");
        write("k", "new-s3cret");
        write("same", "1");
        Files.write(directory.resolve("k.bin"), new byte[] {-1});
        String input = " DIR --prefix diff/ --prune";
        assertThat(runHiding(0, "deploy" + input + " --dry-run --json")).contains("\"value_hidden\":true");
        assertThat(run(0, "deploy" + input + " --dry-run --json --show-values")).contains("old-s3cret", "new-s3cret");
        assertThat(runHiding(0, "deploy" + input)).contains("~ diff/k\n", "+ diff/k.bin\n", "- diff/k.gone\n");

        write("k", "next-s3cret");
        write(".job.toml", "sources = ['diff/']\nfiles = ['k']");
        for (String command : List.of(
                "deploy" + input + " --dry-run",
                "import" + input + " --dry-run",
                "revert diff/k --dry-run",
                "delete --prefix diff/ --dry-run",
                "apply DIR/.job.toml --dry-run",
                "restore DIR/.backup --prefix diff/ --dry-run")) {
            assertThat(runHiding(0, command)).containsPattern("(?m)^[-+~] (diff/)?k$");
            assertThat(start(Set.of(0, 1), command).end(0)).doesNotContain("s3cret");
            assertThat(start(Set.of(0, 2), command).end(0)).doesNotContain("s3cret");
            assertThat(start(Set.of(1, 2), command).end(0)).contains("new-s3cret");
            assertThat(run(0, command + " --show-values")).contains("new-s3cret");
        }
        runHiding(0, "restore DIR/.backup --prefix diff/ --yes");
        assertThat(run(0, "history diff/k --diff")).contains("new-s3cret");
    }

    @Test
    void theErrorOfATemplateQuotesAValueOnlyOnRequest() throws Exception {
        run(0, "set render/k s3cret");
        run(0, "set render/f.peb {{key('k')|int}}");
        write(".job.toml", "sources = ['render/']");

        assertThat(runHiding(1, "apply DIR/.job.toml --dry-run")).contains("f.peb, line 1: expected a number");
        assertThat(run(1, "apply DIR/.job.toml --dry-run --show-values")).contains("not 's3cret'");
    }

    @Test
    void anErrorQuotesAValueOnlyOnRequest() throws Exception {
        write("k.json", "\ns3cret");
        assertThat(run(1, "deploy DIR --prefix quote/ --show-values")).contains("s3cret");
        assertThat(runHiding(1, "deploy DIR --prefix quote/")).contains("k.json", "line 2", "--skip-syntax-check");

        write(".schema", "{\"additionalProperties\": {\"type\": \"string\"}}");
        write("k.json", "{\"s3cret\": 1}");
        run(0, "set quote/old --file DIR/k.json");
        for (String format : List.of("", " --json")) {
            String command = "schema set quote/ --json-schema DIR/.schema" + format;
            assertThat(runHiding(0, command)).contains("quote/old", "--show-values");
            assertThat(run(0, command + " --show-values")).contains("s3cret");
        }
        write(".yaml", "k: *s3cret");
        for (String command : List.of(
                "deploy DIR --prefix quote/",
                "import DIR --prefix quote/",
                "set quote/k --file DIR/k.json",
                "rollout start quote/k --file DIR/k.json",
                "deploy DIR/.yaml --prefix quote/")) {
            assertThat(run(1, command + " --show-values")).contains("s3cret");
            assertThat(runHiding(1, command)).containsAnyOf("the rule 'quote/'", "line 1");
        }
    }

    @Test
    void aFailedCommandCannotQuoteAHiddenValue() throws Exception {
        watch("output/");
        write("k", "bad");

        assertThat(runHiding(1, "deploy DIR --prefix output/"))
                .contains("n1 failed")
                .doesNotContain("line 1");
    }

    @Test
    void aFailedCheckCannotQuoteAHiddenValue() throws Exception {
        address = TestNodes.address(nodes.start("quoting").ready().join());
        Queue<String> log = new ConcurrentLinkedQueue<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent line) {
                log.add(line.getFormattedMessage());
            }
        };
        appender.start();
        ((Logger) LoggerFactory.getLogger("rumor.quoting")).addAppender(appender);
        run(0, "service add web --port 80 --check-ttl 1h");
        run(0, "service report web");
        write("k", "s3cret");
        Running deploy = start("deploy DIR --prefix check/ --service web --soak 1h");
        await().until(() -> start("get check/k").code().get() == 0);

        run(0, "service report web --status critical --output s3cret");

        assertThat(deploy.end(1)).contains("'service:web' failed").doesNotContain("s3cret");
        assertThat(run(0, "rollout status --show-values")).contains("s3cret");
        for (String format : List.of("", " --json")) {
            runHiding(0, "rollout list" + format);
            runHiding(0, "rollout status" + format);
            runHiding(1, "rollout status --follow" + format);
            runHiding(6, "rollout undo " + deploy.id() + format);
        }
        await().until(() -> log.toString().contains("failed in stage"));
        assertThat(log).filteredOn(line -> line.contains("rollout")).noneMatch(line -> line.contains("s3cret"));
    }

    @Test
    void aStageWaitsForAnApproval() throws Exception {
        watch("approve/");
        write("k", "new");
        Running deploy = start("deploy DIR --prefix approve/ --soak 1ms --approve-after 1");
        deploy.awaitText("'rumor rollout approve " + deploy.id());

        assertThat(run(0, "rollout status")).contains("waiting for", "deadline").containsPattern("\ntested +approve/k");
        assertThat(run(0, "get approve/k --stable")).isEqualTo("old");
        run(0, "rollout approve " + deploy.id());

        assertThat(deploy.end(0)).contains("n1; then an approval", "n1 healthy", "completed");
        assertThat(run(0, "get approve/k --stable")).isEqualTo("new");
    }

    @Test
    void aKeyWithUsersNeedsATest() throws Exception {
        run(5, "get strict/k");
        write("k", "1");

        assertThat(run(1, "deploy DIR --prefix strict/ --soak 1ms")).contains("strict/k", "--allow-untested");
        assertThat(run(0, "deploy DIR --prefix strict/ --soak 1ms --allow-untested"))
                .contains("warning: no gate has passed");
    }

    @Test
    void neitherTheDeadlineNorAPromotionWithoutATestIsASuccess() throws Exception {
        address = TestNodes.address(nodes.start("checked").ready().join());
        run(0, "service add web --port 80 --check-ttl 1h");
        run(0, "service report web");
        write("k", "1");
        String deploy = "deploy DIR --prefix late/ --service web --soak 1ms";

        assertThat(run(1, deploy + " --deadline 500ms")).contains("deadline");
        await().until(() -> run(0, "rollout status").contains("aborted"));
        run(5, "get late/k --stable");

        Running promoted = start(deploy);
        promoted.awaitText("  waiting for ");
        run(0, "rollout promote " + promoted.id());
        assertThat(promoted.end(1)).contains("completed without a test of 1 key (late/k)");
        assertThat(run(1, "rollout start late/k 2 --service typo")).contains("typo");
    }

    @Test
    void onlyProgramsCountAsUsers() throws Exception {
        run(0, "set use/k 1");
        start(Set.of(1), "watch use/").awaitText("use/k");
        start(Set.of(1), "get use/k").end(0);
        start(Set.of(1), "list use/").end(0);
        start(Set.of(0, 2), "list").end(0);
        for (String command : List.of("export use/", "history use/k", "get use/k --stable", "get use/k --history")) {
            run(0, command);
        }
        assertThat(run(0, "usage use/")).isEqualTo("no client uses use/*\n");
        assertThat(run(0, "rollout start use/k 2 --soak 1ms")).contains("warning: no program has read use/k");

        run(0, "get use/k");
        try (RumorClient client = RumorClient.connect(
                Address.parse(address), ConnectOptions.of(TestTimeout.LIMIT), ClientIdentity.named("shop\033[2J"))) {
            client.get("use/k");
        }
        assertThat(run(0, "usage --prefix us"))
                .contains("rumor get", "shop", "current")
                .doesNotContain("\033");
        assertThat(run(0, "usage use/k --json")).contains("\"complete\":true", "rumor get");
        assertThat(run(0, "usage use/k --forget shop\033[2J"))
                .contains("forgot 'shop", "on n1")
                .doesNotContain("\033");
        assertThat(run(0, "usage use/k --forget shop\033[2J --host n1 --json")).isEqualTo("{\"forgotten_on\":[]}\n");
    }

    @Test
    void usageFailsIfAMemberCannotNameItsClients() throws Exception {
        Rumor asked = nodes.start("asked").ready().join();
        address = TestNodes.address(asked);
        String data = directory.resolve("absent").toString();
        Rumor absent = nodes.start("absent", Map.of("seeds", address, "ephemeral", "false", "data-dir", data));
        await("the second member").until(() -> run(0, "members"), all -> all.matches("(?s).*\nabsent +active.*"));
        absent.close();

        assertThat(run(4, "usage k")).contains("no client is known to use k", "missing for absent");
        assertThat(run(4, "usage k --json")).contains("\"complete\":false");
    }

    @Test
    void aDeploymentWarnsOfAnExportAndNamesAReaderThatBlocksIt() throws Exception {
        address = TestNodes.address(nodes.start("exported").ready().join());
        run(0, "list");
        write("k", "1");
        assertThat(run(0, "deploy DIR --prefix app/")).containsPattern("warning: .*rumor list.* on exported");

        run(0, "list app/");
        write("k", "2");
        assertThat(run(1, "deploy DIR --prefix app/")).contains("on exported (read of app/*", "--forget");
    }

    @Test
    void aRuleRefusesValuesButNotARestore() throws Exception {
        run(0, "set rule/k 99");
        run(0, "backup DIR/.backup");
        write(".schema", "\uFEFF{\r\n\"maximum\": 10}\r\n");
        assertThat(run(0, "schema set rule/ --json-schema DIR/.schema")).contains("1 invalid", "  rule/k: ");
        assertThat(run(0, "schema list")).containsPattern("rule/ +json-schema");
        assertThat(run(0, "schema list --json")).contains("maximum");

        write("k", "11");
        assertThat(run(1, "deploy DIR --prefix rule/ --dry-run --show-values")).contains("rule/k", "10");
        run(0, "set rule/k 1");
        run(0, "restore DIR/.backup --prefix rule/ --yes");
        assertThat(run(0, "get rule/k --stable")).isEqualTo("99");

        run(0, "schema delete rule/");
        run(0, "deploy DIR --prefix rule/");
        write("app.json", "{\n,}");
        assertThat(run(1, "deploy DIR --prefix rule/")).contains("rule/app.json", "line 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 | deploy DIR --prune                         | needs a --prefix
            2 | deploy DIR --prefix app                    | as in app/
            2 | deploy DIR --approve-after 0               | from 1 to 3
            2 | deploy DIR --approve-after 1,all           | not 'all'
            1 | deploy DIR/missing                         | cannot read
            1 | deploy - --prefix app/                     | has no keys
            1 | deploy --prefix app/                       | standard input is empty
            2 | usage                                      | either KEY or --prefix
            2 | usage k --host n1                          | needs --forget
            2 | schema set k                               | either --format or --json-schema
            2 | schema set k --format xml                  | json, yaml, toml, number
            5 | schema delete k                            | no rule has the pattern k
            1 | rollout undo unknown                       | rumor rollout list
            """)
    void theCommandsExplainTheirInput(int code, String command, String text) throws Exception {
        assertThat(run(code, command)).contains(text);
    }
}
