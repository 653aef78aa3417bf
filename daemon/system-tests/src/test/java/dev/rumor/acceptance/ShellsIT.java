package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RecordId;
import dev.rumor.client.RumorClient;
import dev.rumor.client.shared.GuardedProcess;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.TestTimeout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The scripts that guard commands and pass their output, in each shell that a host can have as `sh`. With BusyBox, the
/// other programs are its own too, as on Alpine.
@Tag("jobs")
@ParameterizedClass
@ValueSource(strings = {"dash", "bash", "busybox"})
class ShellsIT {

    /// One child has lost its parent, and the other one has left the process group.
    private static final String TREE =
            "{ (sleep 600 & echo $!); setsid sleep 600 & echo $!; echo $$; } >new; mv new pids; wait";

    @AutoClose
    private static DaemonProcess daemon;

    @Parameter
    private String shell;

    @TempDir
    private Path home;

    @AutoClose
    private Program tail;

    private String path;

    @BeforeAll
    static void startDaemon(@TempDir Path directory) {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.start().awaitReady();
    }

    @BeforeEach
    void installShell() throws IOException {
        ExternalTool.required(shell);
        Path bin = Files.createDirectory(home.resolve("bin"));
        Path program = Path.of(new ExternalTool("sh").run("", "-c", "command -v " + shell));
        List<String> names = shell.equals("busybox")
                ? List.of("sh", "cat", "mkfifo", "setsid", "sleep", "sort", "tee")
                : List.of("sh");
        for (String name : names) {
            Files.createSymbolicLink(bin.resolve(name), program);
        }
        path = bin + ":" + System.getenv("PATH");
    }

    @AfterEach
    void stopChildren() {
        pids().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    private String name() {
        return home.getFileName().toString();
    }

    private void start(String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "PATH=" + path, Program.LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--node", daemon.address(), "--timeout", TestTimeout.OPTION));
        tail = Program.start(home, "setsid", command.toArray(String[]::new));
    }

    private RecordId handle(String command, String... options) {
        List<String> arguments = new ArrayList<>(
                List.of("tail", "--from=start", "--topic", name(), "--consumer", name(), "--exec", command));
        arguments.addAll(List.of(options));
        start(arguments.toArray(String[]::new));
        await().until(() ->
                JobHost.execute("consumers", "--node", daemon.address()).text().contains(name()));
        try (RumorClient client = daemon.client()) {
            return client.broadcast(name(), "input".getBytes(UTF_8));
        }
    }

    private List<Long> pids() {
        File file = home.resolve("pids").toFile();
        return file.exists() ? contentOf(file).lines().map(Long::valueOf).toList() : List.of();
    }

    /// A process that has ended has no command, even if no parent has collected its exit code.
    private static void awaitEnd(List<Long> pids) {
        assertThat(pids).isNotEmpty();
        await().untilAsserted(() -> assertThat(pids)
                .noneMatch(pid -> ProcessHandle.of(pid)
                        .flatMap(each -> each.info().command())
                        .isPresent()));
    }

    @Test
    void aTimeoutStopsTheChildren() {
        handle(TREE, "--exec-timeout=300ms");

        // A slow shell is stopped before it has started its children, and is repeated.
        await().until(() -> !pids().isEmpty());

        awaitEnd(pids());
    }

    @Test
    void childrenThatIgnoreSigtermEndWithAKilledRunner() {
        handle("trap '' TERM; " + TREE);
        await().until(() -> !pids().isEmpty());

        tail.close();

        awaitEnd(pids());
    }

    /// The program writes more than a pipe can hold.
    @Test
    void aProgramThatAReplyingCommandHasStartedOutlastsTheRunner() throws IOException {
        RecordId id = handle(
                "(until [ -e go ]; do sleep 0.1; done; seq 50000 && echo ok >done) & echo $! >pids; cat", "--reply");
        try (RumorClient client = daemon.client()) {
            assertThat(client.awaitHandling(id, TestTimeout.LIMIT).consumers())
                    .flatMap(each -> each.reply().stream().toList())
                    .containsExactly("input");
        }

        tail.close();
        Files.createFile(home.resolve("go"));

        await().untilAsserted(() -> assertThat(home.resolve("done")).hasContent("ok"));
    }

    @Test
    void aWatcherKeepsTheOutputOfAFailedCommand() {
        JobHost.execute("set", name() + "/a", "1", "--node", daemon.address()).expect(0);
        start("watch", name() + "/", "--exec", "echo broken >&2; false");

        await().untilAsserted(() -> assertThat(JobHost.execute("usage", name() + "/a", "--node", daemon.address())
                        .text())
                .contains("broken"));
        assertThat(tail.errorLines()).contains("broken");
    }

    @ParameterizedTest
    @ValueSource(strings = {TREE, "sleep 600 & echo $! >new; mv new pids"})
    void aCheckLeavesNoProcess(String script) throws Exception {
        List<String> args = List.of("sh", "-c", "cd \"$0\"; " + script, home.toString());
        try (GuardedProcess check = GuardedProcess.check(args, all -> all.put("PATH", path))) {
            await().until(() -> !pids().isEmpty());
            check.stop();
        }

        awaitEnd(pids());
    }
}
