package dev.rumor.host.records;

import dev.rumor.protocol.log.Origin;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Where a reader starts.
///
/// @param position for each origin, the last record that the reader has passed
/// @param missing for some origins, the number up to which the reader gets a gap instead of records
@NullMarked
public record ReaderStart(Map<Origin, Long> position, Map<Origin, Long> missing) {}
