package dev.rumor.http.api;

import dev.rumor.client.RecordId;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Shows how fast the records of this node reach the other members. Any thread can call the methods.
@NullMarked
public interface Spreads {

    /// The progress of one record.
    ///
    /// @param startNanos time of the broadcast
    /// @param storedAfterNanos time from the broadcast to the receipt, by the name of the member
    /// @param version increases with each change of any spread
    record Spread(RecordId id, long startNanos, Map<String, Long> storedAfterNanos, long version) {}

    /// Records are tracked only while there is a watcher.
    void addWatcher();

    void removeWatcher();

    /// The latest records, the oldest first.
    List<Spread> spreads();

    /// The number of records of all members that this node has stored since its start.
    long storedCount();
}
