package dev.rumor.state.history;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The history in the store, and its limits. It belongs to the thread of the store.
public final class StoredHistory {

    /// @param values how many changes of each key remain, including the current one; 0 for no history
    /// @param batchMemory the size at which a batch is committed
    public record Options(int values, long maxBytes, long batchMemory) {}

    /// @param bytes see [Revision#size]; negative if unknown
    /// @param erased the [Purges#settledIn] at the last erasure
    private record Summary(long horizon, long bytes, long erased) {}

    private static final int PAGES_PER_COMMIT = 8;
    private static final int SHRINK_PAGES = 12 * PAGES_PER_COMMIT;

    private final RowStore store;
    private final HistoryRows rows;
    private final Options options;

    /// The revisions of the current commit, and of earlier ones that have failed.
    private HistoryBatch unsaved;

    private long horizon;

    /// Null unless the history is shrinking.
    private @Nullable HistoryShrinker shrinker;
    private boolean isVerified;

    /// The input of the current query. A commit replaces it, because the rows must not be newer than the map.
    private @Nullable HistoryState queried;

    public StoredHistory(RowStore store, Options options) {
        this.store = store;
        this.rows = new HistoryRows(store);
        this.options = options;
        this.unsaved = new HistoryBatch(options.values());
    }

    /// @param horizonMillis 0 if no write precedes this history
    public static void create(RowStore store, long horizonMillis) {
        put(store, new Summary(horizonMillis, 0, 0));
    }

    private static void put(RowStore store, Summary summary) {
        Encoder row =
                new Encoder().fixed(summary.horizon()).fixed(summary.bytes()).fixed(summary.erased());
        store.put(Table.HISTORY, RowStore.SUMMARY, row.toBytes());
    }

    /// Without its summary, the history has lost rows at an unknown time.
    private Summary summary(long nowMillis) {
        byte[] bytes = store.get(Table.HISTORY, RowStore.SUMMARY);
        Decoder row = new Decoder(bytes == null ? new byte[0] : bytes);
        Summary summary = bytes == null
                ? new Summary(nowMillis, -1, 0)
                : StoreException.decode(() -> new Summary(row.fixed(), row.fixed(), row.fixed()));
        horizon = Math.max(horizon, summary.horizon());
        return summary;
    }

    // --- commits

    /// Takes the revisions for the next [#write]. Returns whether it has dropped those of failed commits.
    public boolean add(HistoryState state) {
        HistoryBatch added = state.unsaved();
        boolean drops = unsaved.memory() > 0
                && added.memory() > 0
                && unsaved.memory() + added.memory() > 2 * options.batchMemory();
        if (drops || unsaved.keys().isEmpty()) {
            unsaved = added;
        } else {
            HistoryBatch both = new HistoryBatch(options.values());
            List.of(unsaved, added).forEach(each -> both.addAll(each, "", any -> true));
            unsaved = both;
        }
        horizon = Math.max(horizon, Math.max(drops ? state.nowMillis() : 0, state.horizon()));
        queried = queried == null ? null : state;
        return drops;
    }

    public void write(HistoryState state) {
        Summary summary = summary(state.nowMillis());
        long growth = 0;
        if (options.values() == 0 && summary.bytes() != 0) {
            store.clear(Table.HISTORY);
            store.clear(Table.OLD_VALUES);
            summary = new Summary(0, 0, summary.erased());
        }
        // One query shows that all keys before its result are new, as most keys of an import are.
        Revisions next = new Revisions("");
        for (Revisions added : unsaved.keys().values()) {
            next = next != null && next.key().compareTo(added.key()) < 0 ? rows.ceiling(added.key()) : next;
            Revisions stored = next != null && next.key().equals(added.key()) ? next : new Revisions(added.key());
            growth += rows.update(stored, key -> {
                key.addAll(added, options.values());
                limit(key, state);
            });
        }
        if (state.purges().settledIn(state.map().entries()) != summary.erased()) {
            for (KeyEntry purge : state.purges().byKey().list("")) {
                growth += rows.update(rows.get(purge.key()), state.purges()::applyTo);
            }
        }
        put(store, new Summary(horizon, summary.bytes() < 0 ? -1 : summary.bytes() + growth, summary.erased()));
    }

    /// The map has the current value. A key with large values keeps fewer of them, and leaves room for the others.
    private void limit(Revisions key, HistoryState state) {
        key.keepChanges(options.values());
        state.purges().applyTo(key);
        KeyEntry current = state.map().get(key.key());
        if (current != null && key.all().getLast().isWrite(current.version())) {
            key.removeValue(key.all().size() - 1);
        }
        if (key.size() > options.maxBytes() / 4) {
            Repeats.compact(key.all());
        }
        long bytes = 0;
        for (int k = key.all().size() - 1; k >= 0; k--) {
            bytes += key.all().get(k).size(key.key());
            if (bytes > options.maxBytes() / 4) {
                horizon = Math.max(horizon, key.lastRecreation(k));
                key.removeValue(k);
                key.keepNewest(key.all().size() - k);
                return;
            }
        }
    }

    public void committed() {
        unsaved = new HistoryBatch(options.values());
    }

    /// Removes the traces of purged values. The summary changes afterwards, so a crash repeats the erasure.
    public void erase(HistoryState state) {
        Summary summary = summary(state.nowMillis());
        long settled = state.purges().settledIn(state.map().entries());
        if (settled != summary.erased()) {
            store.erase();
            put(store, new Summary(horizon, summary.bytes(), settled));
            store.commit();
        }
    }

    /// Continues to remove revisions if the history is too large, and returns whether it is not done. A call
    /// reads a limited number of pages, because the next commit waits for it.
    public boolean shrink(long nowMillis) {
        Summary summary = summary(nowMillis);
        long bytes = summary.bytes();
        HistoryShrinker pass = shrinker == null && (bytes < 0 || bytes > options.maxBytes())
                ? new HistoryShrinker(nowMillis, Math.max(bytes, options.maxBytes()))
                : shrinker;
        shrinker = null; // a failure begins again
        for (int pages = 1; pass != null && pages <= SHRINK_PAGES; pages++) {
            List<Revisions> page = rows.page(pass.nextKey, any -> true);
            pass.nextKey = page.isEmpty() ? "" : page.getLast().key() + '\0';
            if (pass.isDivided()) {
                for (Revisions each : page) {
                    bytes += rows.update(each, pass::shrink);
                }
                horizon = Math.max(horizon, pass.horizon());
                pass = page.isEmpty() ? null : pass;
            } else if (!pass.hasFolders()) {
                pass.findFolders(page);
            } else if (page.isEmpty()) {
                bytes = bytes < 0 ? pass.countedBytes() : bytes;
                pass.divide(options.maxBytes());
                pass = bytes > options.maxBytes() ? pass : null;
            } else {
                page.forEach(pass::count);
            }
            if (pass == null || pages % PAGES_PER_COMMIT == 0) { // a short transaction needs little free space
                put(store, new Summary(horizon, bytes, summary.erased()));
                store.commit();
            }
        }
        shrinker = pass;
        return pass != null;
    }

    // --- queries

    /// @param state null at the end of a query
    public void setQueried(@Nullable HistoryState state) {
        queried = state;
    }

    /// The first query verifies the table, because a hidden row of a deleted key would not appear as a gap.
    public <T> T query(String key, boolean isPrefix, Runnable pause, Function<HistoryView, T> query) {
        if (!isVerified) {
            store.verify(Table.HISTORY);
            isVerified = true;
        }
        for (Runnable between = pause; ; between = () -> {}) {
            try {
                return query.apply(new HistoryView(this, key, isPrefix, between));
            } catch (HistoryRows.ValueGoneException repeated) {
                // Without pauses, no commit can drop another value.
            }
        }
    }

    HistoryState queried() {
        return Objects.requireNonNull(queried);
    }

    long horizon() {
        return Math.max(
                summary(queried().nowMillis()).horizon(),
                Math.max(horizon, queried().horizon()));
    }

    int values() {
        return Math.max(1, options.values());
    }

    HistoryRows rows() {
        return rows;
    }

    HistoryBatch unsaved() {
        return unsaved;
    }
}
