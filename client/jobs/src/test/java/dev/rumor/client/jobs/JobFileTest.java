package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.LocalHost;
import dev.rumor.client.cli.files.FileLayout.Rule;
import dev.rumor.client.consumers.Pacing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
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
            restarts = 'shop'        | needs a 'reload'
            drain = '1s'             | needs 'restarts'
            restart_limit = 2        | needs 'restarts'
            restart_limit = 0        | a share from 1% to 100%
            restart_limit = '101%'   | a share from 1% to 100%
            restart_limit = 0.25     | a share from 1% to 100%
            """)
    void anErrorNamesTheLineAndTheCause(String line, String cause) throws IOException {
        assertThat(read("a.toml", "\uFEFF# reload = 1\r\nsources = ['a/']\r\n" + line + "\r\n")
                        .errors()
                        .get("a"))
                .contains("a.toml: line 3: ", cause);
    }

    @Test
    void aJobThatRestartsHasItsOwnDefaults() throws IOException {
        String job = "sources = ['a/']\nreload = 'x'\nrestarts = 'shop'\n";
        Duration timeout = Duration.ofMinutes(5);

        assertThat(read("a.toml", job).jobs().get("a").pacing())
                .contains(new Pacing("shop", "25%", Duration.ofSeconds(5), timeout, Duration.ofMinutes(1), false));
        assertThat(read("a.toml", job + "restart_limit = 3\ndrain = '0s'\nconfirm_timeout = '5m'")
                        .jobs()
                        .get("a")
                        .pacing())
                .contains(new Pacing("shop", "3", Duration.ZERO, timeout, timeout, false));
    }

    @Test
    void aJobCanFollowTheServiceThatItRestarts() throws IOException {
        assertThat(read("a.toml", "sources = ['a/', 'service:shop']\nreload = 'x'\nrestarts = 'Shop'")
                        .jobs())
                .containsOnlyKeys("a");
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
    void aTableInheritsTheSettingsOfItsJob() throws IOException {
        Job job = read("a.toml", """
                        sources = ['a/']
                        directory = 'out'
                        identity = 'a.toml'
                        allow_unsigned = true
                        owner = '7'
                        [match."z/*.crt"]
                        mode = '644'
                        [match.'*.key']
                        directory = 'private'
                        owner = ':8'
                        """).jobs().get("a");

        assertThat(job.target().directory()).contains(directory.resolve("out"));
        assertThat(job.target().rules())
                .containsExactly(
                        new Rule("z/*.crt", Optional.empty(), "644", "7"),
                        new Rule("*.key", Optional.of(directory.resolve("private")), "600", ":8"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [match."b"]      | mode = '999'     | line 6: mode: must be an octal
            [match."b"]      | reload = 'x'     | line 6: reload: a table has only directory, mode, owner; write
            [match."b"]      | directory = 'x'  | line 6: directory: the job also needs a 'directory'
            [match."*.peb"]  | mode = '600'     | line 5: match: '*.peb' names a key
            [match."/etc/b"] | mode = '600'     | line 5: match: '/etc/b' is a path
            [match.""]       | mode = '600'     | line 5: match: a pattern must have
            [match.site.key] | mode = '600'     | line 5: match: must be a table with a name in quotes
            [[match."b"]]    | mode = '600'     | line 5: match: must be a table with a name in quotes
            """)
    void anErrorInATableNamesItsLine(String header, String line, String error) throws IOException {
        String start = "sources = ['a/']\nmode = '600'\n[match.a]\nmode = '644'\n";

        assertThat(read("a.toml", start + header + "\n" + line).errors().get("a"))
                .contains(error);
    }

    @Test
    void aTableCannotShareADirectoryWithAnotherJob() throws IOException {
        read("running.toml", "sources = ['a/']\ndirectory = 'a'\n[match.x]\ndirectory = 'out'");
        read("b.toml", "sources = ['b/']\ndirectory = 'out'");
        JobList list = read("c.toml", "sources = ['c/']\ndirectory = 'c'\n[match.x]\ndirectory = 'a'");

        assertThat(list.jobs()).containsOnlyKeys("running");
        assertThat(list.errors().values()).hasSize(2).allMatch(each -> each.contains("'running' uses it too"));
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
