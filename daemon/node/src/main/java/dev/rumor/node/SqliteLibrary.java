package dev.rumor.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Loads the native library of SQLite.
///
/// The driver can do this itself, but it starts the program `uname`, logs errors if the temporary directory does not
/// allow programs, and leaves a copy of the library there after each crash.
@NullMarked
final class SqliteLibrary {

    private static final String PATH = "org.sqlite.lib.path";
    private static final String TEMPORARY = "org.sqlite.tmpdir";
    private static final String FILE = System.mapLibraryName("sqlitejdbc");

    /// A fixed name in the data directory, so that the next start removes what a crash has left.
    private static final String IN_DATA_DIRECTORY = "native";

    private static boolean isLoaded;

    private SqliteLibrary() {}

    /// Uses the library that the launcher names. Otherwise, unpacks the one in the jar of the driver for a moment.
    /// If this fails, the driver searches at the first use of the store, which then reports the error.
    ///
    /// @param data a locked data directory
    static synchronized void load(Path data) {
        String named = System.getProperty(PATH);
        if (!isLoaded && named != null) {
            isLoaded = loadFrom(Path.of(named)) || loadFrom(Path.of(named, platform()));
        }
        if (!isLoaded) {
            Path temporary = Path.of(System.getProperty(TEMPORARY, System.getProperty("java.io.tmpdir")));
            try {
                isLoaded = unpackAndLoad(Files.createTempDirectory(temporary, "rumor-sqlite-"));
            } catch (IOException unusable) {
                // The directory is missing, full or read-only.
            }
        }
        if (!isLoaded) {
            try {
                isLoaded = unpackAndLoad(Files.createDirectories(data.resolve(IN_DATA_DIRECTORY)));
            } catch (IOException unusable) {
                // The driver also searches java.library.path.
            }
        }
    }

    /// Removes the directory afterwards. A loaded library needs no file.
    private static boolean unpackAndLoad(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try (InputStream library = SqliteRowStore.class
                .getClassLoader()
                .getResourceAsStream("org/sqlite/native/" + platform() + "/" + FILE)) {
            if (library == null) {
                return false;
            }
            Files.deleteIfExists(file);
            Files.copy(library, file);
            // No file is executable on a file system with the option noexec.
            return file.toFile().setExecutable(true) && Files.isExecutable(file) && loadFrom(directory);
        } finally {
            // A network file system can keep the open file under another name.
            boolean _ = file.toFile().delete() & directory.toFile().delete();
        }
    }

    /// The driver has only system properties for this. They belong to the application, so they get their values back.
    private static boolean loadFrom(Path directory) {
        if (!Files.isRegularFile(directory.resolve(FILE))) {
            return false;
        }
        Map<String, @Nullable String> before = new HashMap<>();
        before.put(PATH, System.setProperty(PATH, directory.toAbsolutePath().toString()));
        // The driver lists its temporary directory in any case, and logs an error if it is missing.
        before.put(TEMPORARY, System.setProperty(TEMPORARY, directory.toString()));
        try {
            SqliteRowStore.loadLibrary();
            return true;
        } catch (IOException loggedByDriver) {
            return false;
        } finally {
            before.forEach((name, value) -> System.getProperties().compute(name, (same, own) -> value));
        }
    }

    /// The directory of this platform among the libraries of the driver, such as `Linux/x86_64`.
    private static String platform() {
        String system = System.getProperty("os.name");
        String processor = System.getProperty("os.arch");
        return (system.startsWith("Mac") ? "Mac" : system.equals("Linux") && usesMusl() ? "Linux-Musl" : system)
                + "/"
                + switch (processor) {
                    case "amd64" -> "x86_64";
                    case "ppc64le" -> "ppc64";
                    case "arm" -> "armv7";
                    default -> processor;
                };
    }

    private static boolean usesMusl() {
        try {
            return Files.readString(Path.of("/proc/self/maps"), ISO_8859_1).contains("/ld-musl-");
        } catch (IOException noProc) {
            return Files.exists(Path.of("/etc/alpine-release"));
        }
    }
}
