package dev.rumor.storage.migration;

import static java.util.stream.Collectors.toMap;

import dev.rumor.client.text.Quantity;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.history.HistoryBatch;
import dev.rumor.state.history.HistoryState;
import dev.rumor.state.history.Purges;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Moves the keys from the files of releases 0.2 and 0.3 into the store. It leaves these files unchanged, so the next
/// start can repeat an interrupted migration.
///
/// The store can exist already. Releases 0.4 to 0.7 wrote the old files again at a clean stop, to allow a *downgrade*,
/// if their cluster version was below 0.4. This was usual for a lone node. Only the store then has the history, but an
/// older release can have changed the files since.
@NullMarked
final class KeyMigration {

    /// The row with the time of the last downgrade, and with the checkpoint and the fingerprint of its map.
    private static final String DOWNGRADE = "downgrade";

    private final Path path;
    private final Disk disk;
    private final NoteFiles notes;
    private final Logger log;

    KeyMigration(Path path, Disk disk, Logger log) {
        this.path = path;
        this.disk = disk;
        this.notes = new NoteFiles(disk);
        this.log = log;
    }

    static boolean isOldFile(String name) {
        return name.matches("(state|notes|history|rollouts|rollouts\\.complete)(\\.new)?") || HistoryFiles.isFile(name);
    }

    /// @param joins whether the cluster can be older than this node
    /// @throws IOException with a message for the user; a later call can succeed
    void run(StoredHistory.Options history, boolean joins) throws IOException {
        try (RowStore rows = new SqliteRowStore(path, disk)) {
            try {
                importAll(rows, history, joins);
            } catch (StoreException failed) {
                if (!failed.isDamage()) {
                    throw failed;
                }
                rows.salvage();
                importAll(rows, history, joins);
            }
        } catch (IOException | StoreException e) {
            String reason = e instanceof IOException error ? DataDirectory.reason(error) : e.getMessage();
            throw new IOException(
                    "cannot move the keys into their store, and the old files are unchanged: " + reason, e);
        }
    }

    void importAll(RowStore rows, StoredHistory.Options history, boolean joins) throws IOException {
        boolean isNew = disk.fileNames().stream().noneMatch(name -> name.endsWith(".seg"));
        if (rows.get(Table.NOTES, DOWNGRADE) == null) {
            Stream.of(Table.values()).forEach(rows::clear);
            StoredHistory.create(rows, 0);
        }
        ByteBuffer downgrade =
                ByteBuffer.wrap(Objects.requireNonNullElse(rows.get(Table.NOTES, DOWNGRADE), new byte[3 * Long.BYTES]));
        long downgradedMillis = downgrade.getLong();
        long checkpoint = downgrade.getLong();
        long fingerprint = downgrade.getLong();
        if (fingerprint == 0
                || fingerprint != fingerprint(rows)
                || new StoredMap(rows).read(any -> {}).isEmpty()) {
            checkpoint = importMap(rows, downgradedMillis > 0);
        }
        StoredKeys.write(rows, notes.readNotes(isNew));
        rows.commit();
        if (history.values() > 0) {
            importHistory(rows, history, checkpoint, joins, downgradedMillis);
        }
    }

    /// Differs if the file or the store has changed; 0 without a file.
    private long fingerprint(RowStore rows) throws IOException {
        if (!disk.fileNames().contains(StateFile.NAME)) {
            return 0;
        }
        try (Disk.File file = disk.open(StateFile.NAME)) {
            return new StateFile(file).fingerprint()
                    * (2L * Arrays.hashCode(rows.get(Table.ENTRIES, RowStore.SUMMARY)) + 1);
        }
    }

    /// Returns the checkpoint of the map. If keys are lost, the map gets no summary.
    private long importMap(RowStore rows, boolean hadFile) throws IOException {
        StoredMap map = new StoredMap(rows);
        map.clear();
        if (!disk.fileNames().contains(StateFile.NAME)) {
            if (hadFile) {
                return -1;
            }
            map.finish(StoredMap.Head.EMPTY);
            return 0;
        }
        try (Disk.File file = disk.open(StateFile.NAME)) {
            log.info("moving {} of keys into {}", Quantity.bytes(file.size()), SqliteRowStore.NAME);
            StoredMap.Head head = new StateFile(file).read(map::add);
            map.finish(head);
            if (map.read(any -> {}).isEmpty()) {
                throw new StoreException("the store returns other keys than it has received", true);
            }
            return HistoryFiles.checkpoint(head.progress());
        } catch (InvalidStateException e) {
            log.warn("the file '{}' is damaged: {}; keeping its intact keys", StateFile.NAME, e.getMessage());
            return -1;
        }
    }

    /// Revisions can be added more than once.
    private void importHistory(
            RowStore rows, StoredHistory.Options options, long checkpoint, boolean joins, long downgradedMillis)
            throws IOException {
        Optional<HistoryFiles.Manifest> manifest =
                notes.read(HistoryFiles.MANIFEST).map(HistoryFiles::decodeManifest);
        Map<String, Long> files = manifest.map(HistoryFiles.Manifest::files)
                .orElse(disk.fileNames().stream()
                        .filter(HistoryFiles::isFile)
                        .collect(toMap(name -> name, name -> 0L)));
        boolean isComplete = manifest.map(
                        each -> checkpoint == 0 || each.checkpoints().contains(checkpoint))
                .orElse(checkpoint == 0 && !joins && files.isEmpty());
        StoredKeys keys = new StoredKeys(rows, false, options, log::warn);
        HistoryBatch[] batch = {new HistoryBatch(options.values())};
        LongConsumer commit = horizon -> {
            HistoryState state = new HistoryState(
                    new StateMap().snapshot(), batch[0], Purges.NONE, horizon, System.currentTimeMillis());
            Commit.Result result = keys.commit(new Commit(state, new UnsavedKeys(), StoredKeys.notes(rows)));
            if (!result.isDurable()) {
                throw new StoreException(result.problem(), false);
            }
            batch[0] = new HistoryBatch(options.values());
        };
        for (String name : files.keySet()) {
            boolean isIntact = HistoryFiles.read(path.resolve(name), files.get(name), (key, revision) -> {
                batch[0].add(key, null, revision);
                if (batch[0].memory() > options.batchMemory()) {
                    commit.accept(0);
                }
            });
            if (!isIntact) {
                log.warn("the history of the keys has a gap: the file '{}' is damaged or missing", name);
                isComplete = false;
            }
        }
        // The store has the writes before a downgrade.
        long stated = manifest.map(HistoryFiles.Manifest::horizon)
                .filter(each -> each != downgradedMillis)
                .orElse(0L);
        if (!isComplete || stated > 0 || !files.isEmpty()) {
            commit.accept(isComplete ? stated : System.currentTimeMillis());
        }
    }
}
