package dev.rumor.client.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Reads text files with settings or credentials. A wrong path, such as that of a device, must not fill the heap.
@NullMarked
public final class SmallFiles {

    private static final int MAX_BYTES = 4 << 20;

    /// @throws IOException also if the file is too large, or its encoding is UTF-16
    public static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            if (Utf8.hasUtf16Mark(bytes)) {
                throw new IOException("its encoding is UTF-16; save it as UTF-8");
            }
            return bytes;
        }
    }

    private SmallFiles() {}
}
