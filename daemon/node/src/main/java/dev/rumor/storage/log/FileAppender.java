package dev.rumor.storage.log;

import static dev.rumor.storage.Disk.PAGE_BYTES;

import dev.rumor.storage.Disk;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Appends to a file through a buffer. Large writes use direct I/O, because filling the page cache can take more CPU
/// time than all other work of a busy node. Small writes use the page cache, and so do all writes if the file system
/// has no direct I/O.
///
/// Direct I/O writes whole pages. A large write therefore repeats the earlier bytes of its first page, and fills its
/// last page with zeros.
final class FileAppender implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(FileAppender.class);
    private static final int MIN_DIRECT_BYTES = 16 << 10;
    private static final int MIN_BUFFER_BYTES = 64 << 10;
    private static final int MAX_BUFFER_BYTES = 1 << 20;
    private static final byte[] ZEROS = new byte[PAGE_BYTES];

    private final Disk disk;
    private final Disk.File file;

    /// Begins with the page that contains [#writtenPosition].
    private ByteBuffer buffer;

    private long writtenPosition;

    /// Whether the buffer contains the bytes of its first page that precede [#writtenPosition].
    private boolean hasFirstPage;

    /// Null until a large write has opened it.
    private Disk.File direct;

    /// Null while all writes use the page cache.
    private String directName;

    /// @param file the open file; the caller syncs and closes it
    /// @param end the position of the next byte; the bytes that follow it in the file can be overwritten
    /// @param buffer from [#newBuffer] or [#shareBuffer]
    FileAppender(Disk disk, Disk.File file, long end, ByteBuffer buffer) {
        this.disk = disk;
        this.file = file;
        this.buffer = buffer;
        continueAt(end);
    }

    static ByteBuffer newBuffer() {
        return allocate(MIN_BUFFER_BYTES);
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes + PAGE_BYTES - 1).alignedSlice(PAGE_BYTES);
    }

    /// Returns the buffer for the appender of the next file. Call it after [#flush]. Only one of the two appenders
    /// may continue.
    ByteBuffer shareBuffer() {
        hasFirstPage = false;
        return buffer.duplicate();
    }

    /// @param name the final name of the file, which it must have already
    void enableDirectWrites(String name) {
        directName = name;
    }

    /// The position after the last appended byte.
    long position() {
        return firstPagePosition() + buffer.position();
    }

    private long firstPagePosition() {
        return writtenPosition - writtenPosition % PAGE_BYTES;
    }

    void append(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            if (!buffer.hasRemaining() && buffer.capacity() < MAX_BUFFER_BYTES) {
                buffer = allocate(MAX_BUFFER_BYTES).put(buffer.flip());
            } else if (!buffer.hasRemaining()) {
                flush();
            }
            int count = Math.min(buffer.remaining(), bytes.remaining());
            buffer.put(bytes.slice(bytes.position(), count));
            bytes.position(bytes.position() + count);
        }
    }

    /// Writes the appended bytes to the file.
    void flush() throws IOException {
        int start = (int) (writtenPosition % PAGE_BYTES);
        int end = buffer.position();
        if (end - start < MIN_DIRECT_BYTES || !prepareDirectWrite(start)) {
            file.write(buffer.slice(start, end - start), writtenPosition);
        } else if (!tryDirectWrite(end)) {
            file.write(buffer.slice(0, end), firstPagePosition());
        }
        writtenPosition = position();
        hasFirstPage |= end >= PAGE_BYTES;
        buffer.flip().position(end - end % PAGE_BYTES).compact();
    }

    /// Opens the file for direct I/O, and reads the earlier bytes of the first page. Returns false if that fails.
    private boolean prepareDirectWrite(int start) {
        if (directName == null) {
            return false;
        }
        try {
            direct = direct == null ? disk.openDirect(directName) : direct;
            if (!hasFirstPage) {
                ByteBuffer earlier = buffer.slice(0, start);
                file.read(earlier, firstPagePosition());
                hasFirstPage = !earlier.hasRemaining();
            }
            return hasFirstPage;
        } catch (IOException e) {
            disableDirectWrites(e);
            return false;
        }
    }

    /// Java does not report whether the file system or the disk has caused an error. A normal write of the same pages
    /// is safe in both cases, because the buffer still contains them completely.
    private boolean tryDirectWrite(int end) {
        int padding = Math.floorMod(-end, PAGE_BYTES);
        try {
            direct.write(buffer.put(end, ZEROS, 0, padding).slice(0, end + padding), firstPagePosition());
            return true;
        } catch (IOException e) {
            disableDirectWrites(e);
            return false;
        }
    }

    private void disableDirectWrites(IOException error) {
        LOG.debug("direct I/O failed for {} in {}, using normal writes: {}", directName, disk, error.toString());
        directName = null;
    }

    /// Removes all bytes from this position on, from the buffer and from the file.
    void truncate(long end) throws IOException {
        continueAt(end);
        file.truncate(end);
    }

    private void continueAt(long end) {
        writtenPosition = end;
        hasFirstPage = false;
        buffer.clear().position((int) (end % PAGE_BYTES));
    }

    @Override
    public void close() throws IOException {
        if (direct != null) {
            direct.close();
        }
    }
}
