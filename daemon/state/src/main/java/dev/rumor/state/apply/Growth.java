package dev.rumor.state.apply;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How much a change enlarges a map. Negative values shrink it.
///
/// @param keys see [Limits#maxKeys]
/// @param bytes see [Limits#maxBytes]; without the attributes of a deletion, which disappear with its tombstone
/// @param memory see [KeyEntry#memory]
/// @param derived see [KeyEntry#derivedMemory()]
/// @param saving see [KeyEntry#saving()]
@NullMarked
record Growth(long keys, long bytes, long memory, long derived, long saving) {

    static final Growth NONE = new Growth(0, 0, 0, 0, 0);

    /// Includes the memory for a further writer of the key.
    ///
    /// @param writer null if it is not known yet
    static Growth of(Change change, Attributes ofRecord, @Nullable KeyEntry entry, @Nullable Origin writer) {
        return of(change, ofRecord, entry).plus(new Growth(0, 0, ofWriters(change, writer, entry), 0, 0));
    }

    /// @param entry the replaced entry, or null
    private static Growth of(Change change, Attributes ofRecord, @Nullable KeyEntry entry) {
        Attributes attributes = ofRecord.with(change.attributes());
        long saving = KeyEntry.saving(change.key(), change.value(), change.lifetime(), attributes);
        Growth added = new Growth(
                change.value() == null ? 0 : 1,
                KeyEntry.cost(change.key(), change.value(), change.value() == null ? Attributes.NONE : attributes),
                KeyEntry.memory(change.key(), change.value(), attributes) - saving,
                KeyEntry.derivedMemory(change.key(), change.value()),
                saving);
        return entry == null
                ? added
                : added.minus(new Growth(
                        entry.isTombstone() ? 0 : 1,
                        entry.cost(),
                        KeyEntry.memory(entry.key(), entry.value(), entry.attributes()) - entry.saving(),
                        entry.derivedMemory(),
                        entry.saving()));
    }

    /// The memory that a map needs in addition to apply a record of any member, without the part by which
    /// the record [raises the limit][Limits#withDerived].
    static long memory(StateRecord record, Origin writer, Entries entries, Limits limits) {
        long sum = 0;
        long derived = entries.derivedMemory();
        for (Change change : record.changes()) {
            KeyEntry entry = entries.get(change.key());
            if (entry == null || Rank.of(entry).timestamp() <= record.timestamp()) {
                Growth growth = of(change, record.attributes(), entry);
                sum += growth.memory();
                derived += growth.derived();
            }
            // A plain deletion must not stop a log, so [WriteLimits] leaves room for its writer.
            sum += change.value() == null ? 0 : ofWriters(change, writer, entry);
        }
        return sum
                - limits.withDerived(derived).maxMemory()
                + limits.withDerived(entries.derivedMemory()).maxMemory();
    }

    private static long ofWriters(Change change, @Nullable Origin writer, @Nullable KeyEntry entry) {
        long others = 0;
        for (WriteVersion each : change.seen().newest()) {
            others += each.id().origin().equals(writer) ? 0 : 1;
        }
        long added = Math.min(others, Writes.MAX_WRITERS - 1) - (entry == null ? 0 : entry.otherWriters());
        return Math.max(0, added) * KeyEntry.WRITER_BYTES;
    }

    Growth plus(Growth other) {
        return new Growth(
                keys + other.keys,
                bytes + other.bytes,
                memory + other.memory,
                derived + other.derived,
                saving + other.saving);
    }

    Growth minus(Growth other) {
        return new Growth(
                keys - other.keys,
                bytes - other.bytes,
                memory - other.memory,
                derived - other.derived,
                saving - other.saving);
    }

    Growth withoutShrinking() {
        long grown = Math.max(0, memory);
        return new Growth(
                Math.max(0, keys),
                Math.max(0, bytes),
                grown,
                Math.max(0, derived),
                Math.max(0, memory + saving) - grown);
    }
}
