package dev.rumor.state.apply;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The records of this node, from their creation until the map has applied them.
@NullMarked
public final class OwnRecords {

    private final ReplicaContext context;
    private final LocalWrites writes;
    private final LongSupplier time;

    /// By timestamp.
    private final TreeMap<Long, StateRecord> unapplied = new TreeMap<>();

    /// The last of these timestamps when the node got its origin, or 0.
    private long lastOfFormerOrigin;

    /// The timestamps of the unapplied records for which [#isAwaited] is true.
    private final TreeSet<Long> awaited = new TreeSet<>();

    /// Null until the node accepts records.
    private @Nullable Origin origin;

    /// @param time for the timestamps, in milliseconds since 1970
    public OwnRecords(ReplicaContext context, LongSupplier time) {
        this.time = time;
        this.context = context;
        this.writes = new LocalWrites(context.map(), context.limits());
    }

    public @Nullable Origin origin() {
        return origin;
    }

    public void opened(Origin own) {
        origin = own;
        limits().setWriter(own);
        lastOfFormerOrigin = unapplied.isEmpty() ? 0 : unapplied.lastKey();
        followFormerRecords();
    }

    /// A record from before a rejoin can be in the log of either origin, so only a later record shows that it is
    /// finished. Call this regularly, because the node can reject that one.
    public void followFormerRecords() {
        if (!unapplied.isEmpty() && unapplied.lastKey() <= lastOfFormerOrigin) {
            append(writes.emptyRecord(time.getAsLong()));
        }
    }

    public WriteLimits limits() {
        return writes.limits();
    }

    /// Creates a record. The caller appends it to the log, or calls [#rejected].
    ///
    /// @param attributes those of all changes
    public Preparation prepare(List<Draft> drafts, Attributes attributes) {
        Preparation result = writes.prepare(drafts, attributes, time.getAsLong());
        if (result instanceof Preparation.Ready(StateRecord record)) {
            unapplied.put(record.timestamp(), record);
        }
        return result;
    }

    /// Creates a record and appends it.
    public Preparation write(List<Draft> drafts, Attributes attributes) {
        Preparation result = prepare(drafts, attributes);
        if (result instanceof Preparation.Ready(StateRecord record)) {
            append(record);
        }
        return result;
    }

    /// Writes each draft as a record of its own.
    public void repeat(List<Draft> drafts) {
        drafts.forEach(draft -> write(List.of(draft), Attributes.NONE));
    }

    /// Repeats writes whose records are lost.
    public void repeatLost(List<Draft> drafts) {
        for (Draft draft : drafts) {
            KeyEntry entry = context.map().find(draft.key());
            boolean isOfOther = entry != null && !entry.writer().equals(origin);
            if (write(List.of(draft), Attributes.NONE) instanceof Preparation.Ready(StateRecord record) && isOfOther) {
                awaited.add(record.timestamp());
            }
        }
    }

    /// Whether the record repeats a lost write of another origin. The other members confirm nothing more of that log
    /// until they have it, so a full log must accept it. This happens once for each write, because this node is its
    /// writer afterwards.
    public boolean isAwaited(StateRecord record) {
        return awaited.contains(record.timestamp());
    }

    public void repeatUnlessWriting(List<Draft> drafts) {
        repeat(drafts.stream().filter(draft -> !isWriting(draft.key())).toList());
    }

    private void append(StateRecord record) {
        unapplied.put(record.timestamp(), record);
        context.emit(new ReplicaEffect.Append(record));
    }

    public boolean isWriting(String key) {
        return writes.isWriting(key);
    }

    /// The record was not written to the log.
    public void rejected(StateRecord record) {
        awaited.remove(record.timestamp());
        if (unapplied.remove(record.timestamp()) != null) {
            writes.finish(record);
        }
    }

    /// Call this after each change of the map.
    public void finishApplied() {
        Map<Long, StateRecord> applied =
                unapplied.headMap(origin == null ? 0 : context.map().timestamp(origin), true);
        applied.values().forEach(writes::finish);
        awaited.removeIf(applied::containsKey);
        applied.clear();
    }
}
