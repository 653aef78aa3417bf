package dev.rumor.storage;

import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The data directory of a node. It is locked, so that only one process uses it.
///
/// The text file `node` contains the version of the format and the name of the node. The node therefore keeps
/// its name when its disk is moved to another host. Only the owner can read the files.
public final class DataDirectory implements AutoCloseable {

    static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY_FILE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY_DIRECTORY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    static final String NODE_FILE = "node";
    private static final String TEMPORARY_NODE_FILE = "node.new";
    private static final String LOCK_FILE = "lock";
    private static final String LINKED_LOCK = "has a '" + LOCK_FILE + "' that is a symbolic link: remove it";

    /// A directory that contains only these files counts as empty. A new file system contains `lost+found`.
    private static final Set<String> IGNORED_FILES = Set.of(LOCK_FILE, TEMPORARY_NODE_FILE, "lost+found");

    /// The open directories of this process. The lock file protects only against other processes: if this
    /// process opened and closed the lock file again, some systems would release the lock.
    private static final Set<Path> OPEN_DIRECTORIES = ConcurrentHashMap.newKeySet();

    private final Path path;
    private final FileChannel lock;
    private final String name;

    private DataDirectory(Path path, FileChannel lock, String name) {
        this.path = path;
        this.lock = lock;
        this.name = name;
    }

    /// Whether a node has used this directory.
    public static boolean exists(Path path) {
        return Files.isRegularFile(path.resolve(NODE_FILE));
    }

    /// Whether another process has opened the directory.
    public static boolean isInUse(Path path) {
        try {
            if (OPEN_DIRECTORIES.contains(path.toRealPath())) {
                return false;
            }
            try (FileChannel file = FileChannel.open(path.resolve(LOCK_FILE), LinkOption.NOFOLLOW_LINKS)) {
                return file.tryLock(0, Long.MAX_VALUE, true) == null;
            }
        } catch (IOException noLock) {
            return false;
        }
    }

    /// Opens and locks the directory, and creates it if it does not exist.
    ///
    /// @param name name of the node if the directory is new
    /// @throws IOException with a message for the user if the directory is in use, cannot be written, or was
    ///     written by a newer version or another program
    public static DataDirectory open(Path path, String name) throws IOException {
        try {
            create(path.toAbsolutePath());
            Path realPath = path.toRealPath();
            if (!OPEN_DIRECTORIES.add(realPath)) {
                throw new UnusableDirectoryException("is already open in this process");
            }
            try {
                return openLocked(realPath, name);
            } catch (IOException | RuntimeException e) {
                OPEN_DIRECTORIES.remove(realPath);
                throw e;
            }
        } catch (IOException e) {
            throw new IOException("the data directory " + path + " " + problem(e), e);
        }
    }

    /// Finds the errors of [#open], but neither locks nor changes the directory.
    ///
    /// @return the name of its node; empty for a new directory
    public static Optional<String> check(Path path) throws IOException {
        try {
            Path existing = path.toAbsolutePath().resolve(LOCK_FILE);
            if (Files.isSymbolicLink(existing)) {
                throw new UnusableDirectoryException(LINKED_LOCK);
            }
            while (Files.notExists(existing)) {
                existing = existing.getParent();
            }
            existing.getFileSystem().provider().checkAccess(existing, AccessMode.WRITE);
            if (exists(path)) {
                return Optional.of(readNodeFile(path.resolve(NODE_FILE)));
            } else if (Files.exists(path)) {
                requireEmpty(path);
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException("the data directory " + path + " " + problem(e), e);
        }
    }

    /// Syncs each parent, so that the directory still exists after a crash.
    private static void create(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            if (Files.notExists(path.getParent())) {
                create(path.getParent());
            }
            try {
                Files.createDirectory(path, OWNER_ONLY_DIRECTORY);
            } catch (FileAlreadyExistsException e) {
                // Another process may have created the directory in the meantime.
                if (!Files.isDirectory(path)) {
                    throw e;
                }
            }
            Disk.of(path.getParent()).sync();
        }
    }

    private static final class UnusableDirectoryException extends IOException {
        private static final long serialVersionUID = 1;

        UnusableDirectoryException(String problem) {
            super(problem);
        }
    }

    private static String problem(IOException error) {
        return error instanceof UnusableDirectoryException ? error.getMessage() : "cannot be used: " + reason(error);
    }

    /// The reason for an error as a short text, without the path with which most file exceptions begin.
    public static String reason(IOException error) {
        if (error instanceof AccessDeniedException) {
            return "permission denied";
        }
        if (error instanceof FileAlreadyExistsException) {
            return "it is a file";
        }
        if (error instanceof NoSuchFileException) {
            return "there is no " + error.getMessage();
        }
        if (error instanceof FileSystemException e && e.getReason() != null) {
            return e.getReason();
        }
        String message = error.getMessage();
        return message == null || error instanceof FileSystemException
                ? error.getClass().getSimpleName() + (message == null ? "" : " at " + message)
                : message;
    }

    private static DataDirectory openLocked(Path path, String name) throws IOException {
        Path file = path.resolve(LOCK_FILE);
        if (Files.isSymbolicLink(file)) {
            throw new UnusableDirectoryException(LINKED_LOCK);
        }
        FileChannel lock = FileChannel.open(
                file,
                Set.of(
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS),
                OWNER_ONLY_FILE);
        try {
            if (lock.tryLock() == null) {
                String owner = Files.readString(file).strip();
                throw new UnusableDirectoryException(
                        "is in use by another process" + (owner.isEmpty() ? "" : ", " + owner));
            }
            // Truncate after the write: on a full disk, only existing bytes can be overwritten.
            ByteBuffer owner = text("pid " + ProcessHandle.current().pid() + "\n");
            lock.write(owner, 0);
            lock.truncate(owner.limit());
            return new DataDirectory(path, lock, readOrCreateNodeFile(path, name));
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private static String readOrCreateNodeFile(Path path, String name) throws IOException {
        Path file = path.resolve(NODE_FILE);
        if (!Files.exists(file)) {
            requireEmpty(path);
            writeNodeFile(path, name);
        }
        return readNodeFile(file);
    }

    private static String readNodeFile(Path file) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(Files.readString(file)));
            int format = Integer.parseInt(properties.getProperty("format", "").strip());
            if (format > DirectoryFormat.NEWEST) {
                throw new UnusableDirectoryException("was written by a newer version of Rumor: it has format " + format
                        + ", and this version supports up to " + DirectoryFormat.NEWEST);
            }
        } catch (IllegalArgumentException e) {
            throw new UnusableDirectoryException("has an invalid file '" + NODE_FILE + "': the format is missing");
        }
        String nodeName = properties.getProperty("name", "").strip();
        if (!Origin.isName(nodeName)) {
            throw new UnusableDirectoryException(
                    "has an invalid file '" + NODE_FILE + "': the name of the node is missing");
        }
        return nodeName;
    }

    private static void requireEmpty(Path path) throws IOException {
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
            for (Path entry : entries) {
                String fileName = entry.getFileName().toString();
                if (!IGNORED_FILES.contains(fileName)) {
                    throw new UnusableDirectoryException("was not created by Rumor: it contains '" + fileName
                            + "', but no file '" + NODE_FILE + "'; use an empty directory");
                }
            }
        }
    }

    static void writeNodeFile(Path path, String name) throws IOException {
        Disk.of(path)
                .replace(
                        NODE_FILE,
                        text("# A data directory of rumor.\nformat=" + DirectoryFormat.WITHOUT_STORE + "\nname=" + name
                                        + "\n")
                                .array());
    }

    private static ByteBuffer text(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /// The name of the node that created the directory.
    public String name() {
        return name;
    }

    public Path path() {
        return path;
    }

    public Disk disk() {
        return Disk.of(path);
    }

    public boolean isOpen() {
        return lock.isOpen();
    }

    @Override
    public void close() throws IOException {
        if (lock.isOpen()) {
            lock.close();
            OPEN_DIRECTORIES.remove(path);
        }
    }
}
