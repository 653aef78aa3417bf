package dev.rumor.state.map;

import static dev.rumor.state.store.StoreException.decode;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.deletions.Horizon;
import dev.rumor.state.deletions.StoredDeletions;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/// The rows of a [StateMap]: one for each entry, one for the progress of each origin, and a summary with their
/// number and hash. The summary reveals missing rows, and rows of another commit.
@NullMarked
public final class StoredMap {

    /// No origin has this name.
    private static final String FORGOTTEN = " forgotten";

    /// Everything but the entries.
    ///
    /// @param unlogged see [UnloggedChanges#encode]
    public record Head(MapProgress progress, byte[] unlogged) {
        public static final Head EMPTY =
                new Head(new MapProgress(new TreeMap<>(), 0, ForgottenOrigins.NONE, LostRecords.NONE), new byte[0]);
    }

    /// @param map empty if the entries need more memory than the node has
    /// @param unloadedMemory the memory that they need in that case, and otherwise 0
    /// @param isComplete if false, the map has the intact entries and has applied no record. Other members would
    ///     otherwise conclude that the missing keys were deleted
    public record Loaded(Snapshot map, long unloadedMemory, boolean isComplete) {}

    private final RowStore rows;

    /// The sums over the entries that [#read] has visited or [#add] has written.
    private long count;

    private long hash;
    private long memory;
    private long derivedMemory;

    /// Those that [#read] has found.
    private Deletions deletions = Deletions.NONE;

    public StoredMap(RowStore rows) {
        this.rows = rows;
    }

    // --- writing

    /// @param saved the progress that the rows contain; unused if all keys are unsaved
    public void write(Snapshot map, UnsavedKeys unsaved, MapProgress saved) {
        Entries entries = map.entries();
        if (unsaved.areAll()) {
            clear();
            entries.stream("").forEach(this::add);
        }
        for (String key : unsaved.keys()) {
            KeyEntry entry = entries.get(key);
            rows.put(Table.ENTRIES, key, entry == null ? null : encode(entry));
        }
        count = entries.size();
        hash = entries.hash();
        MapProgress progress = map.progress();
        write(new Head(progress, map.unlogged().encode(progress)), unsaved.areAll() ? Head.EMPTY.progress() : saved);
        Set<Integer> buckets = new TreeSet<>(unsaved.buckets());
        if (unsaved.areAll()) {
            buckets.addAll(map.deletions().buckets().keySet());
        }
        new StoredDeletions(rows).write(map.deletions(), buckets, map.removedTimestamp());
    }

    /// Begins another map, which [#add] and [#finish] write without holding it in memory.
    public void clear() {
        rows.clear(Table.ENTRIES);
        rows.clear(Table.ORIGINS);
        count = 0;
        hash = 0;
    }

    public void add(KeyEntry entry) {
        rows.put(Table.ENTRIES, entry.key(), encode(entry));
        count(entry);
    }

    /// Keeps the deletions that the store has. If it has lost some, the horizon passes them.
    public void finish(Head head) {
        write(head, Head.EMPTY.progress());
        StoredDeletions stored = new StoredDeletions(rows);
        MapProgress progress = head.progress();
        StoredDeletions.Loaded loaded = stored.load(0);
        Horizon lost = Horizon.at(loaded.isComplete() ? 0 : loaded.deletions().newest());
        stored.write(loaded.deletions().with(lost.max(progress.horizon())), List.of(), progress.removedTimestamp());
    }

    private void count(KeyEntry entry) {
        count++;
        hash += Entries.hash(entry);
        memory += entry.memory();
        derivedMemory += entry.derivedMemory();
    }

    private static byte[] encode(KeyEntry entry) {
        return Encoder.begin(Format.TAGGED).withoutKey(entry).toBytes();
    }

    private void write(Head head, MapProgress saved) {
        MapProgress progress = head.progress();
        saved.origins().keySet().stream()
                .filter(origin -> !progress.origins().containsKey(origin))
                .forEach(origin -> rows.put(Table.ORIGINS, origin.toString(), null));
        progress.origins().forEach((origin, each) -> {
            if (!each.equals(saved.origins().get(origin))) {
                rows.put(
                        Table.ORIGINS,
                        origin.toString(),
                        new Encoder().origin(origin).progress(each).toBytes());
            }
        });
        if (!progress.forgotten().equals(saved.forgotten())) {
            rows.put(
                    Table.ORIGINS,
                    FORGOTTEN,
                    progress.forgotten().encode(new Encoder()).toBytes());
        }
        Encoder summary = new Encoder().number(progress.removedTimestamp()).bytes(head.unlogged());
        rows.put(
                Table.ENTRIES,
                RowStore.SUMMARY,
                summary.number(count).fixed(hashWith(progress)).toBytes());
    }

    private long hashWith(MapProgress progress) {
        long sum = hash + progress.forgotten().hash();
        for (Map.Entry<Origin, OriginProgress> each : progress.origins().entrySet()) {
            sum += Hash.combine(Hash.of(each.getKey()), each.getValue().number());
        }
        return sum;
    }

    // --- reading

    /// @param maxMemory returns the limit for entries with a given [derived memory][KeyEntry#derivedMemory()]
    public Loaded load(LongUnaryOperator maxMemory) {
        List<KeyEntry> entries = new ArrayList<>();
        Optional<Head> head = read(entry -> {
            if (memory > maxMemory.applyAsLong(derivedMemory) || entries.size() < count - 1) {
                entries.clear();
            } else {
                entries.add(entry);
            }
        });
        boolean fits = entries.size() == count;
        return new Loaded(
                snapshot(head.filter(any -> fits).orElse(Head.EMPTY), Entries.of(entries)),
                fits ? 0 : memory,
                head.isPresent());
    }

    /// The first values with this prefix that fit into the memory.
    public List<KeyEntry> loadPart(String prefix, long maxMemory) {
        List<KeyEntry> entries = new ArrayList<>();
        Map<Origin, Origin> shared = new TreeMap<>();
        rows.scan(Table.ENTRIES, prefix, (key, row) -> {
            KeyEntry entry = decode(() -> Decoder.begin(row, shared).entry(key));
            if (!key.startsWith(prefix) || entry.isTombstone()) {
                return key.startsWith(prefix);
            }
            count(entry);
            return memory <= maxMemory && entries.add(entry);
        });
        return entries;
    }

    private Snapshot snapshot(Head head, Entries entries) {
        MapProgress progress = head.progress();
        UnloggedChanges unlogged = decode(() -> UnloggedChanges.decode(head.unlogged(), progress));
        ProgressTable origins = new ProgressTable(progress.origins(), progress.forgotten());
        return new Snapshot(
                origins,
                progress.removedTimestamp(),
                entries,
                deletions,
                unlogged,
                null,
                null,
                RetiredOrigins.NONE.in(entries));
    }

    /// Visits the entries in their order. The result is empty if the rows do not match their summary.
    public Optional<Head> read(Consumer<KeyEntry> visitor) {
        count = 0;
        hash = 0;
        memory = 0;
        derivedMemory = 0;
        Map<Origin, Origin> shared = new TreeMap<>();
        rows.scan(Table.ENTRIES, RowStore.SUMMARY + '\0', (key, row) -> {
            KeyEntry entry = decode(() -> Decoder.begin(row, shared).entry(key));
            count(entry);
            visitor.accept(entry);
            return true;
        });
        byte[] summary = rows.get(Table.ENTRIES, RowStore.SUMMARY);
        Optional<Head> head = summary == null ? Optional.empty() : decode(() -> readHead(new Decoder(summary)));
        StoredDeletions.Loaded loaded = new StoredDeletions(rows)
                .load(head.orElse(Head.EMPTY).progress().removedTimestamp());
        deletions = loaded.deletions();
        return head.filter(_ -> loaded.isComplete())
                .map(found -> new Head(found.progress().with(deletions.horizon()), found.unlogged()));
    }

    private Optional<Head> readHead(Decoder summary) throws InvalidStateException {
        TreeMap<Origin, OriginProgress> origins = new TreeMap<>();
        rows.scan(Table.ORIGINS, FORGOTTEN + '\0', (key, row) -> {
            Decoder decoder = new Decoder(row);
            origins.put(decode(decoder::origin), decode(decoder::progress));
            return true;
        });
        byte[] filter = rows.get(Table.ORIGINS, FORGOTTEN);
        ForgottenOrigins forgotten =
                filter == null ? ForgottenOrigins.NONE : ForgottenOrigins.decode(new Decoder(filter));
        Head head =
                new Head(new MapProgress(origins, summary.timestamp(), forgotten, LostRecords.NONE), summary.bytes());
        boolean matches = summary.number() == count && summary.fixed() == hashWith(head.progress());
        return matches ? Optional.of(head) : Optional.empty();
    }
}
