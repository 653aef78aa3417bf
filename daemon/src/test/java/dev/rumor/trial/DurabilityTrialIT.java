package dev.rumor.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Short runs of `daemon/src/test/trial crash` and `daemon/src/test/trial power-loss`.
@Tag("slow")
class DurabilityTrialIT {

    @TempDir
    private Path directory;

    @Test
    void acknowledgedRecordsSurviveKilledDaemons() {
        CrashTrial crash = CommandLine.populateCommand(new CrashTrial(), "--kills", "10");
        assertThat(crash.run(directory)).isEmpty();
        assertThat(crash.acknowledged()).isGreaterThan(100);
    }

    @Test
    void acknowledgedRecordsSurvivePowerLoss() throws IOException {
        PowerLossTrial loss = CommandLine.populateCommand(new PowerLossTrial(), "--cycles", "20");
        assertThat(loss.run()).isEmpty();
        assertThat(loss.acknowledged()).isGreaterThan(100);
    }
}
