package dev.rumor.deploy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The files of this repository.
public final class Checkout {

    public static final Path ROOT = findRoot();

    private Checkout() {}

    /// Tests run in the directory of their module, and trials in the root.
    private static Path findRoot() {
        Path start = Path.of("").toAbsolutePath();
        for (Path each = start; each != null; each = each.getParent()) {
            if (Files.exists(each.resolve("daemon/pom.xml"))) {
                return each;
            }
        }
        throw new IllegalStateException(start + " is not in a checkout of Rumor");
    }

    /// @param path relative to the root of the repository
    public static String read(String path) {
        try {
            return Files.readString(ROOT.resolve(path));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
