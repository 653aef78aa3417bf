package dev.rumor.state.apply;

import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.Preparation.Rejected.Kind;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates the records of this node.
///
/// Each record has a higher timestamp than all records that this node has applied or created before. A node can
/// therefore always replace a value that it has seen, however wrong the clocks are. The host must append the
/// records to the log in the order in which they were created.
///
/// The timestamps are hybrid clocks: milliseconds since 1970, and a counter in the lower 16 bits.
public final class LocalWrites {

    /// Limits the clock, so that a wrong one cannot exhaust the timestamps.
    public static final long MAX_MILLIS = StateRecord.MAX_TIMESTAMP >> Run.CLOCK_COUNTER_BITS + 1;

    private final StateMap map;
    private final Limits limits;
    private final WriteLimits writeLimits;

    /// The number of records for each key that were created, but not [finished][#finish].
    private final Map<String, Integer> unfinished = new LinkedHashMap<>();

    private long lastTimestamp;

    /// Create this object after the map has applied all records of this node that are in the log.
    public LocalWrites(StateMap map, Limits limits) {
        this.map = map;
        this.limits = limits;
        this.writeLimits = new WriteLimits(map, limits);
    }

    public WriteLimits limits() {
        return writeLimits;
    }

    /// Creates the record for a write. Call [#finish] when the map has applied it, or when it was not written.
    ///
    /// @param drafts changes that become visible at the same time
    /// @param attributes those of all changes
    /// @param nowMillis milliseconds since 1970
    public Preparation prepare(List<Draft> drafts, Attributes attributes, long nowMillis) {
        Entries entries = map.entries();
        TreeMap<String, Change> changes = new TreeMap<>();
        for (Draft draft : drafts) {
            String tooLarge = findProblem(draft, attributes);
            if (!tooLarge.isEmpty()) {
                return new Preparation.Rejected(Kind.TOO_LARGE, tooLarge);
            }
            String invalid = SystemKeys.findProblem(draft.key());
            if (!invalid.isEmpty()) {
                return new Preparation.Rejected(Kind.INVALID, invalid);
            }
            KeyEntry entry = entries.get(draft.key());
            if (draft.expected() != null) {
                String current = currentId(draft.key(), entry);
                if (!draft.expected().equals(current)) {
                    return new Preparation.ConditionFailed(draft.key(), current);
                }
            }
            Change change = new Change(
                    draft.key(), draft.value(), draft.lifetime(), map.received(draft.key(), entry), draft.attributes());
            if (changes.put(draft.key(), change) != null) {
                return new Preparation.Rejected(Kind.INVALID, "the key '" + draft.key() + "' occurs twice");
            }
        }
        String problem = writeLimits.findProblem(changes.values(), attributes);
        if (!problem.isEmpty()) {
            return new Preparation.Rejected(Kind.FULL, problem);
        }
        changes.keySet().forEach(key -> unfinished.merge(key, 1, Integer::sum));
        StateRecord record = new StateRecord(nextTimestamp(nowMillis), List.copyOf(changes.values()), attributes);
        writeLimits.reserve(record);
        return new Preparation.Ready(record);
    }

    private String findProblem(Draft draft, Attributes ofRecord) {
        boolean isLimited = draft.value() != null
                && !SystemKeys.isOwned(draft.key())
                && !SystemKeys.isExternal(draft.key())
                && !RolloutKeys.contains(draft.key())
                && draft.attributes().rank() == null;
        if (isLimited && draft.value().length > limits.maxValueBytes()) {
            return "the value of '" + draft.key() + "' has " + draft.value().length + " bytes, the limit is "
                    + limits.maxValueBytes();
        }
        return ofRecord.findProblemWith(draft.attributes());
    }

    /// Whether a record for this key was created, but not [finished][#finish].
    boolean isWriting(String key) {
        return unfinished.containsKey(key);
    }

    /// Returns null if it is not known yet.
    private String currentId(String key, KeyEntry entry) {
        if (unfinished.containsKey(key)) {
            return null;
        }
        return entry != null && entry.isVisible() ? entry.id().toString() : Draft.ABSENT;
    }

    private long nextTimestamp(long nowMillis) {
        long wall = Math.min(nowMillis, MAX_MILLIS) << Run.CLOCK_COUNTER_BITS;
        long last = Math.max(lastTimestamp, map.latestTimestamp());
        lastTimestamp = Math.min(StateRecord.MAX_TIMESTAMP, Math.max(last + 1, wall));
        return lastTimestamp;
    }

    /// The map has applied this record, or the host could not write it.
    public void finish(StateRecord record) {
        writeLimits.finish(record);
        for (Change change : record.changes()) {
            unfinished.computeIfPresent(change.key(), (key, count) -> count == 1 ? null : count - 1);
        }
    }

    StateRecord emptyRecord(long nowMillis) {
        return new StateRecord(nextTimestamp(nowMillis), List.of());
    }
}
