package dev.rumor.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;

/// The place of the history files. One thread uses it at a time.
interface HistoryMedium {

    /// The names of all history files begin with this text.
    String PREFIX = "history";

    /// The size of each file, by name.
    Map<String, Long> sizes() throws IOException;

    /// Creates the file if necessary.
    void append(String name, ByteBuffer bytes) throws IOException;

    /// Reads until the buffer is full or the file ends. A missing file is empty.
    void read(String name, long position, ByteBuffer into) throws IOException;

    void rename(String from, String to) throws IOException;

    void delete(String name) throws IOException;

    default void sync(String name) throws IOException {}

    /// Closes the open files. The next call opens them again.
    default void release() throws IOException {}

    /// The largest size that the history may have here.
    default long capacity() {
        return Long.MAX_VALUE;
    }
}
