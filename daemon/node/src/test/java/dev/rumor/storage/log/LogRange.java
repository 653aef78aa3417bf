package dev.rumor.storage.log;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.List;

/// The stored log of an origin. It can contain damaged and skipped records.
///
/// @param begin number of the last record before the log
/// @param last number of the last record; equal to `begin` if the log is empty
public record LogRange(Origin origin, long begin, long last) {

    /// The logs of all origins, ordered by origin.
    public static List<LogRange> allOf(Store store) {
        LogIndex index = store instanceof MemoryStore memory ? memory.index() : ((DiskStore) store).index();
        List<LogRange> ranges = new ArrayList<>();
        index.logs()
                .forEach((origin, log) -> ranges.add(
                        new LogRange(origin, log.begin().number(), log.end().number())));
        return ranges;
    }
}
