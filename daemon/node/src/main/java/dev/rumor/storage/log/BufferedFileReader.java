package dev.rumor.storage.log;

import static dev.rumor.storage.Disk.PAGE_BYTES;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Reads small parts of a file through a buffer.
///
/// A page that the disk cannot read is replaced by zeros. Its checksums then fail like those of a damaged page,
/// and all other pages remain readable.
public final class BufferedFileReader {

    private final Disk.File file;
    private final long size;
    private final ByteBuffer reusable;
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long bufferStart;
    private boolean readErrors;

    public BufferedFileReader(Disk.File file) throws IOException {
        this(file, ByteBuffer.allocate(0));
    }

    /// @param reusable is used for all reads that fit into it
    public BufferedFileReader(Disk.File file, ByteBuffer reusable) throws IOException {
        this.reusable = reusable;
        this.file = file;
        this.size = file.size();
    }

    public long size() {
        return size;
    }

    /// Whether the disk could not read some of the requested pages. A later attempt may succeed.
    public boolean hasReadErrors() {
        return readErrors;
    }

    /// The bytes from `position` on, valid until the next call.
    ///
    /// @param readAhead number of bytes to load if the requested bytes are not in the buffer
    public ByteBuffer read(long position, int length, int readAhead) {
        if (position < bufferStart || position + length > bufferStart + buffer.limit()) {
            fill(position, (int) Math.min(size - position, Math.max(length, readAhead)));
        }
        return buffer.slice((int) (position - bufferStart), length);
    }

    private void fill(long position, int length) {
        if (length <= reusable.capacity()) {
            buffer = reusable;
        } else if (buffer.capacity() < length || buffer.capacity() > 4 * length) {
            buffer = ByteBuffer.allocate(length);
        }
        bufferStart = position;
        if (!load(0, length)) {
            for (int offset = 0; offset < length; offset += PAGE_BYTES) {
                int pageLength = Math.min(PAGE_BYTES, length - offset);
                if (!load(offset, pageLength)) {
                    buffer.put(offset, new byte[pageLength]);
                    readErrors = true;
                }
            }
        }
        buffer.position(0).limit(length);
    }

    private boolean load(int offset, int length) {
        try {
            buffer.limit(offset + length).position(offset);
            file.read(buffer, bufferStart + offset);
            return !buffer.hasRemaining();
        } catch (IOException e) {
            return false;
        }
    }
}
