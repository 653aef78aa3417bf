package dev.rumor.trial;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A temporary directory that is deleted at the end of the trial.
public record ScratchDirectory(Path path) implements AutoCloseable {

    public static ScratchDirectory of(String trial) throws IOException {
        return new ScratchDirectory(Files.createTempDirectory(trial + "-"));
    }

    @Override
    public void close() throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> all = Files.walk(path)) {
            deepestFirst = all.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path each : deepestFirst) {
            Files.delete(each);
        }
    }
}
