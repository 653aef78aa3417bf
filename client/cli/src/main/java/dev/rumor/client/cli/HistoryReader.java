package dev.rumor.client.cli;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import java.time.Instant;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Reads a history, the newest entry first. It holds one page at a time.
@NullMarked
final class HistoryReader implements Iterator<HistoryEntry> {

    private final RumorClient client;
    private final HistoryQuery query;
    private HistoryPage page;
    private int position;

    HistoryReader(RumorClient client, HistoryQuery query) {
        this.client = client;
        this.query = query.limit(HistoryQuery.MAX_LIMIT);
        this.page = client.readHistory(this.query);
    }

    /// See [HistoryPage#begins].
    Optional<Instant> begins() {
        return page.begins();
    }

    @Override
    public boolean hasNext() {
        while (position == page.entries().size() && !page.next().isEmpty()) {
            page = client.readHistory(query.page(page.next()));
            position = 0;
        }
        return position < page.entries().size();
    }

    @Override
    public HistoryEntry next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return page.entries().get(position++);
    }

    /// Skips all entries up to this write, and returns its value; empty if the rest of the history lacks it.
    Optional<KeyValue> skipTo(RecordId id) {
        while (hasNext()) {
            KeyValue value = next().value();
            if (value.id().equals(id)) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }
}
