package dev.rumor.trial;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Gives a checkout the layout of a release. Otherwise, each command would first search for changed sources.
@NullMarked
public final class ReleaseLayout {

    private ReleaseLayout() {}

    /// @return a launcher that has `rumor.jar` beside it
    public static Path install(Path launcher, Path directory) throws IOException {
        if (!Files.exists(launcher.resolveSibling("pom.xml"))) {
            return launcher;
        }
        Files.createDirectory(directory);
        try (Stream<Path> built = Files.list(launcher.resolveSibling("daemon/target"))) {
            for (Path each : built.toList()) {
                Files.createSymbolicLink(directory.resolve(each.getFileName()), each);
            }
        }
        return Files.copy(launcher, directory.resolve("rumor"), REPLACE_EXISTING, COPY_ATTRIBUTES);
    }
}
