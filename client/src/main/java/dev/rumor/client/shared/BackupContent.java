package dev.rumor.client.shared;

import dev.rumor.client.BackupSummary;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// What `rumor restore` needs from the complete program, because a client knows neither the format of a backup nor
/// that of a data directory. A damaged file causes a `RumorException`.
@NullMarked
public interface BackupContent {

    /// In place of a file, this path selects standard input or output.
    Path STREAM = Path.of("-");

    /// Receives the progress.
    interface Steps {
        void advance(long entries, long bytes);
    }

    record Value(String key, byte[] value, long flags, Optional<Instant> expires, boolean whileUp) {}

    /// @param whileUpValues the number of values that have ended with their members
    /// @param abortedRollouts the ids of the rollouts that were open
    /// @param statements the number of grants and revocations
    /// @param cluster the name of the restore, which is also a valid cluster name; empty in a dry run
    record Restored(
            BackupSummary backup, long whileUpValues, List<String> abortedRollouts, int statements, String cluster) {}

    /// Returns the name that a daemon would use.
    ///
    /// @param chosen empty for the default
    /// @throws IllegalArgumentException with a message for the user if the name is invalid
    String nodeName(String chosen);

    /// Checks the whole file, and passes each value in the order of the keys. The values count only if it returns.
    BackupSummary read(Path file, Consumer<Value> values, Steps steps);

    /// Creates the data directory of the first node of a new cluster.
    Restored restore(Path file, Path directory, String name, boolean isDryRun, Steps steps);
}
