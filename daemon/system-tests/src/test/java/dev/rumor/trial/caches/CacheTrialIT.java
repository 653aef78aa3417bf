package dev.rumor.trial.caches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.ExternalTool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// A short run. It checks the bounds of traffic and memory, but not the times, which depend on the machine.
@Tag("trials")
class CacheTrialIT {

    @Test
    void eachKindIsMeasured() throws Exception {
        Stream.of("django-python", "node", "npm").forEach(ExternalTool::required);
        StringWriter output = new StringWriter();
        CacheTrial trial = new CacheTrial();
        new CommandLine(trial)
                .setOut(new PrintWriter(output))
                .parseArgs("--keys=5000", "--purges=50000", "--rounds=1", "--warm-up=0");
        trial.call();
        for (CacheTrial.Kind kind : CacheTrial.Kind.values()) {
            assertThat(output.toString()).containsPattern(kind + ", hit among 5.000 keys: \\d");
        }
        assertThat(output.toString().lines().filter(line -> line.matches(".*(traffic with|without a daemon).*")))
                .hasSize(10)
                .allMatch(line -> line.endsWith(": met"));
    }
}
