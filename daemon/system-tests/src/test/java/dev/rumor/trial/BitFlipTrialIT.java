package dev.rumor.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// A short run. `daemon/system-tests/trial bit-flips` tests every block.
@Tag("trials")
class BitFlipTrialIT {

    @TempDir
    private Path directory;

    @Test
    void aFlippedBitIsDetectedAndRepaired() throws IOException {
        try (BitFlipTrial trial = CommandLine.populateCommand(
                new BitFlipTrial(), "--records", "1000", "--keys", "100", "--blocks", "10")) {
            assertThat(trial.run(directory)).isEmpty();
        }
    }
}
