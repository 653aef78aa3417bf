package dev.rumor.client.cli.formats;

import com.github.difflib.algorithm.Change;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.algorithm.myers.MyersDiff;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds the removed and the added parts of a text, in bounded time and memory.
@NullMarked
final class TextDiff {

    /// The memory of the search grows with the square of the edits.
    private static final int MAX_EDITS = 2_000;

    private static final int MAX_COMPARISONS = 50_000_000;

    /// @param sign `-` or `+`
    record Edit(char sign, TextPart part) {}

    private final Map<String, Integer> ids = new HashMap<>();
    private final Side before;
    private final Side after;
    private boolean ignoresOrder;

    /// Returns nothing if the texts are too long.
    static Optional<TextDiff> of(String oldText, String newText) {
        String a = oldText + "\n";
        String b = newText + "\n";
        return TextPart.split(a, b).flatMap(old -> TextPart.split(b, a).map(parts -> new TextDiff(old, parts)));
    }

    private TextDiff(List<TextPart> oldParts, List<TextPart> newParts) {
        before = new Side(oldParts);
        after = new Side(newParts);
        try {
            search();
        } catch (CancellationException tooExpensive) {
            ignoresOrder = true;
            before.markSurplus(after);
            after.markSurplus(before);
        }
    }

    /// A part that only one side has needs no search, so most lists can have any number of changes.
    private void search() {
        List<Integer> oldShared = before.markAllExceptShared(after);
        List<Integer> newShared = after.markAllExceptShared(before);
        Budget budget = new Budget();
        MyersDiff<Integer> myers = new MyersDiff<>((a, b) -> budget.areEqual(before.texts[a], after.texts[b]));
        for (Change change : myers.computeDiff(oldShared, newShared, budget)) {
            oldShared.subList(change.startOriginal, change.endOriginal).forEach(before.changed::set);
            newShared.subList(change.startRevised, change.endRevised).forEach(after.changed::set);
        }
    }

    /// Whether the search has exceeded its limits, so that [#edits] lacks the parts that have only moved.
    boolean ignoresOrder() {
        return ignoresOrder;
    }

    /// In the order of the texts.
    List<Edit> edits() {
        List<Edit> edits = new ArrayList<>();
        for (int a = 0, b = 0; a < before.parts.size() || b < after.parts.size(); a++, b++) {
            while (before.changed.get(a)) {
                add(edits, '-', before.parts.get(a++));
            }
            while (after.changed.get(b)) {
                add(edits, '+', after.parts.get(b++));
            }
        }
        return edits;
    }

    private static void add(List<Edit> edits, char sign, TextPart part) {
        Edit last = edits.isEmpty() ? null : edits.get(edits.size() - 1);
        if (last != null && last.sign() == sign && last.part().canJoin(part)) {
            edits.set(edits.size() - 1, new Edit(sign, last.part().join(part)));
        } else {
            edits.add(new Edit(sign, part));
        }
    }

    private final class Side {
        final List<TextPart> parts;
        final BitSet changed = new BitSet();

        /// Equal texts have the same number on both sides.
        final int[] texts;

        Side(List<TextPart> parts) {
            this.parts = parts;
            this.texts = parts.stream()
                    .mapToInt(part -> ids.computeIfAbsent(part.text(), text -> ids.size()))
                    .toArray();
        }

        int[] counts() {
            int[] counts = new int[ids.size()];
            IntStream.of(texts).forEach(text -> counts[text]++);
            return counts;
        }

        /// Returns the positions of the shared parts.
        List<Integer> markAllExceptShared(Side other) {
            int[] counts = other.counts();
            List<Integer> shared = IntStream.range(0, texts.length)
                    .filter(k -> counts[texts[k]] > 0)
                    .boxed()
                    .toList();
            IntStream.range(0, texts.length).filter(k -> counts[texts[k]] == 0).forEach(changed::set);
            return shared;
        }

        void markSurplus(Side other) {
            int[] counts = other.counts();
            for (int k = 0; k < texts.length; k++) {
                if (--counts[texts[k]] < 0) {
                    changed.set(k);
                }
            }
        }
    }

    /// The library has no limits of its own.
    private static final class Budget implements DiffAlgorithmListener {
        private int comparisons;

        boolean areEqual(int a, int b) {
            if (++comparisons > MAX_COMPARISONS) {
                throw new CancellationException();
            }
            return a == b;
        }

        @Override
        public void diffStep(int edits, int max) {
            if (edits > MAX_EDITS) {
                throw new CancellationException();
            }
        }

        @Override
        public void diffStart() {}

        @Override
        public void diffEnd() {}
    }
}
