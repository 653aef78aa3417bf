package dev.rumor.keys.history;

import dev.rumor.state.history.StoredHistory;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;

/// @param directory empty to keep the history in memory
/// @param values how many changes of each key remain, including the current one; 0 for no history
/// @param logsChanges whether each change gets a line in the log
public record HistoryOptions(Optional<Path> directory, int values, long maxBytes, boolean logsChanges, Logger log) {

    /// The history uses at most a sixteenth of the disk. Some network file systems always report a size of 0.
    public StoredHistory.Options limits() {
        long disk = directory
                .map(path -> path.toFile().getTotalSpace())
                .filter(size -> size > 0)
                .orElse(Long.MAX_VALUE);
        return new StoredHistory.Options(
                values,
                Math.min(maxBytes, disk / 16),
                Math.min(8 << 20, Runtime.getRuntime().maxMemory() / 128));
    }
}
