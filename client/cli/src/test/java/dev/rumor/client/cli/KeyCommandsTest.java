package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.internal.Contents;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyCommandsTest {

    private final FakeDaemon daemon = FakeDaemon.start();

    /// The name of the node is `n1`.
    private final FakeKeys keys = new FakeKeys(daemon);

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void anEmptyStandardInputReplacesNoArgument() {
        Result set = Cli.run(daemon, "", "set", "k");
        assertThat(set.code()).isEqualTo(2);
        assertThat(set.err()).contains("standard input is empty; pass ''");
        assertThat(Cli.run(daemon, "", "import"))
                .isEqualTo(new Result(
                        1, "", "rumor: FILE is missing and standard input is empty; name a file or a directory\n"));
        assertThat(Cli.run(daemon, "", "import", "-").code()).isZero();
        assertThat(keys.written()).isEmpty();

        assertThat(Cli.run(daemon, "", "set", "k", "").code()).isZero();
        assertThat(keys.written()).containsExactly(KeyChange.set("k", new byte[0]));
    }

    @Test
    void importSkipsValuesThatBelongToAnotherNode() {
        String lines = """
                {"key":"a","value":"1","node":"n2"}
                {"key":"b","value":"2","node":"n1","while_up":true}
                {"key":"c","value":"3","node":"n2","while_up":true}
                {"key":"d","value":"4","while_up":true}
                """;
        assertThat(Cli.run(daemon, lines, "import"))
                .isEqualTo(new Result(
                        0, "", "rumor: imported 3 keys, skipped 1 key that other nodes have set with --while-up\n"));
        assertThat(keys.written()).extracting(KeyChange::key).containsExactly("a", "b", "d");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "hello         | invalid JSON at column 1",
                "{'key':'a'    | invalid JSON at column 11",
                "[1]           | a JSON object is missing; write one object on each line",
                "{'value':'a'} | 'key' is missing",
                "{'key':'a'}   | 'value' is missing",
            })
    void importNamesTheInvalidLine(String line, String problem) {
        assertThat(Cli.run(daemon, "\n" + line.replace('\'', '"'), "import", "--format=jsonl"))
                .isEqualTo(new Result(1, "", "rumor: line 2: " + problem + "\n"));
    }

    @Test
    void importNamesTheKeysWhoseResultIsUnknown() {
        daemon.on(AskedCase.WRITE, (request, connection) -> connection.close());
        Result result = Cli.run(daemon, "A=1\nB=2", "import");
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.err()).contains("the result is unknown for the next 2 keys, up to line 2 ('B')");
    }

    @Test
    void onlyAPlainImportContinuesWithoutTheCurrentKeys() {
        daemon.on(AskedCase.WATCH, (request, connection) -> connection.close());
        assertThat(Cli.run(daemon, "A=1", "import", "--prefix=a/", "--prune").code())
                .isEqualTo(3);
        assertThat(Cli.run(daemon, "B=1", "import").code()).isZero();
        assertThat(keys.written()).extracting(KeyChange::key).containsExactly("B");
    }

    @Test
    void watchNamesNoNodeForAnOldDeletion() {
        keys.onWatch(events -> events.send(new KeyEvent.Conflict(value("n1", "old"), value("unknown", null))));
        assertThat(Cli.run(daemon, "", "watch").err())
                .isEqualTo("rumor: conflict: flags/a remains deleted; the value old from n1 is lost\n");
    }

    @Test
    void watchReportsALostValue() {
        keys.onWatch(events -> events.send(new KeyEvent.Conflict(value("n1", null), value("n2", "right"))));
        assertThat(Cli.run(daemon, "", "watch"))
                .isEqualTo(new Result(
                        0,
                        "",
                        "rumor: conflict: flags/a has the value right from n2; the value (deleted) from n1 is lost\n"));
    }

    private static KeyValue value(String node, String text) {
        return new Contents.OfKeyValue(
                        "flags/a",
                        text == null ? null : text.getBytes(StandardCharsets.UTF_8),
                        new RecordId(node + "~00000a", 1),
                        Instant.EPOCH,
                        Optional.empty(),
                        false,
                        KeyAttributes.NONE)
                .result();
    }
}
