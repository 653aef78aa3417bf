package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A part of the history that one node has of a key or a prefix.
///
/// @param entries the newest first
/// @param next continues with older entries, see [HistoryQuery#page]; empty on the last page
/// @param begins all pages together contain every write after this time, and may lack earlier ones. Empty if they
///     lack no write
@NullMarked
public record HistoryPage(List<HistoryEntry> entries, String next, Optional<Instant> begins) {

    public HistoryPage {
        entries = List.copyOf(entries);
    }

    /// Whether all pages together contain every write that the keys have ever had.
    public boolean isComplete() {
        return begins.isEmpty();
    }
}
