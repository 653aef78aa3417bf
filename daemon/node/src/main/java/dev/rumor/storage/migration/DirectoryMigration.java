package dev.rumor.storage.migration;

import dev.rumor.state.history.StoredHistory;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.DirectoryFormat;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.Segment;
import dev.rumor.storage.log.StoreOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings a data directory to a format of this release. The process can crash at any point, and the next start
/// continues:
///
/// 1. [Format1Migration] converts the log.
/// 2. [KeyMigration] moves the keys into their store. For a new directory, it creates an empty store.
/// 3. The new format is saved. It must not be saved earlier, because it states that the store has the keys.
/// 4. The old files of the keys are deleted.
@NullMarked
public final class DirectoryMigration {

    /// The first format with the store of the keys.
    private static final int STORE_FORMAT = 4;

    private DirectoryMigration() {}

    /// Changes nothing in a directory that needs no migration.
    ///
    /// @param path the directory of the disk in `options`
    /// @param joins whether the cluster can be older than this node
    /// @throws IOException with a message for the user; a later call can succeed
    public static void run(Path path, StoreOptions options, StoredHistory.Options history, boolean joins)
            throws IOException {
        Disk disk = options.disk();
        Logger log = LoggerFactory.getLogger("rumor." + options.name() + ".migration");
        Format1Migration.runIfNeeded(options, Runtime.getRuntime().maxMemory());
        if (!hasStore(disk)) {
            new KeyMigration(path, disk, log).run(history, joins);
        }
        DirectoryFormat format = new DirectoryFormat(disk);
        boolean isOlder = format.number() < format.load().minor();
        List<String> oldFiles =
                disk.fileNames().stream().filter(KeyMigration::isOldFile).toList();
        // A killed process can have written the format without syncing it.
        if (isOlder || !oldFiles.isEmpty()) {
            saveFormat(format);
        }
        for (String name : oldFiles) {
            disk.delete(name);
        }
        if (isOlder && disk.fileNames().stream().anyMatch(name -> Segment.number(name) > 0)) {
            log.info("migrated the data directory; releases before {} cannot open it any more", format.load());
        }
    }

    private static void saveFormat(DirectoryFormat format) throws IOException {
        try {
            format.complete();
        } catch (IOException e) {
            throw new IOException(
                    "cannot save the new format of the data directory, and the old files are unchanged: "
                            + DataDirectory.reason(e),
                    e);
        }
    }

    /// Whether the store has the keys, and not the files of an earlier release.
    public static boolean hasStore(Disk disk) throws IOException {
        DirectoryFormat format = new DirectoryFormat(disk);
        List<String> names = disk.fileNames();
        boolean hasOldFiles = names.contains(StateFile.NAME) || names.contains(NoteFiles.NOTES);
        return format.number() >= STORE_FORMAT && (format.hasVersionLine() || !hasOldFiles);
    }
}
