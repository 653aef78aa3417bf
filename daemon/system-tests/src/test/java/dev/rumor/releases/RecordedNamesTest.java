package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the rule by which [RecordedNamesIT] and [JavaApiIT] accept a missing name.
@Tag("promises")
class RecordedNamesTest {

    private static List<String> unexplained(String recorded, String changelog, String... current) {
        return RecordedNames.parse(recorded).unexplained(Set.of(current), changelog, "0.8").stream()
                .map(Name::line)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        command data downgrade                               | `rumor data downgrade`  | `rumor data`, `downgrade`
        option daemon --mesh                                 | `--mesh`                | `--mesh-size`
        setting daemon age                                   | `--age`                 | `--max-age`
        variable daemon RUMOR_MAX_AGE                        | `--max-age`             | `--max`
        variable job RUMOR_CHANGED                           | `RUMOR_CHANGED`         | `changed`
        json status .members[].linked number                 | `linked`                | linked, `unlinked`
        exit 5 get of a missing key                          | the code `5`            | `get`, `50`
        route PUT /gossip                                    | `PUT /gossip`           | `/v1/gossip`
        metric rumor_live is gauge                           | `rumor_live`            | `rumor_live_total`, `gauge`
        metric rumor_links state=absent                      | `absent`                | `rumor_links`
        python Rumor.set(wait)                               | `wait`                  | `set`
        java dev.rumor.client.Told                           | `Told`                  | Told, `ToldGap`
        java dev.rumor.client.Wait.all(Duration) is Wait     | `Wait.all(within)`      | `--wait all`
        """)
    void aNameMayGoOnlyIfTheCurrentSectionMentionsIt(String name, String mention, String similar) {
        assertThat(unexplained(name, "", name)).isEmpty();
        assertThat(unexplained(name, "## 0.8.0\n\n### Removed\n\n" + mention)).isEmpty();
        assertThat(unexplained(name, "## 0.8.0\n\n" + similar)).containsExactly(name);
        assertThat(unexplained(name, "## 0.8.0\n\n## 0.7.0\n\n" + mention)).containsExactly(name);
    }

    @Test
    void aMissingOwnerStandsForItsParts() {
        String names = """
            command data downgrade
            option data downgrade --json
            exit 0 data downgrade in use
            option data downgrade-all --json
            """;
        assertThat(unexplained(names, ""))
                .containsExactly("command data downgrade", "option data downgrade-all --json");
        assertThat(unexplained(names, "## 0.8.0\n\n`data downgrade`"))
                .containsExactly("option data downgrade-all --json");
    }

    @Test
    void aChangedExitCodeDoesNotExcuseTheFieldsOfItsCommand() {
        String names = "exit 0 bench\njson bench .rate number";
        assertThat(unexplained(names, "## 0.8.0\n\n`0`", "exit 1 bench", "option bench --json"))
                .containsExactly("json bench .rate number");
    }

    @Test
    void aListMayHaveAByteOrderMarkCommentsAndCrLf() {
        assertThat(RecordedNames.parse("\uFEFF# a comment\r\n\r\ncommand get\r\ntemplate {# a #}\r\n")
                        .lines())
                .containsExactlyInAnyOrder("command get", "template {# a #}");
    }
}
