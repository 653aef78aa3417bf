package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.KeyUsage.CommandState;
import dev.rumor.client.RumorClient;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `rumor watch --write --exec` with a real daemon, signals and mounts. Needs util-linux.
@Tag("jobs")
class WatchApplyIT {

    @TempDir
    private static Path shared;

    private static DaemonProcess daemon;
    private static RumorClient client;

    @TempDir
    private Path home;

    private Program watch;

    @BeforeAll
    static void startDaemon() {
        daemon = new DaemonProcess(shared, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.start().awaitReady();
        client = daemon.client();
    }

    @AfterAll
    static void stopDaemon() {
        daemon.close();
        client.close();
    }

    @AfterEach
    void stop() throws IOException {
        watch.close();
        pids().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    }

    private String prefix() {
        return home.getFileName() + "/";
    }

    private void set(String name, String value) {
        client.set(prefix() + name, value.getBytes(UTF_8));
    }

    private String commandLine(String options) {
        return "exec '" + Program.LAUNCHER + "' watch " + prefix() + " --timeout 5m --node " + daemon.address()
                + " --write out " + options;
    }

    /// Like a service, the watcher has no terminal.
    private void start(String options) {
        watch = Program.start(home, "env", "--default-signal=HUP", "setsid", "sh", "-c", commandLine(options));
    }

    private void awaitFile(String path, String content) {
        await().ignoreExceptions().until(() -> Files.readString(home.resolve(path)), content::equals);
    }

    private void awaitLog(String text) {
        await().untilAsserted(() -> assertThat(watch.errorLines()).anyMatch(line -> line.contains(text)));
    }

    private String result() {
        return client.get("rumor-watch/" + prefix() + "n1")
                .flatMap(value -> value.text())
                .orElse("");
    }

    private List<Long> pids() throws IOException {
        Path file = home.resolve("pids");
        return Files.exists(file)
                ? Files.readAllLines(file).stream().map(Long::valueOf).toList()
                : List.of();
    }

    /// A process that has ended has no command, even if no parent has collected its exit code.
    private static boolean isRunning(long pid) {
        return ProcessHandle.of(pid).flatMap(each -> each.info().command()).isPresent();
    }

    private void awaitEndOfChildren() {
        await().untilAsserted(() -> assertThat(pids()).noneMatch(WatchApplyIT::isRunning));
    }

    /// One child has lost its parent, and the other one has left the process group.
    @ParameterizedTest
    @CsvSource({"TERM, true", "KILL, trap \"\" TERM"})
    void theCommandAndItsChildrenEndWithTheWatcher(String signal, String first) {
        set("a", "1");
        start("--halt-on-failure 1 --exec '" + first
                + "; exec >>pids; (sleep 600 & echo $!); setsid sleep 600 & echo $!; echo $$; wait'");
        await().until(() -> pids().stream().filter(WatchApplyIT::isRunning).count() == 3);
        watch.signal(signal);
        if (signal.equals("TERM")) {
            awaitLog("a second signal stops it");
            watch.signal(signal);
        }
        watch.exitCode();
        awaitEndOfChildren();
        assertThat(result()).isEmpty();
    }

    @Test
    void aCommandKeepsTheTerminalAndEndsAfterTheSecondCtrlC() throws IOException {
        set("a", "1");
        String line = commandLine("--exec 'exec </dev/tty >>pids; sleep 600 & echo $!; echo $$; wait'");
        watch = Program.start(home, "script", "--quiet", "--command", line, "/dev/null");
        await().until(() -> pids().size() == 2);
        watch.input().write(3);
        watch.input().flush();
        await().until(() -> watch.outputLines().toString().contains("a second signal stops it"));
        assertThat(pids()).allMatch(WatchApplyIT::isRunning);
        watch.input().write(3);
        watch.input().flush();
        watch.exitCode();
        awaitEndOfChildren();
    }

    @Test
    void sigtermLetsTheChangeFinish() throws IOException {
        set("a", "1");
        start("--halt-on-failure 1 --exec 'echo $$ >pids; until [ -e go ]; do sleep 0.1; done'");
        await().until(() -> !pids().isEmpty());

        watch.signal("TERM");
        awaitLog("waiting up to 45 s");
        Files.createFile(home.resolve("go"));

        assertThat(watch.exitCode()).isEqualTo(143);
        assertThat(result()).endsWith(" ok");
        assertThat(home.resolve("out/a")).hasContent("1");
    }

    @Test
    void aDaemonOfAFinishedCommandStays() throws IOException {
        set("a", "1");
        start("--halt-on-failure 1 --exec 'sleep 600 & echo $! >pids'");
        await().until(() -> result().endsWith(" ok"));
        watch.stop();
        assertThat(pids()).hasSize(1).allMatch(WatchApplyIT::isRunning);
    }

    /// The daemon writes more than a pipe can hold.
    @Test
    void aDaemonCanStillWriteAfterItsWatcherWasKilled() throws IOException {
        set("a", "1");
        start("--exec '(until [ -e go ]; do sleep 0.1; done; seq 50000 && seq 50000 >&2 && echo ok >done) &"
                + " echo $! >pids; false'");
        awaitLog("failed: the command ended with exit code 1");
        List<Long> helpers = ProcessHandle.of(watch.pid())
                .orElseThrow()
                .children()
                .map(ProcessHandle::pid)
                .toList();
        watch.close();
        Files.createFile(home.resolve("go"));
        awaitFile("done", "ok\n");
        await().untilAsserted(() -> assertThat(helpers).isNotEmpty().noneMatch(WatchApplyIT::isRunning));
        assertThat(watch.outputLines()).hasSize(50_000);
        assertThat(watch.errorLines()).hasSize(50_001);
    }

    @Test
    void aRevertDeletesAFileWhileTheWatcherAndTheProgramAreDown() throws IOException {
        set("deleted", "1");
        Instant before = client.get(prefix() + "deleted").orElseThrow().time();
        await().until(() -> Instant.now().isAfter(before.plusMillis(1)));
        set("reverted", "1");
        start("--halt-on-failure 1");
        await().until(() -> result().endsWith(" ok"));
        watch.stop();
        assertThat(daemon.startCommand("revert", "--prefix", prefix(), "--to", before.toString())
                        .exitCode())
                .isZero();
        client.delete(prefix() + "deleted");

        start("--halt-on-failure 1 --retry --spread 10ms --exec 'test -e up'");
        awaitLog("the reverted files stay");
        // The log comes before the result, which is until then the "ok" of the first watcher.
        await().until(this::result, text -> text.endsWith("the reverted files stay"));
        assertThat(home.resolve("out/reverted")).doesNotExist();
        awaitFile("out/deleted", "1");
        Files.createFile(home.resolve("up"));
        await().until(() -> result().endsWith(" ok"));
        assertThat(home.resolve("out/deleted")).doesNotExist();
    }

    @Test
    void aTimeoutStopsTheChildrenAndLaterChangesApply() {
        set("a", "stuck");
        start("--exec-timeout 500ms --retry"
                + " --exec 'if grep -q stuck out/a; then sleep 600 & echo $! >>pids; wait; fi'");
        await().until(() -> !pids().isEmpty());
        set("a", "repaired");
        awaitFile("out/a", "repaired");
        awaitLog("the command did not end within 500 ms");
        awaitEndOfChildren();
    }

    @Test
    void theOptionsOfTheUnitRepeatAChangeWithoutWithdrawingItsFailure() throws IOException {
        String options = Checkout.read("deploy/systemd/rumor-watch@.service")
                .replaceAll("(?s).*ExecStart=rumor watch (.*) \\$RUMOR_WATCH.*", "$1");
        assertThat(options).contains("--exec-timeout");
        set("a", "1");
        start(options + " --halt-on-failure 1 --exec 'test -e repaired'");
        String failure = await().until(this::result, text -> text.contains("failed: "));
        String otherHost = "rumor-watch/" + prefix() + "n2";
        client.set(otherHost, failure.getBytes(UTF_8));
        // The second line shows that the first halted attempt has ended.
        await().untilAsserted(() -> assertThat(watch.errorLines())
                .filteredOn(line -> line.contains("halted: the change has failed on n2"))
                .hasSizeGreaterThan(1));
        assertThat(result()).isEqualTo(failure);
        Files.createFile(home.resolve("repaired"));
        client.delete(otherHost);
        await().until(() -> result().endsWith(" ok"));
        assertThat(home.resolve("out/a")).hasContent("1");
        assertThat(watch.errorLines().toString()).containsSubsequence("next attempt in 1 s", "next attempt in 2 s");
    }

    @Test
    void theFileOfTheLastKeyIsDeletedAfterARestart() {
        set("a", "1");
        start("--halt-on-failure 1");
        await().until(() -> result().endsWith(" ok"));
        watch.stop();
        client.delete(prefix() + "a");
        assertThat(home.resolve("out/a")).exists();
        start("");
        await().until(() -> Files.notExists(home.resolve("out/a")));
    }

    @Test
    void aMountedFileIsOverwrittenAndAFullDiskUndoesTheWholeChange() {
        set("hosts", "new");
        String mounts = "mkdir -p out/small; echo a longer text >real; : >out/hosts; mount --bind real out/hosts;"
                + " mount -t tmpfs -o size=4k none out/small; ";
        watch = Program.start(home, "unshare", "--map-root-user", "--mount", "sh", "-ec", mounts + commandLine(""));
        awaitFile("real", "new");
        client.delete(prefix() + "hosts");
        set("other", "1");
        awaitFile("out/other", "1");
        awaitLog("skipped the key '" + prefix() + "hosts'");
        set("small/large", "x".repeat(100_000));
        awaitLog("failed: cannot write " + home.resolve("out/small/large"));
        set("other", "2");
        await().until(() -> watch.errorLines().stream()
                        .filter(line -> line.contains("failed: "))
                        .count()
                == 2);
        assertThat(home.resolve("out/other")).hasContent("1");
        assertThat(home.resolve("out/.rumor-watch-new")).doesNotExist();
    }

    /// Only the second token may read the key `b`, so it causes a reset.
    @Test
    void sighupUsesANewTokenAndSurvivesAnInvalidOne() throws IOException {
        Path secret = Files.writeString(home.resolve("secret"), ClusterSecrets.generate());
        String[] security = {"--secret-file=" + secret, "--access-file=" + home.resolve("access")};
        Path token = token("first", "get a", security);
        Path second = token("second", "admin", security);
        int port = DaemonProcess.freePorts(1).getFirst();
        try (DaemonProcess secured = new DaemonProcess(home, "n1", port, List.of(), security)) {
            secured.start().awaitReady();
            ConnectOptions options = new ConnectOptions(Duration.ofMinutes(5), Credentials.token(second));
            try (RumorClient admin = RumorClient.connect(Address.parse(secured.address()), options)) {
                admin.set("a", "1".getBytes(UTF_8));
                String line = "exec \"$0\" watch --timeout 5m --token-file '" + token + "' --node " + secured.address();
                watch = Program.start(
                        home, "env", "--default-signal=HUP", "sh", "-c", line, Program.LAUNCHER.toString());
                await().until(() -> watch.outputLines().contains("a  1"));
                Files.writeString(token, "incomplete");
                watch.signal("HUP");
                awaitLog("cannot connect again after SIGHUP");
                admin.set("a", "2".getBytes(UTF_8));
                await().until(() -> watch.outputLines().contains("a  2"));
                Files.write(token, Files.readAllBytes(second));
                watch.signal("HUP");
                awaitLog("reloaded after SIGHUP");
                admin.set("b", "3".getBytes(UTF_8));
                await().until(() -> watch.outputLines().contains("b  3"));
                awaitLog("reset: all current values follow");
                assertThat(watch.outputLines()).containsExactly("a  1", "a  2", "a  2", "b  3");
            }
        }
    }

    @Test
    void usageShowsEachResultAndSharesOutputOnlyOnRequest() throws IOException {
        Path secret = Files.writeString(home.resolve("secret"), ClusterSecrets.generate());
        String[] security = {"--secret-file=" + secret, "--access-file=" + home.resolve("access")};
        Path reader = token("reader", "get a", security);
        Path admin = token("operator", "admin", security);
        String command = "--exec=cat '" + home + "/out/a'; grep -q good '" + home + "/out/a'";
        try (DaemonProcess secured =
                new DaemonProcess(home, "n1", DaemonProcess.freePorts(1).getFirst(), List.of(), security)) {
            secured.start().awaitReady();
            assertThat(secured.startCommand("set", "--token-file=" + admin, "a/a", "bad")
                            .exitCode())
                    .isZero();
            watch = secured.startCommand("watch", "a/", "--token-file=" + reader, "--write=" + home + "/out", command);
            awaitResult(secured, admin, CommandState.FAILED, "bad");
            awaitResult(secured, reader, CommandState.FAILED, "");
            watch.stop();

            watch = secured.startCommand(
                    "watch", "a/", "--token-file=" + reader, "--write=" + home + "/out", command, "--share-output");
            awaitResult(secured, reader, CommandState.FAILED, "bad");
            secured.kill();
            secured.start().awaitReady();
            awaitResult(secured, reader, CommandState.FAILED, "bad");
            assertThat(secured.startCommand("set", "--token-file=" + admin, "a/a", "good")
                            .exitCode())
                    .isZero();
            awaitResult(secured, reader, CommandState.APPLIED, "");
            await().until(watch::outputLines, List.of("badgood")::equals);
        }
    }

    private static void awaitResult(DaemonProcess node, Path token, CommandState state, String output) {
        ConnectOptions options = new ConnectOptions(Duration.ofMinutes(5), Credentials.token(token));
        try (RumorClient asking = RumorClient.connect(Address.parse(node.address()), options)) {
            await().untilAsserted(() -> assertThat(asking.usage("a/a", false).hosts().getFirst().clients().stream()
                            .flatMap(each -> each.command().stream()))
                    .anyMatch(each -> each.state() == state && each.output().equals(output)));
        }
    }

    private Path token(String name, String rights, String[] files) {
        try (Program token = Program.startCommand(home, "token", "--as", name, "--allow", rights, files[0], files[1])) {
            assertThat(token.exitCode()).isZero();
            return token.output();
        }
    }

    @Test
    void sighupRestoresTheFilesAndRunsTheCommand() throws IOException {
        set("a", "1");
        set("b", "2");
        start("--halt-on-failure 1 --exec 'cat out/a out/b >>runs'");
        await().until(() -> result().endsWith(" ok"));
        Files.delete(home.resolve("out/a"));
        Files.writeString(home.resolve("out/b"), "edited");
        watch.signal("HUP");
        awaitFile("runs", "1212");
        awaitLog("reloaded after SIGHUP");
        set("a", "3");
        awaitFile("runs", "121232");
    }

    /// Otherwise, `pgrep -f NAME` would find them, and `pkill -f NAME` would end them.
    @Test
    void neitherTheWatcherNorItsShellShowsTheCommand() {
        set("a", "1");
        start("--exec 'cat /proc/$$/cmdline /proc/$PPID/cmdline >seen; env >variables\nprintf \"a  *\" >billing'");
        awaitFile("billing", "a  *");
        assertThat(home.resolve("seen")).content().contains("watch", prefix()).doesNotContain("billing");
        assertThat(home.resolve("variables")).content().doesNotContain("RUMOR_ARGUMENT", "RUMOR_SCRIPT");
    }
}
