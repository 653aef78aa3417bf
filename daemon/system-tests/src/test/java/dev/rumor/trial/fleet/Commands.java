package dev.rumor.trial.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds and runs other programs.
final class Commands {

    static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /// Debian has `ip` and `nft` in directories that only root searches.
    static final String PATH = System.getenv("PATH") + ":/usr/sbin:/sbin";

    private Commands() {}

    static Optional<Path> find(String name) {
        return Stream.of(PATH.split(File.pathSeparator))
                .map(directory -> Path.of(directory, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /// The cores of this process, as `taskset` lists them, for example `0-3,8`.
    static String allowedCores() throws IOException {
        String name = "Cpus_allowed_list:";
        return Files.readAllLines(Path.of("/proc/self/status")).stream()
                .filter(line -> line.startsWith(name))
                .map(line -> line.substring(name.length()).strip())
                .findFirst()
                .orElseThrow();
    }

    /// Returns the output, or fails unless the exit code is 0.
    static String run(String input, List<String> command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(UTF_8));
        }
        String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
        if (process.waitFor() != 0) {
            throw new IOException("'" + String.join(" ", command) + "' failed: " + output);
        }
        return output;
    }
}
