package dev.rumor.storage;

import dev.rumor.protocol.Event;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Notes that a data directory was refused as a duplicate, or that it may take over. Other directories lack the file.
///
/// Any content other than a permission means a refusal, because a full disk may only have room for an empty file.
@NullMarked
public record IdentityFile(Path directory) {

    static final String NAME = "duplicate";

    private static final Pattern TAKEOVER = Pattern.compile("take-over (\\d{1,15})");
    private static final Pattern REFUSAL = Pattern.compile("refused (\\p{Graph}{1,256})");

    public Optional<Event.IdentityLoaded> read() throws IOException {
        Path file = directory.resolve(NAME);
        if (Files.notExists(file)) {
            return Optional.empty();
        }
        String text = Files.readString(file, StandardCharsets.ISO_8859_1).strip();
        Matcher takeover = TAKEOVER.matcher(text);
        Matcher refusal = REFUSAL.matcher(text);
        return Optional.of(
                takeover.matches()
                        ? new Event.IdentityLoaded("", Long.parseLong(takeover.group(1)))
                        : new Event.IdentityLoaded(refusal.matches() ? refusal.group(1) : "an unknown address", 0));
    }

    /// @param holder the address of the daemon that keeps the identity
    public void refuse(String holder) throws IOException {
        if (Files.notExists(directory.resolve(NAME))) {
            Disk.of(directory).create(NAME).close();
            Disk.of(directory).sync();
        }
        write("refused " + holder);
    }

    public void allowTakeover(long wallMillis) throws IOException {
        write("take-over " + wallMillis);
    }

    private void write(String line) throws IOException {
        Disk.of(directory).replace(NAME, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public void delete() throws IOException {
        Disk.of(directory).delete(NAME);
        Disk.of(directory).sync();
    }
}
