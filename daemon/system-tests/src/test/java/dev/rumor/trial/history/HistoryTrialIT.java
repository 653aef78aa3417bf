package dev.rumor.trial.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// One minute of `daemon/system-tests/trial history`. After a failure, the logs are in `target`.
@Tag("trials")
class HistoryTrialIT {

    @Test
    void keysHaveNoAnomalyDuringFaults() {
        HistoryTrial trial = new HistoryTrial();
        StringWriter output = new StringWriter();
        String target =
                Path.of(System.getProperty("basedir", "daemon"), "target").toString();

        int exitCode = new CommandLine(trial)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute("--seconds", "60", "--seed", "1", "--dir", target);

        assertThat(exitCode).withFailMessage(output::toString).isZero();
        assertThat(trial.history().counts("faults")).containsKeys("kills", "pauses", "partitions", "wiped directories");
        assertThat(trial.history().counts("writes, wait all")).containsKey("confirmed");
        assertThat(trial.history().counts("watchers")).containsKey("changes");
    }
}
