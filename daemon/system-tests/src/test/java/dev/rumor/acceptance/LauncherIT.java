package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests `./rumor` from another directory and through a symbolic link, with each shell.
@Tag("packages")
@ParameterizedClass
@EnumSource(LauncherShell.class)
class LauncherIT {

    @Parameter
    private LauncherShell shell;

    @TempDir
    Path directory;

    private Path link;
    private String path;

    @BeforeEach
    void linkToTheLauncher() throws IOException {
        link = Files.createSymbolicLink(directory.resolve("rumor"), Program.LAUNCHER);
        path = shell.install(directory);
    }

    /// JUnit logs a warning about links that point outside a temporary directory.
    @AfterEach
    void removeTheLink() throws IOException {
        Files.delete(link);
    }

    @Test
    void printsItsVersion() {
        try (Program version = rumor("version")) {
            assertThat(version.exitCode()).isZero();
            assertThat(version.outputLines()).hasSize(1);
            assertThat(version.errorLines()).isEmpty();
        }
    }

    @Test
    void startsInADirectoryWhoseNameContainsAColonAndASpace() throws IOException {
        Path copy = Files.createDirectories(directory.resolve("copy: 1/lib")).getParent();
        Files.copy(Program.LAUNCHER, copy.resolve("rumor"));
        Files.copy(Program.HOME.resolve("target/rumor.jar"), copy.resolve("rumor.jar"));
        try (Stream<Path> libraries = Files.list(Program.HOME.resolve("target/lib"))) {
            for (Path each : libraries.toList()) {
                Files.copy(each, copy.resolve("lib").resolve(each.getFileName()));
            }
        }
        try (Program version = start("", copy.resolve("rumor"), "version")) {
            assertThat(version.exitCode()).as(version.errorLines().toString()).isZero();
            assertThat(version.outputLines()).singleElement().asString().startsWith("rumor ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon --help", "maelstrom"})
    void nodesStartFromTheCacheThatTheBuildCreated(String command) throws IOException {
        Path classes = directory.resolve("classes");
        String options = "-Xlog:class+load:file=" + classes;
        try (Program node = start(options, link, command.split(" "))) {
            node.input().close();
            assertThat(node.exitCode()).isZero();
        }
        assertThat(classes).content().contains("dev.rumor.Main source: shared objects file");
    }

    @ParameterizedTest
    @CsvSource({"-XX:ActiveProcessorCount=1, G1", "-XX:+UseSerialGC, Serial", "-XX:+UseParallelGC, Parallel"})
    void aDaemonUsesG1OnASmallHostUnlessTheUserChooses(String option, String collector) {
        try (Program daemon = start(option + " -Xlog:gc:file=gc", link, "daemon", "--help")) {
            assertThat(daemon.exitCode()).isZero();
        }
        assertThat(directory.resolve("gc")).content().contains("Using " + collector);
    }

    /// The driver would start `uname` with its class `ProcessRunner`.
    @Test
    void theStoreUsesTheUnpackedLibraryAndTheCache() throws IOException {
        Path log = directory.resolve("classes");
        String options = "-Xlog:class+load,library:file=" + log;
        try (Program daemon = start(options, link, "daemon", "--listen=127.0.0.1:0", "--data-dir=data")) {
            await("the ready line").until(() -> !daemon.outputLines().isEmpty() || !daemon.isAlive());
            daemon.stop();
            assertThat(daemon.exitCode()).isZero();
            assertThat(daemon.errorLines()).allMatch(line -> line.contains(" INFO "));
        }
        List<String> lines = Files.readAllLines(log);
        assertThat(lines).anyMatch(line -> line.matches(".*Loaded library .*/target/native/.*sqlitejdbc.*"));
        assertThat(lines).noneMatch(line -> line.contains("org.sqlite.util.ProcessRunner"));
        assertThat(lines)
                .filteredOn(line ->
                        line.matches(".* (org\\.sqlite|java\\.sql|dev\\.rumor\\.storage\\.keys)\\.[\\w.]+ source: .*"))
                .isNotEmpty()
                .allMatch(line -> line.contains("source: shared objects file"));
    }

    /// DNS needs epoll, and a temporary directory can forbid programs.
    @Test
    @EnabledOnOs(OS.LINUX)
    void nettyUsesTheUnpackedLibrary() throws IOException {
        try (Program daemon = rumor("daemon", "--listen=127.0.0.1:0", "--ephemeral")) {
            await("the ready line").until(() -> !daemon.outputLines().isEmpty() || !daemon.isAlive());
            assertThat(Files.readAllLines(Path.of("/proc/" + daemon.pid() + "/maps")))
                    .anyMatch(line -> line.contains("/target/native/libnetty_transport_native_epoll"));
        }
    }

    @Test
    void aShellCompletesCommandsAndOptions() throws IOException {
        try (Program completion = rumor("completion")) {
            assertThat(completion.exitCode()).isZero();
            String script = "source '" + completion.output() + """
                '
                compopt() { :; } # which works only while a line is being completed
                COMP_WORDS=(rumor broad); COMP_CWORD=1; _complete_rumor; echo "${COMPREPLY[@]}"
                COMP_WORDS=(rumor daemon --delivery); COMP_CWORD=2; _complete_rumor; echo "${COMPREPLY[@]}"
                COMP_WORDS=(rumor re); COMP_CWORD=1; _complete_rumor; echo "${COMPREPLY[@]}"
                """;
            try (Program shell = Program.start(directory, "bash", "-c", script)) {
                assertThat(shell.exitCode()).isZero();
                assertThat(shell.outputLines())
                        .containsExactly("broadcast", "--delivery-budget", "read revert restore");
                assertThat(shell.errorLines()).isEmpty();
            }
        }
    }

    @Test
    void exitsWith2AfterAUsageError() {
        try (Program program = rumor("nonsense")) {
            assertThat(program.exitCode()).isEqualTo(2);
            assertThat(program.outputLines()).isEmpty();
            assertThat(program.errorLines().getFirst()).contains("nonsense");
        }
    }

    @Test
    void aClientCommandCanReadJson() throws IOException {
        Path batch = Files.writeString(directory.resolve("batch"), "{\"key\":\"a\",\"value\":\"1\"}");
        String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        try (Program set = rumor("set", "--batch", batch.toString(), "--node", address)) {
            assertThat(set.exitCode()).as("the node is unreachable").isEqualTo(3);
        }
    }

    @Test
    void exitsWith3IfTheNodeIsUnreachable() {
        String address = "127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        try (Program status = rumor("status", "--node", address)) {
            assertThat(status.exitCode()).isEqualTo(3);
            assertThat(status.outputLines()).isEmpty();
            assertThat(status.errorLines()).singleElement().asString().contains(address);
        }
    }

    @Test
    void aClusterDistributesRecordsUntilCtrlC() {
        int base = DaemonProcess.firstOfConsecutiveFreePorts(5);
        List<String> addresses = IntStream.range(base, base + 5)
                .mapToObj(each -> "127.0.0.1:" + each)
                .toList();
        try (Program cluster = rumor("cluster", "--nodes", "5", "--base-port", "" + base)) {
            await("the ready line")
                    .untilAsserted(() -> assertThat(cluster.outputLines())
                            .as(cluster.errorLines().toString())
                            .hasSize(1));
            assertThat(cluster.outputLines().getFirst()).contains(addresses);

            try (Program broadcast = startCommand(addresses.getFirst(), "broadcast", "grüß dich – 你好")) {
                assertThat(broadcast.exitCode())
                        .as(broadcast.errorLines().toString())
                        .isZero();
            }
            await("the text on the fourth node").untilAsserted(() -> {
                try (Program read = startCommand(addresses.get(3), "read")) {
                    assertThat(read.exitCode()).isZero();
                    assertThat(read.outputLines()).singleElement().asString().contains("grüß dich – 你好");
                }
            });

            try (Program evict = startCommand(addresses.getFirst(), "evict", "n5", "--yes")) {
                assertThat(evict.exitCode()).isZero();
            }
            await("the log line about the eviction")
                    .untilAsserted(() -> assertThat(cluster.errorLines())
                            .anyMatch(line -> line.contains("was removed from the cluster; its node continues")));
            try (Program read = startCommand(addresses.get(3), "read")) {
                assertThat(read.exitCode()).as("exit code of another node").isZero();
            }

            cluster.signal("INT");
            assertThat(cluster.exitCode()).isZero();
        }
    }

    private Program startCommand(String node, String command, String... arguments) {
        List<String> all = new ArrayList<>(List.of(command, "--node", node, "--timeout", TestTimeout.OPTION));
        all.addAll(List.of(arguments));
        return rumor(all.toArray(String[]::new));
    }

    private Program rumor(String... arguments) {
        return start("", link, arguments);
    }

    private Program start(String javaOptions, Path launcher, String... arguments) {
        Stream<String> command = Stream.of("PATH=" + path, "RUMOR_JAVA_OPTS=" + javaOptions, "sh", launcher.toString());
        return Program.start(
                directory, "env", Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }
}
