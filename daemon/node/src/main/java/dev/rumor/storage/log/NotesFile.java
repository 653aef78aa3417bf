package dev.rumor.storage.log;

import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// The saved [ClusterNotes], followed by a checksum. Release 0.2 ignores the file.
@NullMarked
final class NotesFile {

    private static final String NAME = "notes";
    private static final String TEMPORARY_NAME = "notes.new";
    private static final int MAX_BYTES = 16 << 20;

    private final Disk disk;
    private final Logger log;
    private final ExecutorService writer = Executors.newSingleThreadExecutor(
            Thread.ofVirtual().name("rumor-notes").factory());

    NotesFile(Disk disk, Logger log) {
        this.disk = disk;
        this.log = log;
    }

    /// A node with a damaged file does not know whether it has the keys of its cluster.
    ClusterNotes load() {
        try {
            return disk.fileNames().contains(NAME) ? read() : ClusterNotes.NONE;
        } catch (IOException | InvalidStateException e) {
            log.warn("the file '{}' is damaged ({}); this node synchronises again", NAME, e.getMessage());
            return new ClusterNotes(ClusterNotes.Synchronised.NO, 0, 0, 0, new TreeMap<>(), new TreeSet<>());
        }
    }

    private ClusterNotes read() throws IOException, InvalidStateException {
        try (Disk.File file = disk.open(NAME)) {
            if (file.size() <= Integer.BYTES || file.size() > MAX_BYTES) {
                throw new IOException("it has " + file.size() + " bytes");
            }
            ByteBuffer content = ByteBuffer.allocate((int) file.size());
            file.read(content, 0);
            byte[] bytes = new byte[content.capacity() - Integer.BYTES];
            if (content.flip().get(bytes).getInt() != Block.checksum(ByteBuffer.wrap(bytes))) {
                throw new IOException("checksum mismatch");
            }
            return ClusterNotes.decode(bytes);
        }
    }

    /// Saves in the order of the calls, on another thread.
    ///
    /// @param done runs on that thread, also after a failure
    void save(ClusterNotes notes, Runnable done) {
        byte[] bytes = notes.encode();
        writer.execute(() -> {
            try {
                write(bytes);
            } catch (IOException e) {
                log.warn("the file '{}' could not be saved: {}", NAME, DataDirectory.reason(e));
            }
            done.run();
        });
    }

    private void write(byte[] bytes) throws IOException {
        disk.delete(TEMPORARY_NAME);
        try (Disk.File file = disk.create(TEMPORARY_NAME)) {
            file.write(
                    ByteBuffer.allocate(bytes.length + Integer.BYTES)
                            .put(bytes)
                            .putInt(Block.checksum(ByteBuffer.wrap(bytes)))
                            .flip(),
                    0);
            file.sync();
        }
        disk.rename(TEMPORARY_NAME, NAME);
        disk.sync();
    }

    void close(Duration timeout) {
        writer.shutdown();
        try {
            if (!writer.awaitTermination(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("the file '{}' was not saved in time", NAME);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
