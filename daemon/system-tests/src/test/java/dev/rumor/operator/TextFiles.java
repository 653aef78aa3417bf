package dev.rumor.operator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// Reads and writes files that other processes use at the same time.
final class TextFiles {

    private TextFiles() {}

    /// Replaces the file atomically. Only its owner can read it, as `rumor doctor` demands for a secret.
    static void write(Path file, String text) {
        try {
            Path copy = Files.createTempFile(createDirectory(file.getParent()), ".", ".tmp");
            Files.move(Files.writeString(copy, text), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path createDirectory(Path directory) {
        try {
            return Files.createDirectories(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Optional<String> read(Path file) {
        try {
            return Optional.of(Files.readString(file));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<String> namesIn(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : Arrays.asList(names);
    }
}
