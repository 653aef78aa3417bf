package dev.rumor.program;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/// A temporary directory that is created when it is first used.
public final class TemporaryDirectory implements AutoCloseable {

    private final Path parent;
    private Path path;

    public TemporaryDirectory() {
        this(Path.of(System.getProperty("java.io.tmpdir")));
    }

    public TemporaryDirectory(Path parent) {
        this.parent = parent;
    }

    /// @throws UncheckedIOException with a sentence for the user if the directory cannot be created
    public synchronized Path path() {
        if (path == null) {
            try {
                path = Files.createTempDirectory(parent, "rumor-");
            } catch (IOException failed) {
                throw new UncheckedIOException("cannot create a data directory in " + parent, failed);
            }
        }
        return path;
    }

    public synchronized boolean exists() {
        return path != null;
    }

    /// Deletes the directory and its files. An error is ignored, because the system deletes temporary files
    /// later.
    @Override
    public synchronized void close() {
        if (path != null) {
            try {
                Files.walkFileTree(path, new Deletion());
            } catch (IOException failed) {
                return;
            }
        }
    }

    private static final class Deletion extends SimpleFileVisitor<Path> {
        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
            Files.delete(file);
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path directory, IOException failed) throws IOException {
            Files.delete(directory);
            return FileVisitResult.CONTINUE;
        }
    }
}
