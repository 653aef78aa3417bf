package dev.rumor.acceptance;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/// The programs that hosts have as `sh`.
enum LauncherShell {
    DASH,
    BASH,
    /// As on Alpine, it also replaces the other tools.
    BUSYBOX;

    /// Returns a value for `PATH` in which this program is `sh`.
    String install(Path directory) throws IOException {
        ExternalTool tool = ExternalTool.required(name().toLowerCase(Locale.ROOT));
        Path bin = Files.createDirectory(directory.resolve("shell"));
        Path program = Path.of(new ExternalTool("sh").run("", "-c", "command -v " + tool.name()));
        // JUnit warns about links that point outside a temporary directory.
        Path copy = Files.copy(program.toRealPath(), bin.resolve("program"));
        for (String name : this == BUSYBOX ? tool.run("", "--list").lines().toList() : List.of("sh")) {
            Files.createSymbolicLink(bin.resolve(name), copy);
        }
        return bin + ":" + System.getenv("PATH");
    }
}
