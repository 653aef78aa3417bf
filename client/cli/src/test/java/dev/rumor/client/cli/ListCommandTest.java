package dev.rumor.client.cli;

import static dev.rumor.client.cli.FakeKeys.value;
import static dev.rumor.client.cli.ListCommand.MAX_TABLE_CHARACTERS;
import static dev.rumor.client.cli.ListCommand.MAX_TABLE_ROWS;
import static dev.rumor.proto.client.v2.ClientRequest.AskedCase.WATCH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.WatchReplies;
import dev.rumor.client.cli.Cli.Result;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ListCommandTest {

    private final FakeDaemon daemon = FakeDaemon.start();
    private final FakeKeys keys = new FakeKeys(daemon);

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void valuesAreAlignedAndEscaped() {
        keys.onList(value("a", "1\n2"), value("b\u202e", ""), value("c/d", "x "));

        assertThat(Cli.run(daemon, "", "list")).isEqualTo(new Result(0, "a        1\\n2\nb\\u202e\nc/d      x\n", ""));
    }

    /// The work for a row is bounded if the row does not depend on all later ones.
    @Test
    void aLongListIsPrintedInPartsWhoseColumnsOnlyGrow() {
        List<KeyValue> values = values(3 * MAX_TABLE_ROWS, "v");
        values.set(2 * MAX_TABLE_ROWS - 1, value("a-longer-key", "v"));
        keys.onList(values.toArray(KeyValue[]::new));

        List<String> lines = Cli.run(daemon, "", "list").out().lines().toList();

        assertThat(lines).hasSize(values.size());
        assertThat(lines.subList(0, MAX_TABLE_ROWS)).allMatch(line -> line.indexOf('v') == "k100000  ".length());
        assertThat(lines.subList(MAX_TABLE_ROWS, lines.size()))
                .allMatch(line -> line.indexOf('v') == "a-longer-key  ".length());
    }

    @Test
    void largeValuesArePrintedBeforeTheListEnds() {
        int size = 64 << 10;
        loseConnectionAfter(values(MAX_TABLE_CHARACTERS / size, "v".repeat(size)));

        Result result = Cli.run(daemon, "", "list");

        assertThat(result.out().lines().count()).isEqualTo(MAX_TABLE_CHARACTERS / size);
        assertThat(result.code()).isEqualTo(3);
    }

    @Test
    void anIncompleteListHasWholeLinesAndIsAnError() {
        loseConnectionAfter(values(2_000, "v"));

        Result result = Cli.run(daemon, "", "list", "--json");

        assertThat(result.out()).hasLineCount(2_000).endsWith("}\n");
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.err()).contains("connection");
    }

    private static List<KeyValue> values(int count, String text) {
        List<KeyValue> values = new ArrayList<>();
        for (int k = 0; k < count; k++) {
            values.add(value("k" + (100_000 + k), text));
        }
        return values;
    }

    private void loseConnectionAfter(List<KeyValue> values) {
        daemon.on(WATCH, (request, connection) -> {
            for (KeyValue each : values) {
                connection.reply(request, WatchReplies.of(new KeyEvent.Changed(each)));
            }
            connection.close();
        });
    }
}
