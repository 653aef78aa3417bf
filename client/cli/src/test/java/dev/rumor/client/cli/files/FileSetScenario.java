package dev.rumor.client.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.files.FileLayout.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A [FileSet] with real files, whose main directory is `main`. A text such as `a=1 b=2` lists files.
abstract class FileSetScenario {
    final List<String> log = new ArrayList<>();
    Path home;
    FileSet files;

    @BeforeEach
    void createHome(@TempDir Path temporary) throws IOException {
        home = Files.createDirectory(temporary.toRealPath().resolve("home"));
    }

    @AfterEach
    void stop() throws IOException {
        if (files != null) {
            files.close();
        }
    }

    Rule rule(String pattern, String directory, String mode) {
        return new Rule(pattern, Optional.of(home.resolve(directory)), mode, "");
    }

    FileLayout layout(String directory, String mode, Rule... rules) {
        return new FileLayout(home.resolve(directory), mode, "", List.of(rules));
    }

    void start(String mode, Rule... rules) throws IOException {
        start(layout("main", mode, rules));
    }

    void start(FileLayout layout) throws IOException {
        stop();
        files = new FileSet(layout, "job", log::add);
    }

    static Map<String, byte[]> contents(String text) {
        Map<String, byte[]> contents = new TreeMap<>();
        Stream.of(text.split(" "))
                .map(each -> each.split("="))
                .forEach(each -> contents.put(each[0], each[1].getBytes(UTF_8)));
        return contents;
    }

    void apply(String text) throws IOException {
        files.install(contents(text));
        files.commit(true);
    }

    /// Leaves the directories as `kill -9` would.
    void kill() throws IOException, InterruptedException {
        run("cp -a ../home ../saved");
        stop();
        run("cd ..; rm -r home; mv saved home");
    }

    void run(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-ec", script)
                .directory(home.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
    }

    /// The files of all directories, without the journals.
    String visible() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(home)) {
            for (Path each : all.filter(Files::isRegularFile).sorted().toList()) {
                if (!each.toString().contains("/.rumor-watch/")) {
                    found.add(home.relativize(each) + "=" + Files.readString(each));
                }
            }
        }
        return String.join(" ", found);
    }

    String mode(String path) throws IOException {
        return Integer.toOctalString((Integer) Files.getAttribute(home.resolve(path), "unix:mode") & 0777);
    }

    Object inode(String path) throws IOException {
        return Files.getAttribute(home.resolve(path), "unix:ino");
    }
}
