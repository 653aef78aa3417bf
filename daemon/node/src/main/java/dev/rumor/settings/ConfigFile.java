package dev.rumor.settings;

import dev.rumor.client.text.SmallFiles;
import dev.rumor.client.text.UserText;
import dev.rumor.client.text.Utf8;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.NullMarked;

/// Reads the properties file of `--config`.
@NullMarked
final class ConfigFile {

    /// @throws IllegalArgumentException with a sentence for the user
    static Map<String, String> read(Path file) {
        Properties properties = new Properties();
        String failure = "cannot read " + file.toAbsolutePath() + ": ";
        try {
            String text = Utf8.withoutMarks(SmallFiles.readText(file));
            // Text from a web page can be indented with no-break spaces.
            properties.load(new StringReader(text.replaceAll("(?m)^\\h+", "")));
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

    private ConfigFile() {}
}
