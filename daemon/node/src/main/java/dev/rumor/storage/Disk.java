package dev.rumor.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The file operations that the log needs, in one directory. Tests replace them to simulate power failures, full
/// disks and damaged files.
public interface Disk {

    /// The unit in which the operating system reads, writes and allocates files.
    int PAGE_BYTES = 4 << 10;

    /// The space that the log keeps in reserve for a full disk.
    int RESERVED_BYTES = 64 << 10;

    /// Uses a directory of the file system.
    static Disk of(Path directory) {
        return new SystemDisk(directory);
    }

    List<String> fileNames() throws IOException;

    /// Creates a file for reading and writing. The file can disappear in a crash until [#sync] returns.
    ///
    /// @throws IOException also if the file exists
    File create(String name) throws IOException;

    /// Opens an existing file for reading and writing.
    File open(String name) throws IOException;

    /// Opens an existing file for writes that bypass the page cache. Their positions, lengths and memory addresses
    /// must be multiples of [#PAGE_BYTES]. If the file system has no direct I/O, this method or a write fails.
    File openDirect(String name) throws IOException;

    /// Renames a file. An existing file with the new name is replaced.
    void rename(String from, String to) throws IOException;

    /// Does nothing if the file does not exist.
    void delete(String name) throws IOException;

    /// Makes the creation, renaming and deletion of files durable.
    void sync() throws SyncFailedException;

    boolean hasSpace(long bytes);

    /// Reads a small file.
    default byte[] read(String name) throws IOException {
        try (File file = open(name)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(content, 0);
            return content.array();
        }
    }

    /// Renames a complete temporary file, so that a crash leaves no partial file behind.
    default void replace(String name, byte[] content) throws IOException {
        delete(name + ".new");
        try (File file = create(name + ".new")) {
            file.write(ByteBuffer.wrap(content), 0);
            file.sync();
        }
        rename(name + ".new", name);
        sync();
    }

    /// Whether a write of `bytes` failed because the disk is full. Earlier writes are intact in this case. Another
    /// writer can have freed space since the failure, so the text of the error counts too.
    default boolean isFullDiskError(IOException error, long bytes) {
        return !(error instanceof SyncFailedException)
                && (String.valueOf(error.getMessage()).contains("No space left on device")
                        || !hasSpace(bytes + RESERVED_BYTES));
    }

    interface File extends Closeable {

        long size() throws IOException;

        /// Reads until the buffer is full or the file ends.
        void read(ByteBuffer buffer, long position) throws IOException;

        /// Writes all remaining bytes of the buffer.
        void write(ByteBuffer buffer, long position) throws IOException;

        void truncate(long size) throws IOException;

        /// Makes the content and the length of the file durable.
        void sync() throws SyncFailedException;
    }

    /// Earlier writes may be lost. A second attempt to sync them would succeed without writing them, because the
    /// operating system discards data that it could not write.
    final class SyncFailedException extends IOException {
        private static final long serialVersionUID = 1;

        public SyncFailedException(IOException cause) {
            super(DataDirectory.reason(cause), cause);
        }
    }

    /// Only the owner can read the files that this class creates.
    record SystemDisk(Path directory) implements Disk {

        @Override
        public List<String> fileNames() throws IOException {
            List<String> names = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
                entries.forEach(entry -> names.add(entry.getFileName().toString()));
            }
            return names;
        }

        @Override
        public File create(String name) throws IOException {
            return new OpenFile(FileChannel.open(
                    directory.resolve(name),
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
                    DataDirectory.OWNER_ONLY_FILE));
        }

        /// Does not follow symbolic links, because they can point outside the directory.
        @Override
        public File open(String name) throws IOException {
            return new OpenFile(FileChannel.open(
                    directory.resolve(name),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    LinkOption.NOFOLLOW_LINKS));
        }

        @Override
        public File openDirect(String name) throws IOException {
            try {
                // Not every Java runtime contains this class.
                OpenOption direct = (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                        .getField("DIRECT")
                        .get(null);
                return new OpenFile(FileChannel.open(
                        directory.resolve(name), StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS, direct));
            } catch (ReflectiveOperationException | UnsupportedOperationException e) {
                throw new IOException("direct I/O is not available", e);
            }
        }

        @Override
        public void rename(String from, String to) throws IOException {
            Files.move(directory.resolve(from), directory.resolve(to), StandardCopyOption.ATOMIC_MOVE);
        }

        @Override
        public void delete(String name) throws IOException {
            Files.deleteIfExists(directory.resolve(name));
        }

        @Override
        public void sync() throws SyncFailedException {
            try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            } catch (IOException e) {
                throw new SyncFailedException(e);
            }
        }

        /// Some network file systems always report a total size of 0. The free space is unknown in this case.
        @Override
        public boolean hasSpace(long bytes) {
            java.io.File file = directory.toFile();
            return file.getTotalSpace() == 0 || file.getUsableSpace() >= bytes;
        }

        @Override
        public String toString() {
            return directory.toString();
        }

        private record OpenFile(FileChannel channel) implements File {

            @Override
            public long size() throws IOException {
                return channel.size();
            }

            @Override
            public void read(ByteBuffer buffer, long position) throws IOException {
                long next = position;
                int count = 0;
                while (buffer.hasRemaining() && count >= 0) {
                    count = channel.read(buffer, next);
                    next += count;
                }
            }

            @Override
            public void write(ByteBuffer buffer, long position) throws IOException {
                long next = position;
                while (buffer.hasRemaining()) {
                    next += channel.write(buffer, next);
                }
            }

            @Override
            public void truncate(long size) throws IOException {
                channel.truncate(size);
            }

            @Override
            public void sync() throws SyncFailedException {
                try {
                    channel.force(false);
                } catch (IOException e) {
                    throw new SyncFailedException(e);
                }
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        }
    }
}
