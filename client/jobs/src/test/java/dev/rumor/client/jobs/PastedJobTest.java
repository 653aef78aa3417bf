package dev.rumor.client.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.cli.formats.TomlSettings;
import dev.rumor.client.text.Quantity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A job that was copied from a web page has characters that look correct.
class PastedJobTest {
    private static final String VALID = "# it's\u00A0pasted\ncheck = '''\necho \u201C\u00A0\n'''\n";

    private static TomlSettings read(String line) {
        return new TomlSettings((VALID + line + "\n").getBytes(UTF_8), List.of("check", "pause"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            pause\u00A0= "1s"         | U+00A0 (no-break space) must be a plain space
            ~\u2003pause = "1s"~      | U+2003 (em space) must be a plain space
            pause = "1s"\u200B        | U+200B (zero width space) is invisible; delete it
            pause = \u201C1s\u201D    | U+201C (left double quotation mark) must be a plain quote
            pause = "1\u200Bs"        | U+200B (zero width space) is invisible; delete it
            ```toml                   | delete the ``` of Markdown
            pause = soon # a\u00A0day | a string needs quotes
            pause = ["\u00A0", soon]  | a string needs quotes
            """)
    void theErrorNamesTheCharacterOnlyIfItIsTheCause(String line, String cause) {
        assertThatThrownBy(() -> read(line).text("pause", Quantity::parseTimeout))
                .hasMessageContainingAll("line 5: ", cause);
    }

    @Test
    void stringsAndCommentsMayContainSuchCharacters() {
        assertThat(read("").text("check", text -> text)).contains("echo \u201C\u00A0\n");
    }
}
