package dev.rumor.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A part of the history that one node has of a key or a prefix.
@NullMarked
public final class HistoryPage extends ResultValue {

    private final List<HistoryEntry> entries;
    private final String next;
    private final Optional<Instant> begins;

    HistoryPage(List<HistoryEntry> entries, String next, Optional<Instant> begins) {
        this.entries = List.copyOf(entries);
        this.next = next;
        this.begins = begins;
    }

    /// The newest first.
    public List<HistoryEntry> entries() {
        return entries;
    }

    /// Continues with older entries, see [HistoryQuery#page]; empty on the last page.
    public String next() {
        return next;
    }

    /// All pages together contain every write after this time, and may lack earlier ones. Empty if they lack no write.
    public Optional<Instant> begins() {
        return begins;
    }

    /// Whether all pages together contain every write that the keys have ever had.
    public boolean isComplete() {
        return begins.isEmpty();
    }

    @Override
    List<Object> content() {
        return List.of(entries, next, begins);
    }
}
