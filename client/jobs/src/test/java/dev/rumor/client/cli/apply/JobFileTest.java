package dev.rumor.client.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobFileTest {
    @TempDir
    private Path directory;

    private JobList read(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
        return JobList.read(directory, true, Set.of("running"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            relod = 'x'              | did you mean reload?
            [template]               | unknown setting
            reload = nginx           | invalid TOML
            reload = ['a']           | must be a text
            mode = 640               | must be a text
            mode = '999'             | octal number
            timeout = 'soon'         | timeout:
            signers = []             | at least one
            signers = ['ci']         | signers:
            files = ['./absent.peb'] | does not exist
            identity = 'a.toml'      | allow_unsigned
            allow_unsigned = 'yes'   | true or false
            """)
    void anErrorNamesTheLineAndTheCause(String line, String cause) throws IOException {
        assertThat(read("a.toml", "\uFEFF# reload = 1\r\nsources = ['a/']\r\n" + line + "\r\n")
                        .errors()
                        .get("a"))
                .contains("a.toml: line 3: ", cause);
    }

    @Test
    void aNewJobCannotTakeTheDirectoryOfARunningOne() throws IOException {
        read("running.toml", "sources = ['a/']\ndirectory = 'out'");
        read("running.toml~", "ignored");
        JobList list = read("new.toml", "sources = ['b/']\ndirectory = './out/'");
        assertThat(list.jobs()).containsOnlyKeys("running");
        assertThat(list.errors()).containsOnlyKeys("new");
    }

    @Test
    void aMissingTagIsAnError() throws IOException {
        Job.Sources sources =
                read("a.toml", "sources = ['{name}/{zone}/']").jobs().get("a").sources();
        assertThat(sources.prefixesOf(JobScenario.HOST)).containsExactly("n1/a/");
        assertThatThrownBy(() -> sources.prefixesOf(new LocalHost("n1", Map.of())))
                .hasMessageContainingAll("line 1", "--tag zone=");
    }
}
