package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Commands of `rumor apply` that outlast a signal, a change of their file, their runner or their daemon.
@Tag("jobs")
class RunningCommandsIT {

    @AutoClose
    private DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    @BeforeEach
    void start(@TempDir Path home) throws IOException {
        daemon = new DaemonProcess(home, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.start().awaitReady();
        host = new JobHost(home, daemon);
        host.install("slow", "printf \"($2\" >>$1; until [ -e go ]; do sleep 0.1; done; printf ')' >>$1");
    }

    private void writeJobs(String version) throws IOException {
        host.write("jobs/ops.toml", "topics = ['ops']\nattempts = 1\nexec = 'slow handled " + version + "'\n");
        host.write(
                "jobs/app.toml",
                "sources = ['app/']\ndirectory = '../app'\nreload = 'slow reloaded " + version + "'\n");
    }

    /// Returns the id of the record.
    private String beginCommands() throws IOException {
        writeJobs("a");
        host.rumor("set", "app/rate", "1");
        host.start();
        await().until(() -> host.rumor("consumers").matches("(?s).*ops +running.*"));
        String id = host.rumor("broadcast", "--topic=ops", "x").strip();
        host.awaitFile("handled", "(a");
        host.awaitFile("reloaded", "(a");
        return id;
    }

    private void awaitHandled(String id) {
        host.rumor("status", id, "--wait=handled", "--within=" + TestTimeout.OPTION);
    }

    private void assertNothingIsRepeated(String next) throws IOException {
        awaitHandled(host.rumor("broadcast", "--topic=ops", "y").strip());
        host.rumor("set", "app/rate", "2", "--wait=handled", "--within=" + TestTimeout.OPTION);
        assertThat(List.of(host.read("handled"), host.read("reloaded"))).containsOnly("(a)(" + next + ")");
    }

    @Test
    void sigtermLetsTheCommandsFinishAndTheirResultOutlastsARestartOfTheDaemon() throws IOException {
        String id = beginCommands();
        daemon.kill();

        host.process().signal("TERM");
        host.awaitLog("waiting up to 45 s");
        host.write("go", "");
        host.awaitFile("handled", "(a)");
        daemon.start().awaitReady();

        assertThat(host.process().exitCode()).isEqualTo(143);
        awaitHandled(id);
        host.start();
        assertNothingIsRepeated("a");
    }

    @Test
    void aChangedFileWaitsForItsCommand() throws IOException {
        String id = beginCommands();

        for (String version : List.of("b", "c")) {
            writeJobs(version);
            host.process().signal("HUP");
            int count = version.charAt(0) - 'a';
            await().until(() -> host.log().split("reloaded after SIGHUP", -1).length > count);
        }
        host.write("go", "");

        awaitHandled(id);
        assertNothingIsRepeated("c");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    void sendersContinueTheirWaitsAfterARestartOfTheirDaemon(String signal) throws IOException {
        String id = beginCommands();
        String[] wait = {"--wait=handled", "--within=" + TestTimeout.OPTION};
        try (Program broadcast = daemon.startCommand("broadcast", "--topic=ops", "y", wait[0], wait[1]);
                Program set = daemon.startCommand("set", "app/rate", "2", wait[0], wait[1])) {
            await().until(() ->
                    !broadcast.outputLines().isEmpty() && !set.outputLines().isEmpty());

            daemon.signal(signal);
            daemon.exitCode();
            host.write("go", "");
            daemon.start().awaitReady();

            for (Program sender : List.of(broadcast, set)) {
                assertThat(sender.exitCode()).as("%s", sender.errorLines()).isZero();
                assertThat(sender.outputLines()).contains("handled on 1 of 1 hosts");
            }
        }
        awaitHandled(id);
        assertThat(host.read("handled")).isEqualTo("(a)(a)");
    }

    /// The job applies the empty state of the new daemon, which must not count as the change.
    @Test
    void aWaitForJobsDoesNotContinueAtADaemonWithOtherData(@TempDir Path other) throws IOException {
        beginCommands();
        try (Program set = daemon.startCommand(
                        "set", "app/rate", "2", "--wait=handled", "--within=" + TestTimeout.OPTION);
                DaemonProcess empty = new DaemonProcess(
                        other, "n1", Address.parse(daemon.address()).port(), List.of())) {
            await().until(() -> !set.outputLines().isEmpty());
            set.signal("STOP");
            daemon.kill();
            host.write("go", "");
            empty.start().awaitReady();
            set.signal("CONT");
            await().untilAsserted(() ->
                    assertThat(set.errorLines()).anyMatch(line -> line.contains("not back with its data")));
            empty.kill();
            daemon.start().awaitReady();
            assertThat(set.exitCode()).as("%s", set.errorLines()).isZero();
        }
    }

    /// A failed reload runs again for the return to the previous files.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            directory = '../app' | kill -9 $PPID; sleep 600 | 137 | ..
            directory = '../app' | kill $PPID; exit 1       | 143 | ....
            ""                   | kill -9 $PPID; sleep 600 | 137 | ..
            ""                   | kill $PPID               | 143 | ..
            """)
    void aReloadThatEndsItsRunnerIsRepeatedOnce(String directory, String command, int code, String runs)
            throws IOException {
        host.write(
                "jobs/app.toml", "sources = ['app/']\nreload = 'printf . >>reloaded; " + command + "'\n" + directory);
        host.rumor("set", "app/rate", "1");
        List<String> environment = List.of("env", "XDG_STATE_HOME=" + host.path("state"));

        for (int run = 0; run < 2; run++) {
            host.start(environment);
            assertThat(host.process().exitCode()).isEqualTo(code);
        }
        host.start(environment);

        host.awaitFinding("interrupted twice");

        await().untilAsserted(() -> assertThat(host.rumor("consumers")).contains("failing: reload: interrupted twice"));
        assertThat(host.read("reloaded")).isEqualTo(runs);
    }
}
