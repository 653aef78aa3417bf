package dev.rumor.storage.log;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The state that the log contains besides the records. It is the result of all [StateChange]s. Each segment
/// starts with a snapshot of the state, so that older segments can be deleted.
public final class LogState {

    /// Describes which records of an origin are stored. If [Recovery] does not find one of them, it is damaged.
    private static final class StoredLog {
        private Position begin;
        private Position end;
        private List<Gap> skipped = new ArrayList<>(0);

        StoredLog(Position begin) {
            this.begin = begin;
            this.end = begin;
        }

        void extend(Position upTo) {
            end = upTo.number() > end.number() ? upTo : end;
        }

        void trim(Position newBegin) {
            begin = newBegin;
            extend(newBegin);
            skipped.removeIf(gap -> gap.upTo().number() <= newBegin.number());
        }

        void skip(Gap gap) {
            skipped.removeIf(each -> each.after().number() >= gap.after().number()
                    && each.upTo().number() <= gap.upTo().number());
            skipped.add(gap);
            extend(gap.upTo());
        }

        StoredLog splitOff(Position after) {
            StoredLog rest = new StoredLog(after);
            rest.extend(end);
            for (Gap gap : List.copyOf(skipped)) {
                if (gap.after().number() >= after.number()) {
                    skipped.remove(gap);
                    rest.skipped.add(gap);
                }
            }
            end = after.number() < end.number() ? after : end;
            return rest;
        }
    }

    private final Map<Origin, StoredLog> logs = new HashMap<>();
    private final TreeMap<String, Entry> entries = new TreeMap<>();

    /// Older segments contain the moved runs under their old origin.
    private final List<StateChange.Moved> moves = new ArrayList<>();

    private Origin origin;
    private long lastClock;
    private boolean isComplete = true;
    private boolean isCleanShutdown;

    public void apply(StateChange change) {
        isCleanShutdown = false;
        switch (change) {
            case StateChange.Snapshot snapshot -> clear(snapshot);
            case StateChange.OriginOpened opened -> origin = opened.origin();
            case StateChange.Log log -> {
                StoredLog stored = new StoredLog(log.begin());
                stored.extend(log.end());
                logs.put(log.origin(), stored);
            }
            case StateChange.Trimmed trimmed -> getOrCreate(trimmed.origin()).trim(trimmed.begin());
            case StateChange.Skipped skipped -> getOrCreate(skipped.origin()).skip(skipped.gap());
            case StateChange.Moved moved -> move(moved);
            case StateChange.Forgotten forgotten -> {
                logs.remove(forgotten.origin());
                moves.removeIf(each -> each.to().equals(forgotten.origin()));
            }
            case StateChange.EntrySaved saved -> entries.put(saved.entry().key(), saved.entry());
            case StateChange.EntryDeleted deleted -> entries.remove(deleted.key());
            case StateChange.CleanShutdown _ -> isCleanShutdown = true;
        }
    }

    private void clear(StateChange.Snapshot snapshot) {
        isComplete = true;
        lastClock = Math.max(lastClock, snapshot.lastClock());
        origin = null;
        logs.clear();
        entries.clear();
        moves.clear();
    }

    private StoredLog getOrCreate(Origin of) {
        return logs.computeIfAbsent(of, key -> new StoredLog(Position.START));
    }

    private void move(StateChange.Moved moved) {
        moves.add(moved);
        // A snapshot contains the result of the move already.
        if (!logs.containsKey(moved.to())) {
            logs.put(
                    moved.to(),
                    getOrCreate(moved.from()).splitOff(moved.records().after()));
        }
    }

    /// Adds runs of one group.
    ///
    /// @param clock the highest hybrid clock of the group
    public void addRuns(List<Event.Stored> runs, long clock) {
        isCleanShutdown &= runs.isEmpty();
        lastClock = Math.max(lastClock, clock);
        runs.forEach(each -> getOrCreate(each.origin()).extend(each.upTo()));
    }

    /// Must be called if changes or the names of stored runs were lost, so that the state is no longer correct.
    void markIncomplete() {
        isComplete = false;
    }

    boolean isComplete() {
        return isComplete;
    }

    /// Whether nothing was written after the last clean shutdown.
    boolean isCleanShutdown() {
        return isCleanShutdown;
    }

    Optional<Origin> origin() {
        return Optional.ofNullable(origin);
    }

    /// Makes the node use a new origin when it starts.
    void clearOrigin() {
        origin = null;
    }

    long lastClock() {
        return lastClock;
    }

    List<Entry> entries() {
        return List.copyOf(entries.values());
    }

    /// Removes trimmed records from the index, and adds gaps for missing ones. The index can contain more
    /// records than the state if the disk could not read them at the last start.
    void correct(LogIndex index) {
        index.forgetAllExcept(logs.keySet());
        logs.forEach((of, log) -> {
            OriginIndex found = index.getOrCreate(of);
            found.setRange(log.begin, log.end);
            log.skipped.forEach(found::skip);
            log.extend(found.end());
        });
    }

    List<StateChange> snapshot() {
        List<StateChange> changes = new ArrayList<>();
        changes.add(new StateChange.Snapshot(lastClock));
        origin().ifPresent(own -> changes.add(new StateChange.OriginOpened(own)));
        new TreeMap<>(logs).forEach((of, log) -> {
            changes.add(new StateChange.Log(of, log.begin, log.end));
            log.skipped.forEach(gap -> changes.add(new StateChange.Skipped(of, gap)));
        });
        changes.addAll(moves);
        entries.values().forEach(entry -> changes.add(new StateChange.EntrySaved(entry)));
        return changes;
    }
}
