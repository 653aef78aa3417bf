package dev.rumor.history;

import java.io.IOException;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/// Combines sorted sources. It has only one key of each source in memory.
final class MergedRevisions implements Revisions.Source {

    private record Head(Revisions revisions, Revisions.Source rest) {}

    private final PriorityQueue<Head> heads =
            new PriorityQueue<>((first, second) -> first.revisions.key().compareTo(second.revisions.key()));

    MergedRevisions(List<Revisions.Source> sources) throws IOException {
        for (Revisions.Source each : sources) {
            advance(each);
        }
    }

    private void advance(Revisions.Source source) throws IOException {
        Revisions next = source.next();
        if (next != null) {
            heads.add(new Head(next, source));
        }
    }

    @Override
    public @Nullable Revisions next() throws IOException {
        Head first = heads.poll();
        if (first == null) {
            return null;
        }
        Revisions merged = first.revisions();
        while (!heads.isEmpty() && heads.element().revisions().key().equals(merged.key())) {
            Head same = heads.remove();
            same.revisions().all().forEach(merged::add);
            advance(same.rest());
        }
        advance(first.rest());
        return merged;
    }
}
