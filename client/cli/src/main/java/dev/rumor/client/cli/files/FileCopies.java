package dev.rumor.client.cli.files;

import dev.rumor.client.wire.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A private directory with earlier versions of files, including their owner and permissions.
@NullMarked
record FileCopies(Path directory) {

    Path of(String path) {
        return directory.resolve(Sha256.hex(path.getBytes(StandardCharsets.UTF_8)));
    }

    /// Returns a free place for the copy.
    Path reserve(String path) throws IOException {
        Files.createDirectories(directory);
        Files.deleteIfExists(of(path));
        return of(path);
    }

    /// Also deletes the subdirectories, and the directory itself.
    void deleteAll() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    void clear() throws IOException {
        if (Files.isDirectory(directory)) {
            try (DirectoryStream<Path> copies = Files.newDirectoryStream(directory)) {
                for (Path each : copies) {
                    Files.delete(each);
                }
            }
        }
    }
}
