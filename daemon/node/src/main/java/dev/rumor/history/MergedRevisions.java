package dev.rumor.history;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Combines sorted sources as a tree of pairs. It has only one key of each source in memory.
///
/// Many files contain the same keys. A pair combines them with one comparison, which a heap cannot do.
final class MergedRevisions implements Revisions.Source {

    private final Revisions.Source older;
    private final Revisions.Source newer;
    private @Nullable Revisions nextOlder;
    private @Nullable Revisions nextNewer;

    private MergedRevisions(Revisions.Source older, Revisions.Source newer) throws IOException {
        this.older = older;
        this.newer = newer;
        this.nextOlder = older.next();
        this.nextNewer = newer.next();
    }

    /// @param sources in any order; the merge is fastest if the oldest is first
    static Revisions.Source of(List<Revisions.Source> sources) throws IOException {
        if (sources.size() < 2) {
            return sources.isEmpty() ? () -> null : sources.getFirst();
        }
        int half = sources.size() / 2;
        return new MergedRevisions(of(sources.subList(0, half)), of(sources.subList(half, sources.size())));
    }

    @Override
    public @Nullable Revisions next() throws IOException {
        Revisions first = nextOlder;
        Revisions second = nextNewer;
        int order = first == null ? 1 : second == null ? -1 : first.key().compareTo(second.key());
        if (second != null && order >= 0) {
            nextNewer = newer.next();
        }
        if (first == null || order > 0) {
            return second;
        }
        nextOlder = older.next();
        if (second != null && order == 0) {
            first.addAll(second);
        }
        return first;
    }
}
