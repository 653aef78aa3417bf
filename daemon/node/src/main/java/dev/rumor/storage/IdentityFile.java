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

/// Notes that a data directory was refused as a duplicate, or when an admin has let it take over. Other directories
/// lack the file.
///
/// Any content other than a takeover means a refusal, because a full disk may only have room for an empty file.
@NullMarked
public record IdentityFile(Path directory) {

    static final String NAME = "duplicate";

    private static final Pattern TAKEOVER = Pattern.compile("(take|took)-over (\\d{1,15})");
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
                        ? new Event.IdentityLoaded("", Long.parseLong(takeover.group(2)), text.startsWith("take"))
                        : new Event.IdentityLoaded(
                                refusal.matches() ? refusal.group(1) : "an unknown address", 0, false));
    }

    /// @param holder the address of the daemon that keeps the identity
    public void refuse(String holder) throws IOException {
        Disk disk = Disk.of(directory);
        try (Disk.File file = Files.exists(directory.resolve(NAME)) ? disk.open(NAME) : disk.create(NAME)) {
            file.truncate(0);
            file.sync();
        }
        disk.sync();
        write("refused " + holder);
    }

    public void allowTakeover(long wallMillis) throws IOException {
        // A copy must outrank its original even if its clock is behind.
        long earlier = read().map(Event.IdentityLoaded::takeoverMillis).orElse(0L);
        write("take-over " + Math.max(wallMillis, earlier + 1));
    }

    /// Keeps the time, because the former member can return after any number of restarts.
    public void completeTakeover(long takeoverMillis) throws IOException {
        write("took-over " + takeoverMillis);
    }

    private void write(String line) throws IOException {
        Disk.of(directory).replace(NAME, (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    public void delete() throws IOException {
        Disk.of(directory).delete(NAME);
        Disk.of(directory).sync();
    }
}
