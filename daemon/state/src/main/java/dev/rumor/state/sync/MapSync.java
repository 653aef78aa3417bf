package dev.rumor.state.sync;

import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.KeyRange;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.CopyTarget;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.sync.SyncMessage.Answer;
import dev.rumor.state.sync.SyncMessage.Content;
import dev.rumor.state.sync.SyncMessage.ProgressMode;
import dev.rumor.state.sync.SyncMessage.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Copies what the map of another member has and this one lacks.
///
/// Both sides compare the hashes of key ranges. A range that differs is divided until it is small, and then its
/// entries are sent. Equal maps need two small messages, and a new member gets the whole map. If the connection
/// is lost, the next attempt skips the ranges that have become equal. See Aljoscha Meyer, "Range-Based Set
/// Reconciliation", 2022.
public final class MapSync {

    /// The approximate size of the entries in an answer. An answer with a larger value is larger.
    private static final int MAX_CONTENT_BYTES = 256 << 10;

    /// A range that differs is divided into this number of ranges.
    private static final int PARTS = 16;

    private static final int MAX_RANGES = 64;

    private final CopyTarget map;
    private final long number;
    private final boolean isRoutine;
    private final DeletionSync deletions;
    private final Deque<KeyRange> differing = new ArrayDeque<>();

    /// What the other map had applied at the start.
    private MapProgress progress;

    /// @param number identifies the messages of this comparison
    /// @param isRoutine whether the map is believed to be complete, see [DeletionSync]
    public MapSync(CopyTarget map, long number, boolean isRoutine) {
        this.isRoutine = isRoutine;
        this.deletions = new DeletionSync(map, number);
        this.map = map;
        this.number = number;
    }

    /// @param mode [ProgressMode#ALWAYS] if this map may lack records that are not in the log any more
    public Request start(ProgressMode mode) {
        return new Request(number, mode, List.of(map.entries().range(KeyRange.OPEN, KeyRange.OPEN)));
    }

    long number() {
        return number;
    }

    /// @param events receives the changes of the map
    /// @return the next request, or null if this map contains everything that the other one had at the start
    public SyncMessage received(Answer answer, List<StateEvent> events) throws InvalidStateException {
        progress = progress == null ? answer.progress() : progress;
        if (progress == null) {
            return null;
        }
        if (answer.progress() != null) {
            // The other map can remove a tombstone before it sends the range of that key.
            progress = progress.withRemovalsOf(answer.progress());
        }
        for (Content content : answer.contents()) {
            deletions.compare(content, progress);
            events.addAll(map.merge(content.from(), content.to(), content.entries(), progress));
        }
        differing.addAll(answer.differing());
        List<KeyRange> next = new ArrayList<>();
        while (!differing.isEmpty() && next.size() < MAX_RANGES) {
            KeyRange theirs = differing.remove();
            KeyRange own = map.entries().range(theirs.from(), theirs.to());
            if (own.hash() != theirs.hash()) {
                next.add(own);
            }
        }
        if (!next.isEmpty()) {
            return new Request(number, ProgressMode.ALWAYS, next);
        }
        if (progress.hasDeletions() && (!isRoutine || deletions.mayLackDeletionsOf(progress))) {
            return deletions.request(0);
        }
        map.advance(progress);
        return null;
    }

    /// See [#received(Answer, List)].
    public SyncMessage received(SyncMessage.DeletionsAnswer answer, List<StateEvent> events)
            throws InvalidStateException {
        SyncMessage next = deletions.received(answer, progress, events);
        if (next == null) {
            map.advance(progress.with(progress.horizon().max(answer.horizon())));
        }
        return next;
    }

    // --- the other member

    public static Answer answer(Request request, StateMap map) {
        Comparison comparison = new Comparison(map.entries());
        request.ranges().forEach(comparison::add);
        boolean isEqual = comparison.contents.isEmpty() && comparison.differing.isEmpty();
        boolean hasProgress =
                request.mode() == ProgressMode.ALWAYS || request.mode() == ProgressMode.IF_DIFFERENT && !isEqual;
        return new Answer(
                request.number(), hasProgress ? map.progress() : null, comparison.contents, comparison.differing);
    }

    private static final class Comparison {

        private final Entries entries;
        private final List<Content> contents = new ArrayList<>();
        private final List<KeyRange> differing = new ArrayList<>();
        private long bytes;

        Comparison(Entries entries) {
            this.entries = entries;
        }

        void add(KeyRange theirs) {
            KeyRange own = entries.range(theirs.from(), theirs.to());
            if (own.hash() == theirs.hash()) {
                return;
            }
            int begin = entries.countBefore(own.from());
            int end = own.to().equals(KeyRange.OPEN) ? entries.size() : entries.countBefore(own.to());
            if (bytes >= MAX_CONTENT_BYTES) {
                differing.add(own);
            } else if (theirs.hash() != 0 && end - begin > PARTS) {
                divide(own, begin, end);
            } else {
                addContent(own, begin, end);
            }
        }

        private void divide(KeyRange range, int begin, int end) {
            String from = range.from();
            for (int part = 1; part <= PARTS; part++) {
                int next = begin + (int) ((long) (end - begin) * part / PARTS);
                String to = part == PARTS ? range.to() : entries.at(next).key();
                differing.add(entries.range(from, to));
                from = to;
            }
        }

        /// Adds the first entries of the range. The rest follows in a later answer.
        private void addContent(KeyRange range, int begin, int end) {
            List<KeyEntry> content = new ArrayList<>();
            int next = begin;
            while (next < end && bytes < MAX_CONTENT_BYTES) {
                KeyEntry entry = entries.at(next++);
                content.add(entry);
                bytes += entry.cost();
            }
            String to = next < end ? entries.at(next).key() : range.to();
            contents.add(new Content(range.from(), to, content));
            if (next < end) {
                differing.add(entries.range(to, range.to()));
            }
        }
    }
}
