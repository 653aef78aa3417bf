package dev.rumor.state.history;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Encodes the revisions of each key as one row. A large value has a row of its own, so that a write or a list of
/// the key does not read it.
final class HistoryRows {

    private static final int SMALL_VALUE_BYTES = 512;

    // The bits above the ordinal of the past.
    private static final int OF_ROLLOUT = 4;
    private static final int UNKNOWN_END = 8;
    private static final int REPEAT = 16;
    private static final int REPEATED_PAST = 32;
    private static final int LATE = 64;
    private static final int REVERT = 128;

    // The lengths of values follow these two numbers.
    private static final int DELETED = 0;
    private static final int MISSING = 1;
    private static final int EMPTY = 2;

    /// The store has dropped a large value since its revision was read. The next read returns the revision without it.
    static final class ValueGoneException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private record LargeValue(HistoryRows owner, String name, int length) implements OldValue {
        @Override
        public byte[] read() {
            byte[] value = owner.rows.get(Table.OLD_VALUES, name);
            if (value == null) {
                owner.gone.add(name);
                throw new ValueGoneException();
            }
            return value;
        }
    }

    private final RowStore rows;
    private final Set<String> gone = new TreeSet<>();

    HistoryRows(RowStore rows) {
        this.rows = rows;
    }

    Revisions get(String key) {
        byte[] row = rows.get(Table.HISTORY, key);
        return row == null ? new Revisions(key) : StoreException.decode(() -> decode(key, row));
    }

    /// Returns this key or the next one that has a row, or null.
    @Nullable
    Revisions ceiling(String from) {
        Revisions[] found = {null};
        rows.scan(Table.HISTORY, from, (key, row) -> {
            found[0] = StoreException.decode(() -> decode(key, row));
            return false;
        });
        return found[0];
    }

    /// Returns the next selected keys, in about 256 KiB.
    List<Revisions> page(String from, Predicate<String> selection) {
        List<Revisions> page = new ArrayList<>();
        long[] bytes = {0};
        rows.scan(Table.HISTORY, from.isEmpty() ? "\0" : from, (key, row) -> {
            bytes[0] += 256 + row.length;
            return selection.test(key)
                    && page.add(StoreException.decode(() -> decode(key, row)))
                    && bytes[0] < 256 << 10;
        });
        return page;
    }

    /// Changes the stored revisions of a key, and returns by how many bytes the history has grown.
    long update(Revisions stored, Consumer<Revisions> change) {
        Revisions next = stored.copy();
        change.accept(next);
        if (next.equals(stored)) {
            return 0;
        }
        for (Revision each : stored.all()) {
            if (each.value() instanceof LargeValue large
                    && next.all().stream().noneMatch(kept -> large.equals(kept.value()))) {
                rows.put(Table.OLD_VALUES, large.name(), null);
            }
        }
        Encoder row = new Encoder();
        next.all().forEach(each -> encode(next.key(), each, row));
        rows.put(Table.HISTORY, next.key(), next.all().isEmpty() ? null : row.toBytes());
        return next.size() - stored.size();
    }

    /// The name does not change when the record moves to a branch.
    private static String nameOfValue(String key, WriteVersion write) {
        return key
                + '\0'
                + write.timestamp()
                + '/'
                + write.id().origin().name()
                + '/'
                + write.id().number();
    }

    private void encode(String key, Revision revision, Encoder row) {
        OldValue value = revision.value();
        row.version(revision.version())
                .number(revision.hasValue() ? EMPTY + value.length() : revision.isDeletion() ? DELETED : MISSING);
        if (value.length() <= SMALL_VALUE_BYTES) {
            row.raw(value.read());
        } else if (!(value instanceof LargeValue)) {
            gone.remove(nameOfValue(key, revision.version()));
            rows.put(Table.OLD_VALUES, nameOfValue(key, revision.version()), value.read());
        }
        int bits = revision.storedPast().ordinal()
                | (revision.past() == Revision.Past.REPEATED ? REPEATED_PAST : 0)
                | (revision.isRepeat() ? REPEAT : 0)
                | (revision.isLate() ? LATE : 0)
                | (revision.isRevert() ? REVERT : 0)
                | (revision.isOfRollout() ? OF_ROLLOUT : 0)
                | (revision.hasUnknownEnd() ? UNKNOWN_END : 0);
        row.number(bits)
                .number(revision.millis())
                .lifetime(revision.lifetime())
                .fixed(revision.flags())
                .text(revision.author())
                .text(revision.message())
                .number(revision.earlier());
    }

    private Revisions decode(String key, byte[] bytes) throws InvalidStateException {
        Revisions revisions = new Revisions(key);
        for (Decoder row = new Decoder(bytes); row.hasMore(); ) {
            WriteVersion version = row.version();
            OldValue value = decodeValue(row, key, version);
            int bits = (int) row.number();
            revisions
                    .all()
                    .add(new Revision(
                            version,
                            row.number(),
                            value,
                            row.lifetime(),
                            row.fixed(),
                            row.text(),
                            row.text(),
                            (bits & OF_ROLLOUT) != 0,
                            (bits & REPEATED_PAST) != 0
                                    ? Revision.Past.REPEATED
                                    : Revision.Past.values()[bits % OF_ROLLOUT],
                            row.number(),
                            (bits & UNKNOWN_END) != 0,
                            (bits & REPEAT) != 0,
                            (bits & LATE) != 0,
                            (bits & REVERT) != 0));
        }
        return revisions;
    }

    private OldValue decodeValue(Decoder row, String key, WriteVersion write) throws InvalidStateException {
        int kind = (int) row.number("length of a value", Integer.MAX_VALUE);
        if (kind < EMPTY) {
            return kind == DELETED ? OldValue.None.DELETED : OldValue.None.MISSING;
        }
        if (kind - EMPTY <= SMALL_VALUE_BYTES) {
            return new OldValue.InMemory(row.raw(kind - EMPTY));
        }
        String name = nameOfValue(key, write);
        return gone.contains(name) ? OldValue.None.MISSING : new LargeValue(this, name, kind - EMPTY);
    }
}
