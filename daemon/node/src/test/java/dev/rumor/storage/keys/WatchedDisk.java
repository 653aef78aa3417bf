package dev.rumor.storage.keys;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A real directory that calls a test before each change, and reports the free space that the test sets. SQLite
/// opens its files itself, so its own writes are not included.
public final class WatchedDisk implements Disk {

    public interface Watcher {
        void before(String operation) throws IOException;
    }

    private final Disk disk;
    private final Watcher watcher;
    private long freeBytes = Long.MAX_VALUE;

    public WatchedDisk(Path directory, Watcher watcher) {
        this.disk = Disk.of(directory);
        this.watcher = watcher;
    }

    /// The copy has the files that a killed process would leave.
    public static Path copy(Path directory, Path target) throws IOException {
        Files.createDirectories(target);
        for (String name : Disk.of(directory).fileNames()) {
            Files.copy(directory.resolve(name), target.resolve(name));
        }
        return target;
    }

    public void setFreeSpace(long bytes) {
        freeBytes = bytes;
    }

    @Override
    public boolean hasSpace(long bytes) {
        return bytes <= freeBytes;
    }

    @Override
    public List<String> fileNames() throws IOException {
        return disk.fileNames();
    }

    @Override
    public File create(String name) throws IOException {
        watcher.before("create " + name);
        return new WatchedFile(name, disk.create(name), this);
    }

    @Override
    public File open(String name) throws IOException {
        return new WatchedFile(name, disk.open(name), this);
    }

    @Override
    public File openDirect(String name) throws IOException {
        throw new IOException("direct I/O is not available");
    }

    @Override
    public void rename(String from, String to) throws IOException {
        watcher.before("rename " + from);
        disk.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        watcher.before("delete " + name);
        disk.delete(name);
    }

    @Override
    public void sync() throws SyncFailedException {
        beforeSync("the directory");
    }

    /// No test cuts the power, so a sync would only cost time.
    private void beforeSync(String name) throws SyncFailedException {
        try {
            watcher.before("sync " + name);
        } catch (IOException e) {
            throw new SyncFailedException(e);
        }
    }

    private record WatchedFile(String name, File file, WatchedDisk owner) implements File {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void read(ByteBuffer buffer, long position) throws IOException {
            file.read(buffer, position);
        }

        @Override
        public void write(ByteBuffer buffer, long position) throws IOException {
            owner.watcher.before("write " + name);
            file.write(buffer, position);
        }

        @Override
        public void truncate(long size) throws IOException {
            owner.watcher.before("truncate " + name);
            file.truncate(size);
        }

        @Override
        public void sync() throws SyncFailedException {
            owner.beforeSync(name);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
