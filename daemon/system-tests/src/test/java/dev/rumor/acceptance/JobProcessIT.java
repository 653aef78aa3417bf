package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Jobs on a host that boots, and whose files and addresses change while they run.
@NullMarked
@Tag("jobs")
class JobProcessIT {

    @AutoClose
    private static DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    private String prefix;

    @BeforeAll
    static void startDaemon(@TempDir Path directory) {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of()).start();
        daemon.awaitReady();
    }

    @BeforeEach
    void createHost(@TempDir Path home) throws IOException {
        host = new JobHost(home, daemon);
        prefix = home.getFileName() + "/";
    }

    /// The job has the keys and the directory with its name.
    private void job(String name, String settings) throws IOException {
        host.write(
                "jobs/" + name + ".toml",
                "sources = ['%s%s/']\ndirectory = '../%2$s'\n%s\n".formatted(prefix, name, settings));
    }

    private void set(String name, String value) {
        host.rumor("set", prefix + name, value);
    }

    @Test
    void jobsNoticeLateFilesChangedTemplatesAndMovedDirectoriesWithoutASignal() throws IOException {
        job("late", "files = ['./late.peb']");
        job("changed", "files = ['./changed.peb']");
        job("current", "");
        host.write("jobs/changed.peb", "old");
        Files.createSymbolicLink(host.home.resolve("current"), Files.createDirectory(host.home.resolve("release1")));
        set("current/rate", "1");
        host.start();
        host.awaitLog("late.peb: it does not exist", "changed: applied", "current: applied");

        host.write("jobs/late.peb", "mounted");
        host.write("jobs/changed.peb", "new");
        Path link = Files.createSymbolicLink(
                host.home.resolve("next"), Files.createDirectory(host.home.resolve("release2")));
        Files.move(link, host.home.resolve("current"), StandardCopyOption.ATOMIC_MOVE);
        host.awaitFile("late/late", "mounted");
        host.awaitFile("changed/changed", "new");
        host.awaitFile("release2/rate", "1");

        set("current/rate", "2");
        host.awaitFile("release2/rate", "2");
        assertThat(host.read("release1/rate")).isEqualTo("1");
        assertThat(host.log()).containsOnlyOnce("late.peb: it does not exist");
    }

    @Test
    void aReloadNeverLoadsAFileThatTheCheckOfAnotherJobRefuses() throws IOException {
        host.install("load", "cat site/value maps/value 2>&- | tr -d '\\n' >>loaded; echo >>loaded");
        host.install(
                "lint",
                "grep -q bad site/value || exit 0; echo yes >checks; until [ -e end ]; do sleep 0.1; done; false");
        job("site", "check = 'lint'\nreload = 'load'");
        job("maps", "reload = 'load'\npause = '1ms'");
        job("other", "reload = 'true'");
        set("site/value", "good");
        host.start();
        host.awaitLog("site: applied");

        set("site/value", "bad");
        host.awaitFile("checks", "yes");
        set("maps/value", "1");
        set("other/value", "1");
        host.awaitLog("other: applied");
        assertThat(host.home.resolve("maps/value")).doesNotExist();

        host.write("end", "");
        host.awaitLog("maps: applied");
        assertThat(host.read("loaded")).doesNotContain("bad").contains("good1");
    }

    @Test
    void aSighupDuringTheStartOfTheJvmDoesNotEndTheProcess() throws IOException {
        job("app", "");
        set("app/rate", "1");
        // The JVM creates this file, and continues when it is deleted.
        host.start(List.of(
                "env",
                "RUMOR_JAVA_OPTS=-XX:+UnlockDiagnosticVMOptions -XX:+PauseAtStartup -XX:PauseAtStartupFile=paused"));
        await().until(() -> Files.exists(host.home.resolve("paused")));
        host.process().signal("HUP");
        host.delete("paused");
        host.awaitFile("app/rate", "1");

        host.process().signal("HUP");
        host.awaitLog("reloaded after SIGHUP");
    }

    @Test
    void filesFromBeforeTheStartAreCheckedAndLaterReloadedOrUndone() throws IOException {
        String commands =
                "check = '! grep -qs invalid %1$s/rate'\nreload = 'cat %1$s/rate >>%2$s; ! grep -q taken %1$s/rate'";
        job("app", commands.formatted(host.path("app"), host.path("loaded")));
        host.write("jobs/handler.toml", "topics = ['cache.*']\nexec = 'true'\n");
        host.start(List.of(), "--before-start");
        host.awaitLog("waiting for the first files");
        set("app/rate", "1");
        assertThat(host.process().exitCode()).isZero();
        assertThat(host.read("app/rate")).isEqualTo("1");
        assertThat(host.home.resolve("loaded")).doesNotExist();
        host.rumor("apply", host.path("jobs"), "--once");
        assertThat(host.read("loaded")).isEqualTo("1");

        set("app/rate", "invalid");
        assertThat(host.rumor("apply", host.path("jobs"), "--before-start")).contains("the previous files remain");
        assertThat(host.read("app/rate")).isEqualTo("1");

        set("app/rate", "taken");
        host.rumor("apply", host.path("jobs"), "--before-start");
        assertThat(host.read("app/rate")).isEqualTo("taken");
        host.start();
        host.awaitLog("reload: the command ended with exit code 1");
        assertThat(host.rumor("apply", host.path("jobs"), "--before-start")).contains("it keeps the files current");
        host.awaitFile("app/rate", "1");
    }

    @Test
    void jobsWatchersAndConsumersFollowTheLocalDaemonToAnotherAddress() throws IOException {
        JobHost.execute("init", host.path("credentials")).expect(0);
        String command = "echo $RUMOR_NODE >>" + host.path("nodes-");
        job("app", "reload = '" + command + "job'");
        List<Integer> ports = DaemonProcess.freePorts(2);
        try (DaemonProcess before = startSecured(ports.get(0));
                Program job = startLocal("apply", "jobs");
                Program watch = startLocal("watch", prefix + "app/", "--write=copy", "--exec", command + "watch");
                Program tail = startLocal("tail", "--from=start", "--consumer=c", "--exec", command + "tail")) {
            changeAndAwait(before, job, watch, tail);
            before.signal("TERM");
            before.exitCode();
            try (DaemonProcess after = startSecured(ports.get(1))) {
                changeAndAwait(after, job, watch, tail);
            }
        }
    }

    @Test
    void jobsFollowNoDaemonWithoutSecurityUnlessTheirUserHasStartedIt() throws IOException {
        JobHost.execute("init", host.path("credentials")).expect(0);
        job("app", "");
        int port = DaemonProcess.firstOfConsecutiveFreePorts(1);
        try (DaemonProcess secured = startSecured(port);
                Program running = startLocal("apply", "jobs")) {
            new JobHost(host.home, secured, "--token-file=" + host.path("local/local.token"))
                    .rumor("set", prefix + "app/rate", "own");
            await().untilAsserted(
                            () -> assertThat(host.home.resolve("app/rate")).hasContent("own"));
            secured.signal("KILL");
            secured.exitCode();
            try (DaemonProcess other = new DaemonProcess(host.home, "other", port, List.of()).start()) {
                other.awaitReady();
                new JobHost(host.home, other).rumor("set", prefix + "app/rate", "foreign");
                awaitError(running, "any user can open a free port");
                running.stop();
                try (Program started = startLocal("apply", "jobs")) {
                    awaitError(started, "create the file " + host.path("local/unsecured-" + port));
                }
                assertThat(host.read("app/rate")).isEqualTo("own");
            }
        }
        try (Program cluster = startLocal("cluster", "--nodes=1", "--ephemeral", "--base-port=" + port)) {
            await().until(() -> cluster.outputLines().toString().contains("ready on"));
            try (Program status = startLocal("status")) {
                assertThat(status.exitCode()).as(status::toString).isZero();
            }
        }
    }

    @Test
    void aHandlerThatTrustsANameEndsWhenItsDaemonGetsASecret() {
        JobHost.execute("init", host.path("credentials")).expect(0);
        int port = DaemonProcess.freePorts(1).getFirst();
        try (DaemonProcess plain = new DaemonProcess(host.home, "local", port, List.of()).start()) {
            plain.awaitReady();
            try (Program tail =
                    startLocal("tail", "--node=" + plain.address(), "--consumer=c", "--origin=local", "--exec=true")) {
                await().until(() -> JobHost.execute("consumers", "--node=" + plain.address())
                        .text()
                        .contains("running"));
                plain.signal("TERM");
                plain.exitCode();
                try (DaemonProcess _ = startSecured(port)) {
                    awaitError(tail, "cannot trust the origin local");
                    assertThat(tail.exitCode()).isNotZero();
                }
            }
        }
    }

    private static void awaitError(Program program, String text) {
        await().untilAsserted(() -> assertThat(program.errorLines().toString()).contains(text));
    }

    private DaemonProcess startSecured(int port) {
        DaemonProcess secured = new DaemonProcess(
                host.home,
                "local",
                port,
                List.of(),
                "--secret-file=" + host.path("credentials/cluster.secret"),
                "--access-file=" + host.path("credentials/access"));
        secured.start().awaitReady();
        return secured;
    }

    /// The command finds the daemon through its data directory.
    private Program startLocal(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of("env", "RUMOR_DATA_DIR=" + host.path("local"), Program.LAUNCHER.toString()));
        command.addAll(List.of(arguments));
        if (!arguments[0].equals("cluster")) {
            command.add("--timeout=" + TestTimeout.OPTION);
        }
        return Program.start(host.home, "setsid", command.toArray(String[]::new));
    }

    private void changeAndAwait(DaemonProcess node, Program... programs) throws IOException {
        JobHost client = new JobHost(host.home, node, "--token-file=" + host.path("local/local.token"));
        client.rumor("set", prefix + "app/node", node.address());
        client.rumor("broadcast", "hello");
        for (String name : List.of("job", "watch", "tail")) {
            await().untilAsserted(() -> assertThat(host.home.resolve("nodes-" + name))
                    .as(() -> List.of(programs).stream()
                            .map(Program::errorLines)
                            .toList()
                            .toString())
                    .content()
                    .contains(node.address()));
        }
    }
}
