package dev.rumor.commands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs `import`, `export` and `delete --prefix` against real nodes.
class ImportTest {

    private static final String PRUNE = "import --prefix app/ --prune";

    private record Result(String out, String err) {}

    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Rumor start(Map<String, String> settings) throws IOException {
        return nodes.start("n1", settings).ready().join();
    }

    private Result run(int expectedCode, String command, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Stdio stdio = Stdio.of(new ByteArrayInputStream(input.getBytes(UTF_8)), out, err);
        String line = command + " --timeout 2m --node "
                + TestNodes.address(nodes.all().getFirst());
        int code = RumorCommand.commandLine(stdio, Map.of("XDG_STATE_HOME", directory.toString()))
                .execute(line.split(" "));
        assertThat(code).as(err.toString(UTF_8)).isEqualTo(expectedCode);
        return new Result(out.toString(UTF_8), err.toString(UTF_8));
    }

    private String print(String command) {
        return run(0, command, "").out();
    }

    private static String lines(int count, String key, String value) {
        return IntStream.range(0, count)
                .mapToObj(k -> "{\"key\":\"" + key + k + "\",\"value\":\"" + value + "\"}\n")
                .collect(Collectors.joining());
    }

    @Test
    void flagsSurviveImportAndExport() throws IOException {
        start(Map.of());
        String consul = "[{\"key\":\"a\",\"flags\":18446744073709551615,\"value\":\"b24=\"}]";
        String flags = "\"consul_flags\":\"18446744073709551615\"";
        run(0, "import", consul);
        String backup = print("export");
        assertThat(backup).contains(flags, "\"value\":\"on\"");
        assertThat(run(0, "import", backup).err()).contains("1 unchanged");
        Path file = Files.writeString(directory.resolve("backup"), backup);
        for (String restore : List.of("import ", "set --batch ")) {
            print("set a on");
            assertThat(print("export")).doesNotContain("flags");
            print(restore + file);
            assertThat(print("export")).contains(flags, "\"value\":\"on\"");
        }
        assertThat(run(1, "import", consul.replace("615", "616")).err()).contains("must have flags from 0 to");
    }

    @Test
    void pruningMakesAPrefixEqualToTheInput() throws IOException {
        start(Map.of());
        run(0, "import", "app: {same: 1, file: \"a\\nb\\nc\", old: 3}\napple: 4");
        print("set --while-up app/service 5");
        String before = print("export");
        String input = "same: 1\nfile: \"a\\nx\\nc\"\nnew: 6";
        assertThat(run(0, PRUNE + " --dry-run --show-values", input).out())
                .isEqualTo("- app/file:2  b\n+ app/file:2  x\n+ app/new  6\n- app/old  3\n");
        assertThat(run(0, PRUNE + " --dry-run --json", input).out())
                .endsWith("{\"key\":\"app/old\",\"action\":\"delete\"}\n");
        assertThat(print("export")).isEqualTo(before);

        assertThat(run(0, PRUNE + " --json", input).out())
                .isEqualTo("{\"imported\":2,\"pruned\":1,\"unchanged\":1,\"skipped\":0}\n");
        assertThat(print("list"))
                .isEqualToNormalizingWhitespace("app/file a\\nx\\nc app/new 6 app/same 1 app/service 5 apple 4");
        assertThat(before).contains(print("export --prefix app/same"));
    }

    @Test
    void pruningRefusesAnEmptyOrWrongInput() throws IOException {
        start(Map.of());
        run(0, PRUNE, "a=1\nb=2\nc=3");
        String before = print("export app/");
        for (String empty : List.of("", "# nothing", "{}", "[]", "---")) {
            assertThat(run(1, PRUNE + " --force -", empty).err()).contains("without keys");
        }
        for (String wrong : List.of("Error: refused", "a=1", "a=\nb=\nc=", before)) {
            assertThat(run(1, PRUNE, wrong).err()).contains("more than half");
        }
        run(2, "import --prune", "a=1");
        run(2, "import --prune --prefix app", "a=1");
        run(1, PRUNE + " --strip-prefix other/", before);
        run(0, PRUNE + " --strip-prefix app/", before);
        assertThat(print("export")).isEqualTo(before);
        run(0, PRUNE + " --force", "x=1");
        assertThat(print("list")).isEqualTo("app/x  1\n");
    }

    @Test
    void aNodeThatIsNotReadyImportsButDoesNotPrune() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"))) {
            nodes.start("n1", Map.of("seeds", "127.0.0.1:" + silent.getLocalPort()));
            run(0, "import --prefix app/", "a=1");
            assertThat(run(1, PRUNE + " --force", "a=2").err()).contains("not ready");
            assertThat(print("get app/a").strip()).isEqualTo("1");
        }
    }

    @Test
    void aNodeThatIsOutOfContactDoesNotTrustItsKeys() throws IOException {
        Rumor first = start(Map.of());
        String data = directory.resolve("n2").toString();
        Rumor second =
                nodes.start("n2", Map.of("seeds", TestNodes.address(first), "ephemeral", "false", "data-dir", data));
        await().until(() -> TestNodes.seesCompleteCluster(first, 2));
        run(0, PRUNE, "a=1");
        second.close();
        await().untilAsserted(() -> assertThat(run(1, PRUNE, "a=1").err()).contains("out of contact"));
        assertThat(run(0, "import --prefix app/", "a=1").err()).contains("imported 1 key");
        assertThat(run(4, "delete --prefix app/ --wait 2 --within 50ms", "").err())
                .contains("out of contact");
    }

    @Test
    void anEqualValueWithAnotherLifetimeIsWritten() throws IOException {
        start(Map.of());
        print("set --ttl 1h a 1");
        String expiring = print("export");
        run(0, "import", "a=1");
        assertThat(print("export")).doesNotContain("expires");
        run(0, "import", expiring);
        assertThat(print("export")).contains("expires");
    }

    @ParameterizedTest
    @ValueSource(strings = {"16KiB", "1MiB"})
    void manyKeysAreImportedAndDeletedInSeveralRecords(String maxPayload) throws IOException {
        start(Map.of("max-payload", maxPayload));
        print("set apple 1");
        run(0, "import", lines(600, "app/" + "語".repeat(100), "x".repeat(2_048)));
        assertThat(print("delete --prefix app/ --dry-run")).hasLineCount(600);
        run(2, "delete --prefix=", "");
        assertThat(run(0, "delete --prefix app/ --wait all --within 2m", "").err())
                .contains("deleted 600 keys");
        run(5, "delete --prefix app/", "");
        assertThat(print("list")).isEqualTo("apple  1\n");
    }

    @Test
    void aRefusalNamesTheFirstKeyThatWasNotImported() throws IOException {
        start(Map.of("max-keys", "1001"));
        assertThat(run(1, "import", lines(1_002, "k", "1")).err())
                .contains("imported 1,000 of 1,002 keys, and stopped before line 1001 ('k1000')", "limit of 1001");
        assertThat(print("list")).hasLineCount(1_000);
    }
}
