package dev.rumor.storage;

import dev.rumor.state.InvalidStateException;
import dev.rumor.state.Snapshot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;

/// The saved map of keys and values. It consists of the chunks of a [Snapshot], each with its length and checksum.
///
/// A new file replaces the old one only when it is complete and durable.
final class StateFile {

    private static final String NAME = "state";
    private static final String TEMPORARY_NAME = "state.new";
    private static final int CHUNK_BYTES = 256 << 10;
    private static final int HEADER_BYTES = 8;

    private final Disk disk;

    StateFile(Disk disk) {
        this.disk = disk;
    }

    /// @param isCancelled whether to stop before the file is complete
    /// @return whether the file was saved
    boolean save(Snapshot snapshot, BooleanSupplier isCancelled) throws IOException {
        disk.delete(TEMPORARY_NAME);
        try (Disk.File file = disk.create(TEMPORARY_NAME)) {
            long position = 0;
            for (Iterator<byte[]> chunks = snapshot.encode(CHUNK_BYTES); chunks.hasNext(); ) {
                if (isCancelled.getAsBoolean()) {
                    return false;
                }
                byte[] chunk = chunks.next();
                ByteBuffer header =
                        ByteBuffer.allocate(HEADER_BYTES).putInt(chunk.length).putInt(checksum(chunk));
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
        return true;
    }

    private static int checksum(byte[] chunk) {
        CRC32C sum = new CRC32C();
        sum.update(chunk);
        return (int) sum.getValue();
    }

    /// Returns null if there is no file.
    ///
    /// @throws IOException with a sentence for the log if the file is damaged
    Snapshot load() throws IOException {
        if (!disk.fileNames().contains(NAME)) {
            return null;
        }
        try (Disk.File file = disk.open(NAME)) {
            Snapshot.Reader reader = new Snapshot.Reader();
            Snapshot snapshot = null;
            long position = 0;
            while (snapshot == null) {
                ByteBuffer header = read(file, position, HEADER_BYTES);
                byte[] chunk =
                        read(file, position + HEADER_BYTES, header.getInt()).array();
                if (checksum(chunk) != header.getInt()) {
                    throw new IOException("checksum mismatch at byte " + position);
                }
                snapshot = reader.read(chunk);
                position += HEADER_BYTES + chunk.length;
            }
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
