package dev.rumor.state.map;

import dev.rumor.protocol.log.Origin;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The position of a watcher that has all values of a [Snapshot]. Unlike its [#cursor], it takes no time for each
/// origin. It does not keep the entries in memory, and any thread can use it.
@NullMarked
public final class WatchPosition {

    /// The parts of a cursor that a later one lacks, and those that are new or have another number.
    public record Difference(Set<Origin> removed, Map<Origin, Long> changed) {}

    private final ProgressTable origins;
    private final RetiredOrigins retired;
    private final Map<Origin, Long> ahead;
    private final long losses;
    private final ViewSummary view;
    private final Set<Long> staged;

    /// @param staged see [StagedValues#marks]
    WatchPosition(
            ProgressTable origins,
            RetiredOrigins retired,
            UnloggedChanges unlogged,
            ViewSummary view,
            Set<Long> staged) {
        this.origins = origins;
        this.retired = retired.detached();
        this.ahead = unlogged.ahead;
        this.losses = unlogged.losses();
        this.view = view;
        this.staged = staged;
    }

    public Map<Origin, Long> cursor() {
        return encode(retired.shorten(origins.numbers()), view);
    }

    private Map<Origin, Long> encode(Map<Origin, Long> vector, ViewSummary summary) {
        Cursor cursor = new Cursor(vector, ahead, summary, origins.forgotten().hash(), losses);
        return staged.isEmpty() ? cursor.encode() : StagedValues.withMarks(cursor.encode(), staged);
    }

    /// Turns the cursor of an earlier position into one for this position. Empty after the rare changes for which
    /// the watcher needs the whole cursor again.
    public Optional<Difference> differenceFrom(WatchPosition earlier) {
        boolean hasSameForm = retired.lists().equals(earlier.retired.lists())
                && ahead.isEmpty()
                && earlier.ahead.isEmpty()
                && view.whileUpTags() == earlier.view.whileUpTags();
        return hasSameForm
                ? origins.numbersChangedSince(earlier.origins).map(numbers -> difference(numbers, earlier))
                : Optional.empty();
    }

    private Difference difference(Map<Origin, Long> numbers, WatchPosition earlier) {
        Map<Origin, Long> marks = encode(Collections.emptyMap(), view.withoutWhileUpTags());
        Set<Origin> earlierMarks = earlier.encode(Collections.emptyMap(), earlier.view.withoutWhileUpTags())
                .keySet();
        Set<Origin> removed = new TreeSet<>(earlierMarks);
        removed.removeAll(marks.keySet());
        marks.keySet().removeAll(earlierMarks);
        marks.putAll(numbers);
        return new Difference(removed, marks);
    }
}
