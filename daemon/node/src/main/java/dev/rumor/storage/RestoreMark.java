package dev.rumor.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notes that a data directory belongs to a cluster that was restored from a backup. Other directories lack the file.
///
/// @param millis the time of the restore, which also identifies it; 0 without a restore
/// @param founder the restored node; null in its own directory until it has met another node
@NullMarked
public record RestoreMark(long millis, @Nullable Origin founder) {

    public static final RestoreMark NONE = new RestoreMark(0, null);
    public static final String FILE = "restore-mark";

    /// Only release 0.7 and earlier ones use the second number.
    private static final Pattern LINE = Pattern.compile("(\\d{1,15}) \\d{1,15}(?: (\\S+) (\\d+))?\\r?\\n");
    private static final int MAX_BYTES = 128;

    /// The name of a restore, which is also a valid cluster name.
    public static String name(long millis) {
        return "restored-" + HexFormat.of().toHexDigits(millis, 12);
    }

    /// @throws IllegalArgumentException with a sentence for the user
    public static String parseName(String text) {
        if (!text.matches("restored-[0-9a-f]{12}")) {
            throw new IllegalArgumentException("a restore has a name such as restored-01a2f60c8e40; see the log");
        }
        return text;
    }

    public static RestoreMark read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try (InputStream content = Files.newInputStream(file)) {
            return parse(new String(content.readNBytes(MAX_BYTES), ISO_8859_1));
        } catch (NoSuchFileException neverRestored) {
            return NONE;
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + DataDirectory.reason(e), e);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + " is damaged; copy it from another member, or restore the backup again", e);
        }
    }

    private static RestoreMark parse(String text) {
        Matcher line = LINE.matcher(text);
        if (!line.matches()) {
            throw new IllegalArgumentException();
        }
        return new RestoreMark(
                Long.parseLong(line.group(1)),
                line.group(2) == null ? null : new Origin(line.group(2), Integer.parseInt(line.group(3))));
    }

    public void write(Path directory) throws IOException {
        String line = millis + " 0" + (founder == null ? "" : " " + founder.name() + " " + founder.tag());
        Disk.of(directory).replace(FILE, (line + "\n").getBytes(ISO_8859_1));
    }
}
