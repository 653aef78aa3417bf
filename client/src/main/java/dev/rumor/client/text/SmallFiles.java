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

    /// Returns the text without a byte order mark.
    ///
    /// @throws IOException also if the file is too large, or is not valid UTF-8
    public static String readText(Path file) throws IOException {
        return Utf8.decodeFile(read(file));
    }

    /// @throws IOException also if the file is too large
    public static byte[] read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            return bytes;
        }
    }

    private SmallFiles() {}
}
