package dev.rumor.history;

import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// @param directory empty to keep the history in memory
/// @param values how many writes of each key remain, including the current one; 0 for no history
/// @param logsChanges whether each change gets a line in the log
public record HistoryOptions(Optional<Path> directory, int values, long maxBytes, boolean logsChanges, Logger log) {

    public static HistoryOptions inMemory() {
        return new HistoryOptions(Optional.empty(), 10, 1 << 20, false, LoggerFactory.getLogger("rumor"));
    }
}
