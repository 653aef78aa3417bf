package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A part of the history that one node has of a key or a prefix.
@NullMarked
public final class HistoryPage extends WrappedResult<Contents.OfHistoryPage> {

    HistoryPage(Contents.OfHistoryPage content) {
        super(content);
    }

    /// The newest first.
    public List<HistoryEntry> entries() {
        return content.entries();
    }

    /// Continues with older entries, see [HistoryQuery#page]; empty on the last page.
    public String next() {
        return content.next();
    }

    /// All pages together contain every write after this time, and may lack earlier ones. Empty if they lack no write.
    public Optional<Instant> begins() {
        return content.begins();
    }

    /// Whether all pages together contain every write that the keys have ever had.
    public boolean isComplete() {
        return content.begins().isEmpty();
    }
}
