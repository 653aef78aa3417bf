package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.TopicPatterns;
import dev.rumor.client.cli.watch.Handler;
import dev.rumor.client.security.TrustedOrigins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerJobTest {

    @TempDir
    private Path directory;

    private JobList read(String name, String content) throws IOException {
        Files.writeString(directory.resolve(name + ".toml"), content);
        return JobList.read(directory, true, Set.of());
    }

    @Test
    void theSettingsAreThoseOfTail() throws IOException {
        HandlerJob job = read("purge", """
                \ufeff# from Windows\r
                topics = ["cache.*", "all"]\r
                exec = "./purge"
                on_gap = "./purge --all"
                timeout = "1m"
                attempts = 3
                max_age = "5m"
                origins = ["ci-*"]
                reply = true
                """).handlers().get("purge");

        assertThat(job.consumer().name()).isEqualTo("purge");
        assertThat(job.consumer().topics()).isEqualTo(TopicPatterns.of("cache.*", "all"));
        assertThat(job.handler())
                .isEqualTo(new Handler(
                        "./purge",
                        Optional.of("./purge --all"),
                        Map.of(),
                        Optional.of(Duration.ofMinutes(1)),
                        3,
                        Optional.of(Duration.ofMinutes(5)),
                        new TrustedOrigins(List.of("ci-*")),
                        true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        exec = "a"                                    | line 1: exec: a handler needs 'topics'
        topics = ["a"]                                | line 1: topics: a handler needs a command
        topics = ["a*b"];exec = "a"                   | line 1: topics: * is allowed only at the end
        topics = ["a"];exec = " "                     | line 2: exec: must not be empty
        topics = ["a"];exec = "a";attempts = 0        | line 3: attempts: must be a number from 1
        topics = ["a"];exec = "a";origins = ["a b"]   | line 3: origins: an origin is the name of a member
        topics = ["a"];exec = "a";origins = ["key:a"] | line 3: origins: a key has 43 characters
        topics = ["a"];exec = "a";sources = ["web/"]  | line 3: sources: unknown setting
        """)
    void anErrorNamesTheLine(String content, String error) throws IOException {
        assertThat(read("a", content.replace(';', '\n')).errors().get("a")).contains(error);
    }

    @Test
    void aCommandThatSetsAVariableMakesNoHandler() throws IOException {
        assertThat(read("a", "sources = ['web/']\nreload = '''\ntopics=1 reload\n'''")
                        .jobs())
                .containsOnlyKeys("a");
    }

    @Test
    void noJobIsRefusedForItsName() throws IOException {
        read("a b", "topics = ['a']\nexec = 'true'");
        read("a+b", "topics = ['a']\nexec = 'true'");
        read("x".repeat(200) + 1, "sources = ['web/']");
        JobList list = read("x".repeat(200) + 2, "sources = ['web/']");

        assertThat(list.handlers().values())
                .extracting(each -> each.consumer().name())
                .hasSize(2)
                .doesNotHaveDuplicates();
        assertThat(list.jobs().keySet()).hasSize(2).allMatch(name -> name.length() == 120);
    }
}
