package dev.rumor.acceptance;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Chromium, controlled by the scripts in `src/test/browser`. In CI it must be installed (Debian: chromium,
/// nodejs and npm); elsewhere, tests that need it are skipped if it is missing.
public final class Browser {

    private static final Path SCRIPTS = Checkout.ROOT.resolve("daemon/system-tests/src/test/browser");

    private Browser() {}

    public static Browser required() {
        ExternalTool.required("chromium");
        ExternalTool npm = ExternalTool.required("npm");
        if (!Files.exists(SCRIPTS.resolve("node_modules"))) {
            npm.run("", "ci", "--silent", "--prefix", SCRIPTS.toString());
        }
        return new Browser();
    }

    /// The script fails if the page is not correct.
    public void check(String script, String page, Path screenshots, String... more) {
        Stream<String> arguments = Stream.of(SCRIPTS.resolve(script).toString(), page, screenshots.toString());
        new ExternalTool("node")
                .run("", Stream.concat(arguments, Stream.of(more)).toArray(String[]::new));
    }
}
