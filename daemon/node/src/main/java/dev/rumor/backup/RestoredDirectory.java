package dev.rumor.backup;

import dev.rumor.access.StatementFile;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.RumorException;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.DirectoryFormat;
import dev.rumor.storage.Disk;
import dev.rumor.storage.RestoreMark;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Creates a data directory from a backup.
///
/// It can be a mount point, so the files are completed in a subdirectory and then moved. The file `node` comes last.
/// After a crash, a daemon therefore refuses the directory, because it has content but no such file.
final class RestoredDirectory {

    static final String UNFINISHED = "unfinished-restore";

    private static final String NODE_FILE = "node";

    /// A new file system has the first one, and a start that has failed leaves the second one.
    private static final Set<String> IGNORED_FILES = Set.of("lost+found", "lock");

    private final Path path;
    private final Path unfinished;

    RestoredDirectory(Path path) {
        this.path = path;
        this.unfinished = path.resolve(UNFINISHED);
    }

    BackupContent.Restored restore(BackupFile file, String name, boolean isDryRun) {
        try {
            requireEmpty();
            if (file.isStream() && !isDryRun) {
                return create(file, name);
            }
            EndedEntries checked = new EndedEntries();
            BackupSummary summary = file.read(checked);
            return isDryRun ? checked.result(summary, "") : create(file, name);
        } catch (IOException | StoreException e) {
            String reason = e instanceof IOException error ? DataDirectory.reason(error) : e.getMessage();
            throw RumorException.failed("cannot restore into " + path + ": " + reason);
        }
    }

    private void requireEmpty() throws IOException {
        if (Files.notExists(path)) {
            return;
        } else if (!Files.isDirectory(path)) {
            throw new IOException("it is not a directory, or you have no access to it");
        }
        List<String> names = Disk.of(path).fileNames();
        Optional<String> other = names.stream()
                .filter(name -> !IGNORED_FILES.contains(name))
                .sorted()
                .findFirst();
        if (names.contains(NODE_FILE)) {
            throw new IOException("it has the data of a node; use a new or empty directory");
        } else if (names.contains(UNFINISHED)) {
            throw new IOException("another restore is running there, or was interrupted; in that case, empty it");
        } else if (other.isPresent()) {
            throw new IOException("it contains '" + other.get() + "'; use a new or empty directory");
        }
    }

    private BackupContent.Restored create(BackupFile file, String name) throws IOException {
        requireEmpty(); // the check of a large file takes some time
        BackupContent.Restored result;
        try (DataDirectory directory = DataDirectory.open(unfinished, name)) {
            try {
                result = fill(directory, file);
                for (String each : List.of(SqliteRowStore.NAME, RestoreMark.FILE, StatementFile.NAME, NODE_FILE)) {
                    Files.move(unfinished.resolve(each), path.resolve(each));
                    Disk.of(path).sync();
                }
            } finally {
                for (String each : directory.disk().fileNames()) {
                    directory.disk().delete(each);
                }
                Files.delete(unfinished);
            }
        }
        return result;
    }

    private static BackupContent.Restored fill(DataDirectory directory, BackupFile file) throws IOException {
        try (RowStore rows = new SqliteRowStore(directory.path())) {
            RestoredStore store = new RestoredStore(rows, System.currentTimeMillis());
            BackupSummary summary = file.read(store);
            new DirectoryFormat(directory.disk()).complete();
            // The clock of a spare host can be behind, and two restores of one backup must still differ.
            long now = System.currentTimeMillis();
            long taken = summary.time().toEpochMilli();
            long millis = now > taken ? now : taken + new SecureRandom().nextLong(1, 1_000_000);
            new RestoreMark(millis, null).write(directory.path());
            // Without the ids of the original, its later statements do not hold in a drill.
            new StatementFile(true, List.of(), store.ended().statements()).write(directory.path());
            return store.ended().result(summary, RestoreMark.name(millis));
        }
    }
}
