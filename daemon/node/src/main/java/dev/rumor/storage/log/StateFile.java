package dev.rumor.storage.log;

import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.map.Snapshot;
import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.function.BooleanSupplier;

/// The saved map of keys and values. It consists of the chunks of a [Snapshot], each with its length and checksum.
///
/// A new file replaces the old one only when it is complete and durable.
public final class StateFile {

    private static final String NAME = "state";
    private static final String TEMPORARY_NAME = "state.new";
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int HEADER_BYTES = 8;

    /// A save leaves as much free space for the log as it has written, up to this size.
    private static final long MAX_SPARE_BYTES = 32 << 20;

    private final Disk disk;

    /// Whether the last save has found too little space.
    private volatile boolean lackedSpace;

    private long unloadedMemory;

    public StateFile(Disk disk) {
        this.disk = disk;
    }

    /// @param isCancelled whether to stop before the file is complete
    /// @return whether the file was saved
    public boolean save(Snapshot snapshot, BooleanSupplier isCancelled) throws IOException {
        disk.delete(TEMPORARY_NAME);
        if (lackedSpace) { // the node tries again often, and must not fill the disk each time
            long bytes = snapshot.stream("")
                    .mapToLong(entry -> entry.key().length() + entry.value().length)
                    .sum();
            requireSpace(bytes, bytes);
        }
        try (Disk.File file = disk.create(TEMPORARY_NAME)) {
            long position = 0;
            for (Iterator<byte[]> chunks = snapshot.encode(CHUNK_BYTES); chunks.hasNext(); ) {
                if (isCancelled.getAsBoolean()) {
                    return false;
                }
                byte[] chunk = chunks.next();
                requireSpace(HEADER_BYTES + chunk.length, position);
                ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES)
                        .putInt(chunk.length)
                        .putInt(Block.checksum(ByteBuffer.wrap(chunk)));
                file.write(header.flip(), position);
                file.write(ByteBuffer.wrap(chunk), position + HEADER_BYTES);
                position += HEADER_BYTES + chunk.length;
            }
            file.sync();
        } catch (IOException e) {
            disk.delete(TEMPORARY_NAME); // the disk may be full
            throw e;
        }
        disk.rename(TEMPORARY_NAME, NAME);
        disk.sync();
        lackedSpace = false;
        return true;
    }

    private void requireSpace(long bytes, long fileBytes) throws IOException {
        if (!disk.hasSpace(bytes + Math.min(MAX_SPARE_BYTES, fileBytes))) {
            lackedSpace = true;
            throw new IOException("the disk has too little space for a second copy of them; free some space in " + disk
                    + ", or delete keys");
        }
    }

    /// The memory that the map needs if [#load] has found it too large, or 0.
    long unloadedMemory() {
        return unloadedMemory;
    }

    /// Returns null if there is no file, or if the map needs more than this memory.
    ///
    /// @throws IOException with a sentence for the log if the file is damaged
    Snapshot load(long maxMemory) throws IOException {
        if (!disk.fileNames().contains(NAME)) {
            return null;
        }
        try (Disk.File file = disk.open(NAME)) {
            Snapshot.Reader reader = new Snapshot.Reader(maxMemory);
            Snapshot snapshot = null;
            long position = 0;
            while (!reader.isComplete()) {
                ByteBuffer header = read(file, position, HEADER_BYTES);
                byte[] chunk =
                        read(file, position + HEADER_BYTES, header.getInt()).array();
                if (Block.checksum(ByteBuffer.wrap(chunk)) != header.getInt()) {
                    throw new IOException("checksum mismatch at byte " + position);
                }
                snapshot = reader.read(chunk);
                position += HEADER_BYTES + chunk.length;
            }
            unloadedMemory = snapshot == null ? reader.memory() : 0;
            return snapshot;
        } catch (InvalidStateException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static ByteBuffer read(Disk.File file, long position, int length) throws IOException {
        if (length < 0 || length > file.size() - position) {
            throw new IOException("the file ends at byte " + file.size());
        }
        ByteBuffer buffer = ByteBuffer.allocate(length);
        file.read(buffer, position);
        return buffer.flip();
    }
}
