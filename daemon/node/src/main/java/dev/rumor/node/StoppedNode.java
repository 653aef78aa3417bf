package dev.rumor.node;

import dev.rumor.settings.ConfigSources;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.IdentityFile;
import dev.rumor.storage.NewIdentity;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.migration.DirectoryMigration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// The locked data directory of a node that does not run. Each [IOException] has a message for the user.
@NullMarked
public final class StoppedNode implements AutoCloseable {

    private final DataDirectory directory;

    private StoppedNode(DataDirectory directory) {
        this.directory = directory;
    }

    /// The directory of a daemon with these settings and without `data-dir`.
    public static Path defaultPath(ConfigSources sources) {
        return DefaultDirectory.of(sources).path();
    }

    /// Never creates a directory.
    public static StoppedNode open(Path path) throws IOException {
        if (!DataDirectory.exists(path)) {
            throw new IOException(
                    Files.notExists(path)
                            ? "the data directory " + path + " does not exist; check --data-dir"
                            : Files.isReadable(path)
                                    ? path + " is not a data directory: it has no file 'node'; check --data-dir"
                                    : "the data directory " + path + " cannot be used: permission denied");
        }
        requireOwner(path);
        DataDirectory directory = DataDirectory.open(path, "");
        SqliteLibrary.load(directory.path());
        return new StoppedNode(directory);
    }

    /// Only the owner can read a new file, so the daemon could not read one that root has written.
    private static void requireOwner(Path path) throws IOException {
        Path file = path.resolve("node");
        if ("root".equals(System.getProperty("user.name"))
                && !Files.getAttribute(file, "unix:uid").equals(0)) {
            throw new IOException("the data directory " + path + " belongs to the user "
                    + Files.getOwner(file).getName() + "; run this command as that user, not as root");
        }
    }

    public String name() {
        return directory.name();
    }

    public Path path() {
        return directory.path();
    }

    /// Whether the keys are in the store, and not in the files of an earlier release.
    public boolean hasStore() throws IOException {
        return DirectoryMigration.hasStore(directory.disk());
    }

    /// False only if the store is intact, and has no key that clients see.
    boolean mayHaveKeys() throws IOException {
        if (!hasStore() || Files.notExists(path().resolve(SqliteRowStore.NAME))) {
            return true;
        }
        try (RowStore rows = new SqliteRowStore(path())) {
            boolean[] isFound = {false};
            return new StoredMap(rows)
                            .read(entry -> isFound[0] |= entry.isForClients())
                            .isEmpty()
                    || isFound[0];
        } catch (StoreException damaged) {
            return true;
        }
    }

    /// Makes this the empty directory of a node with another name, and returns the place of its former files.
    public Path createIdentity(String newName) throws IOException {
        try {
            return NewIdentity.create(directory, newName);
        } catch (IOException failed) {
            throw cannotChange(failed);
        }
    }

    /// Ends a refusal as a duplicate. The next process also wins against a copy that runs.
    public void allowTakeover() throws IOException {
        try {
            new IdentityFile(path()).allowTakeover(System.currentTimeMillis());
        } catch (IOException failed) {
            throw cannotChange(failed);
        }
    }

    private IOException cannotChange(IOException cause) {
        return new IOException(
                "cannot change the data directory " + path() + ": " + DataDirectory.reason(cause), cause);
    }

    /// Whether the node has noted a loss, or would find damage at its next start. Changes no row.
    public boolean hasLostKeys() throws IOException {
        if (!hasStore()) {
            return false;
        } else if (Files.notExists(path().resolve(SqliteRowStore.NAME))) {
            return true;
        }
        try (RowStore rows = new SqliteRowStore(path())) {
            return !matchesSummary(rows) || isLossNoted(rows);
        } catch (StoreException failed) {
            throw new IOException("cannot read the keys: " + failed.getMessage(), failed);
        }
    }

    /// Also false if the rows or the notes cannot be read because of a damage.
    private static boolean matchesSummary(RowStore rows) {
        try {
            StoredKeys.notes(rows);
            return new StoredMap(rows).read(any -> {}).isPresent();
        } catch (StoreException failed) {
            if (failed.isDamage()) {
                return false;
            }
            throw failed;
        }
    }

    private static boolean isLossNoted(RowStore rows) {
        return ClusterNotes.decodeOrNew(StoredKeys.notes(rows).cluster()).synchronised() == Synchronised.LOST;
    }

    /// Declares the intact rows complete, in one commit. Call it only if the node [has lost keys][#hasLostKeys].
    ///
    /// @return the number of keys that clients see in these rows
    public long acceptLoss() throws IOException {
        try (RowStore rows = new SqliteRowStore(path())) {
            // A damaged index can hide intact rows, which only a salvage finds.
            if (!matchesSummary(rows)) {
                rows.rollback();
                rows.salvage();
            }
            return acceptLoss(rows);
        } catch (StoreException failed) {
            throw new IOException("cannot keep the intact keys: " + failed.getMessage(), failed);
        }
    }

    private static long acceptLoss(RowStore rows) {
        long[] keys = {0};
        StoredMap map = new StoredMap(rows);
        if (map.read(entry -> keys[0] += entry.isForClients() ? 1 : 0).isEmpty()) {
            // As after a start with these rows, the map has applied no record. The log restores the keys that it still
            // has, and a member that returns does not conclude that the missing keys were deleted.
            rows.clear(Table.ORIGINS);
            map.finish(StoredMap.Head.EMPTY);
        }
        Commit.Notes notes = StoredKeys.notes(rows);
        ClusterNotes accepted = ClusterNotes.decodeOrNew(notes.cluster()).with(Synchronised.YES);
        StoredKeys.write(rows, new Commit.Notes(accepted.encode(), notes.rollouts(), notes.areFinal()));
        rows.commit();
        return keys[0];
    }

    @Override
    public void close() throws IOException {
        directory.close();
    }
}
