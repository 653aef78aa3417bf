package dev.rumor.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// Short runs of `daemon/system-tests/trial crash` and `daemon/system-tests/trial power-loss`.
@Tag("processes")
class DurabilityTrialIT {

    @TempDir
    private Path directory;

    @Test
    void acknowledgedRecordsAndKeysSurviveKilledDaemons() {
        CrashTrial crash = CommandLine.populateCommand(new CrashTrial(), "--kills", "10");
        assertThat(crash.run(directory)).isEmpty();
        assertThat(crash.acknowledged()).isGreaterThan(100);
        assertThat(crash.acknowledgedWrites()).isGreaterThan(20);
    }

    @Test
    void acknowledgedRecordsAndKeysSurvivePowerLoss() throws IOException {
        PowerLossTrial loss = CommandLine.populateCommand(new PowerLossTrial(), "--cycles", "20");
        assertThat(loss.run(directory)).isEmpty();
        assertThat(loss.acknowledged()).isGreaterThan(100);
        assertThat(loss.acknowledgedWrites()).isGreaterThan(20);
    }
}
