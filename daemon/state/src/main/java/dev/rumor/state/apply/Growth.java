package dev.rumor.state.apply;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateRecord;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How much a change enlarges a map. Negative values shrink it.
///
/// @param keys see [Limits#maxKeys]
/// @param bytes see [Limits#maxBytes]
/// @param memory see [KeyEntry#memory]
/// @param derived see [KeyEntry#derivedMemory()]
/// @param saving see [KeyEntry#saving()]
@NullMarked
record Growth(long keys, long bytes, long memory, long derived, long saving) {

    static final Growth NONE = new Growth(0, 0, 0, 0, 0);

    /// Does not count a further writer of the key, so that every member can replace a value.
    ///
    /// @param entry the replaced entry, or null
    static Growth of(Change change, Attributes ofRecord, @Nullable KeyEntry entry) {
        // The attributes of a delete disappear with its tombstone.
        Attributes attributes = change.value() == null ? Attributes.NONE : ofRecord.with(change.attributes());
        long saving = KeyEntry.saving(change.key(), change.value(), change.lifetime(), attributes);
        Growth added = new Growth(
                change.value() == null ? 0 : 1,
                KeyEntry.cost(change.key(), change.value(), attributes),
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
            sum += change.value() == null ? 0 : addedWriters(change, writer, entry) * KeyEntry.WRITER_BYTES;
        }
        return sum
                - limits.withDerived(derived).maxMemory()
                + limits.withDerived(entries.derivedMemory()).maxMemory();
    }

    private static long addedWriters(Change change, Origin writer, @Nullable KeyEntry entry) {
        long others = change.seen().newest().stream()
                .filter(each -> !each.id().origin().equals(writer))
                .count();
        return Math.max(0, others - (entry == null ? 0 : entry.otherWriters()));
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
