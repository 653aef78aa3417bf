package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the log output of an application that embeds a node.
@Tag("node")
class EmbeddedLogIT {

    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    private static final String APPLICATION = """
        import dev.rumor.node.*;
        import java.util.Map;

        class Application {
            public static void main(String[] arguments) throws Exception {
                Config config = Config.of(Map.of("name", "n1", "listen", "127.0.0.1:0", "ephemeral", "true"));
                try (Rumor rumor = Rumor.start(config)) {
                    System.out.println(rumor.broadcast("news", new byte[0]).join().node());
                }
            }
        }
        """;

    /// Stores a key. Its log shows only warnings and errors.
    private static final String DURABLE_APPLICATION = """
        import ch.qos.logback.classic.*;
        import dev.rumor.client.*;
        import dev.rumor.node.*;
        import java.time.Duration;
        import java.util.Map;
        import org.slf4j.LoggerFactory;

        class Durable {
            public static void main(String[] arguments) throws Exception {
                ((Logger) LoggerFactory.getLogger("ROOT")).setLevel(Level.WARN);
                Config config = Config.of(Map.of("name", "n1", "listen", "127.0.0.1:0", "data-dir", "data"));
                try (Rumor rumor = Rumor.start(config);
                        RumorClient client = RumorClient.connect(rumor.address(), Duration.ofMinutes(5))) {
                    client.set("key", "the value".getBytes());
                    System.out.println(client.get("key").orElseThrow().text().orElseThrow());
                }
                System.out.print(System.getProperty("org.sqlite.lib.path") + " ");
                System.out.println(System.getProperty("org.sqlite.tmpdir"));
            }
        }
        """;

    @TempDir
    private Path directory;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(directory.resolve("Application.java"), APPLICATION);
    }

    @Test
    void withoutALoggingBackendThereIsNoLog() throws Exception {
        List<Path> withoutLogback = libraries().stream()
                .filter(each -> !each.getFileName().toString().startsWith("logback-"))
                .toList();
        try (Program application = start(withoutLogback)) {
            assertThat(application.exitCode()).isZero();
            assertThat(application.errorLines()).isEmpty();
            assertThat(application.outputLines()).containsExactly("n1");
        }
    }

    @Test
    void withALoggingBackendTheNodeWritesALog() throws Exception {
        try (Program application = start(libraries())) {
            assertThat(application.exitCode()).isZero();
            assertThat(application.outputLines()).anyMatch(each -> each.matches(".* (DEBUG|INFO) +dev\\.rumor\\..*"));
        }
    }

    @Test
    void theStoreNeedsNoTemporaryDirectory() throws Exception {
        assertStoresAKey(directory, directory.resolve("missing"));
    }

    /// The application has no option for SQLite. It must start no `uname`, log nothing, and leave no library behind.
    ///
    /// @param wrapper a command that runs its arguments
    static void assertStoresAKey(Path directory, Path temporary, String... wrapper) throws IOException {
        Files.writeString(directory.resolve("Durable.java"), DURABLE_APPLICATION);
        Path uname = Files.writeString(directory.resolve("uname"), "#!/bin/sh\n: >has-started-uname\n");
        assertThat(uname.toFile().setExecutable(true)).isTrue();
        List<String> command = new ArrayList<>(List.of(wrapper));
        command.addAll(List.of("env", "PATH=" + directory, JAVA, QUICK, "--enable-native-access=ALL-UNNAMED"));
        command.addAll(List.of("-Djava.io.tmpdir=" + temporary, "-cp", classPath(libraries()), "Durable.java"));
        try (Program application = Program.start(directory, "env", command.toArray(String[]::new))) {
            assertThat(application.exitCode())
                    .as(application.errorLines().toString())
                    .isZero();
            assertThat(application.outputLines()).containsExactly("the value", "null null");
            assertThat(application.errorLines()).isSubsetOf("WARNING: java.io.tmpdir directory does not exist");
        }
        assertThat(directory.resolve("data/keys.db")).content(ISO_8859_1).contains("the value");
        assertThat(directory.resolve("data/native")).doesNotExist();
        assertThat(directory.resolve("has-started-uname")).doesNotExist();
    }

    private static String classPath(List<Path> libraries) {
        return libraries.stream().map(Path::toString).collect(Collectors.joining(":"));
    }

    private Program start(List<Path> libraries) {
        return Program.start(
                directory,
                JAVA,
                QUICK,
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                classPath(libraries),
                "Application.java");
    }

    /// The libraries of the program, including the node.
    private static List<Path> libraries() throws IOException {
        try (Stream<Path> files = Files.list(Program.HOME.resolve("target/lib"))) {
            return files.toList();
        }
    }
}
