package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands write only to standard error, because the test runner uses the standard output of this process.
class CommandOutputTest {

    private final LastLines lines = new LastLines();

    @TempDir
    private Path home;

    private static String run(String command, Path temporary) throws Exception {
        LastLines kept = new LastLines();
        try (CommandOutput output = CommandOutput.copied(kept, temporary)) {
            assertThat(output.start(new ProcessBuilder("sh", "-c", command + "; exit 3"))
                            .waitFor())
                    .isEqualTo(3);
            output.await(Duration.ofMinutes(5));
            return kept.text();
        }
    }

    @Test
    void theOutputIsKeptWithoutAFile() throws Exception {
        assertThat(run("echo first >&2; echo second >/dev/stderr", home)).isEqualTo("first\nsecond");
        assertThat(home).isEmptyDirectory();
    }

    @Test
    void theCommandRunsWithoutATemporaryDirectory() throws Exception {
        assertThat(run("true", home.resolve("missing"))).contains("only the log of the watcher", "missing");
    }

    @Test
    void twentyLinesRemain() {
        for (int k = 1; k <= 1_000; k++) {
            lines.add(k + "\r");
        }
        assertThat(lines.text()).startsWith("981\n982\n").endsWith("\n1000");
    }

    @Test
    void aLongLineIsCutBetweenCharacters() {
        lines.add("€".repeat(10_000));
        assertThat(lines.text()).isEqualTo("€".repeat(666));
    }
}
