package dev.rumor.operator;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import dev.rumor.releases.Release;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A process of `rumor watch --write --exec`, without a supervisor. Its command stands for the reload of a program.
final class Watcher implements AutoCloseable {

    private static final String RELOAD = """
        grep -r '' app --exclude-dir=.rumor-watch > loading
        ! grep -q :%s loading && mv loading loaded
        """.formatted(Model.BAD);

    private final Release release;
    private final Path directory;
    private final String node;
    private Program process;

    Watcher(Release release, Path directory, String node) {
        this.release = release;
        this.directory = directory;
        this.node = node;
        TextFiles.write(directory.resolve("reload"), RELOAD);
    }

    void start() {
        List<String> arguments = new ArrayList<>(List.of("watch", Model.APP, "--write=app", "--exec=sh reload"));
        arguments.addAll(
                List.of("--retry", "--node", node, "--token-file=../web.token", "--timeout", TestTimeout.OPTION));
        process = release.start(directory, Map.of(), arguments);
    }

    void breakCommand() {
        TextFiles.write(directory.resolve("reload"), "exit 1\n");
    }

    /// Sends SIGHUP too, because the pause of `--retry` can have grown to minutes.
    void repairCommand() {
        TextFiles.write(directory.resolve("reload"), RELOAD);
        long before = reloads();
        process.signal("HUP");
        await("reload of the watcher").until(() -> reloads() > before);
    }

    private long reloads() {
        return process.errorLines().stream()
                .filter(line -> line.contains("after SIGHUP"))
                .count();
    }

    /// The contents of the files, by their keys.
    Map<String, String> files() {
        Map<String, String> files = new TreeMap<>();
        for (String folder : List.of(Model.WEB, Model.DB)) {
            for (String name : TextFiles.namesIn(directory.resolve(folder))) {
                TextFiles.read(directory.resolve(folder + name)).ifPresent(text -> files.put(folder + name, text));
            }
        }
        return files;
    }

    /// The files at the last success of the command.
    Map<String, String> loaded() {
        Map<String, String> files = new TreeMap<>();
        TextFiles.read(directory.resolve("loaded"))
                .orElse("")
                .lines()
                .map(line -> line.split(":", 2))
                .forEach(parts -> files.put(parts[0], parts[1]));
        return files;
    }

    Program process() {
        return process;
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
        }
    }
}
