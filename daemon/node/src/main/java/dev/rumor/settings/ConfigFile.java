package dev.rumor.settings;

import dev.rumor.client.text.UserText;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/// Reads the properties file of `--config`.
@NullMarked
final class ConfigFile {

    private static final int MAX_BYTES = 4 << 20;

    /// @throws IllegalArgumentException with a sentence for the user
    static Map<String, String> read(Path file) {
        Properties properties = new Properties();
        String failure = "cannot read " + file.toAbsolutePath() + ": ";
        try {
            // A file that was joined from several files has byte order marks in later lines too.
            properties.load(new StringReader(text(file).replaceAll("(?m)^[\\h\uFEFF]+", "")));
        } catch (NoSuchFileException missing) {
            throw new IllegalArgumentException(failure + "no such file");
        } catch (AccessDeniedException denied) {
            throw new IllegalArgumentException(failure + "permission denied");
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new IllegalArgumentException(failure + unreadable.getMessage());
        }
        Map<String, String> values = new HashMap<>();
        properties.forEach((name, value) -> values.put(UserText.value(name.toString()), value.toString()));
        values.keySet().removeIf(name -> name.startsWith(";") || name.startsWith("//"));
        return values;
    }

    private static String text(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than " + MAX_BYTES + " bytes");
            }
            if (Utf8.hasUtf16Mark(bytes)) {
                throw new IOException("its encoding is UTF-16; save it as UTF-8");
            }
            return Utf8.decode(bytes).orElseThrow(() -> new IOException("it is not valid UTF-8"));
        }
    }

    private ConfigFile() {}
}
