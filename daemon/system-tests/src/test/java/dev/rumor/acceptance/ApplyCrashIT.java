package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A job has a complete set of files after a signal at any step, and on a full disk. Needs util-linux.
@NullMarked
@Tag("jobs")
class ApplyCrashIT {

    private static final int FILES = 100;
    private static final int FILE_BYTES = 12_000;

    private static final String JOB = """
        sources = ["app/"]
        directory = "%1$s"
        identity = "../identity"
        allow_unsigned = true
        check = "'%2$s' check"
        reload = "'%2$s' reload"
        confirm = "'%2$s' confirm"
        confirm_timeout = "1h"
        """;

    /// Waits while the file `pause-STEP` exists.
    private static final String STEP = """
        echo $1 >>steps
        while [ -e pause-$1 ]; do echo $1 >paused; sleep 0.1; done
        """;

    @AutoClose
    private static DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    @BeforeAll
    static void startDaemon(@TempDir Path directory) {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of());
        daemon.start().awaitReady();
    }

    @BeforeEach
    void createJob(@TempDir Path home) throws IOException {
        host = new JobHost(home, daemon);
        ExternalTool.required("age-keygen").run("", "-o", host.path("identity"));
        host.install("step", STEP);
        host.install("age", "bin/step decrypt; exec age \"$@\"");
        host.write("jobs/app.toml", JOB.formatted("../out", host.path("bin/step")));
    }

    /// Each version also has one file that the other one lacks.
    private static Map<String, String> files(String version) {
        Map<String, String> files = new TreeMap<>(Map.of("only-" + version, version, "secret", version));
        for (int k = 0; k < FILES; k++) {
            files.put("file" + k, version.repeat(FILE_BYTES / version.length()));
        }
        return files;
    }

    private void publish(String version) throws IOException {
        for (Map.Entry<String, String> file : files(version).entrySet()) {
            host.write(version + "/" + file.getKey(), file.getValue());
        }
        host.delete(version + "/secret");
        new ExternalTool("age")
                .run(version, "-e", "-i", host.path("identity"), "-o", host.path(version + "/secret.age"));
        host.rumor("import", host.path(version), "--prefix=app/", "--prune");
    }

    private void assertFiles(Path directory, String version) {
        Map<String, String> expected = files(version);
        assertThat(directory.toFile().list((_, name) -> !name.equals(".rumor-watch")))
                .as(host::log)
                .hasSameElementsAs(expected.keySet());
        assertThat(expected.keySet())
                .filteredOn(name -> !contentOf(directory.resolve(name).toFile()).equals(expected.get(name)))
                .as("files that are not %s: %s", version, host.log())
                .isEmpty();
    }

    private int applyOnce(SmallDisk disk) {
        host.start(disk.enter(), "--once");
        return host.process().exitCode();
    }

    private void prepareChange() throws IOException {
        publish("old");
        host.rumor("apply", host.path("jobs"), "--once");
        publish("new");
    }

    private void interrupt(List<String> wrapper, String step, String signal) throws IOException {
        host.write("pause-" + step, "");
        host.start(wrapper);
        host.awaitFile("paused", step);
        host.process().signal(signal);
        if (signal.equals("TERM")) {
            host.awaitLog("a second signal stops it");
            host.process().signal(signal);
        }
        host.process().exitCode();
        host.delete("pause-" + step);
    }

    /// Without a daemon, a new installation cannot hide what the start itself does.
    private void assertFilesWithoutDaemon(String version) {
        String node = "--node=127.0.0.1:" + DaemonProcess.freePorts(1).getFirst();
        assertThat(JobHost.execute("apply", host.path("jobs"), "--once", node, "--timeout=1ms")
                        .code())
                .as("no connection, or no answer")
                .isIn(3, 4);
        assertFiles(host.home.resolve("out"), version);
    }

    private void assertNextStartLoads(String version) throws IOException {
        host.write("steps", "");
        host.rumor("apply", host.path("jobs"), "--once");
        assertFiles(host.home.resolve("out"), version);
        assertThat(host.read("steps").lines()).containsExactly("check", "reload", "confirm");
    }

    @ParameterizedTest
    @CsvSource({"decrypt, old", "check, old", "reload, new", "confirm, new"})
    void theNextStartUndoesAKilledStepUnlessTheReloadHasBegun(String step, String version) throws IOException {
        prepareChange();
        interrupt(List.of(), step, "KILL");

        assertFilesWithoutDaemon(version);
        assertNextStartLoads("new");
    }

    @Test
    void theNextStartUndoesAKilledInstallation() throws IOException {
        prepareChange();
        host.write("pause-check", ""); // for a signal that arrives after the last file
        host.start();
        await().pollInterval(Duration.ofMillis(1))
                .until(() -> host.read("out/file0").startsWith("new"));
        host.process().close();
        host.delete("pause-check");
        assertFilesWithoutDaemon("old");
        assertNextStartLoads("new");
    }

    @ParameterizedTest
    @CsvSource({"check, old", "confirm, new"})
    void aSecondSignalLeavesACompleteSetAndTheNextStartReloadsTheProgram(String step, String version)
            throws IOException {
        prepareChange();
        interrupt(List.of(), step, "TERM");

        assertFiles(host.home.resolve("out"), version);
        publish("old");
        assertNextStartLoads("old");
    }

    @Test
    void aFullDiskLeavesACompleteSet() throws IOException {
        host.write("jobs/app.toml", JOB.formatted("../disk/data", host.path("bin/step")));
        try (SmallDisk disk = new SmallDisk(host.home)) {
            publish("old");
            assertThat(applyOnce(disk)).as(host::log).isZero();
            publish("new");
            // The space ends before the first file, between the files, and in their private copy.
            for (int freeFiles : List.of(0, FILES / 2, FILES * 3 / 2)) {
                disk.leaveFree((long) freeFiles * FILE_BYTES);
                assertThat(applyOnce(disk)).as(host::log).isOne();
                assertThat(host.log()).containsIgnoringCase("no space");
                assertFiles(disk.data(), "old");
            }

            disk.free();
            interrupt(disk.enter(), "reload", "KILL");
            disk.leaveFree(0);
            assertThat(applyOnce(disk)).as(host::log).isOne();
            assertFiles(disk.data(), "old");

            disk.leaveFree(0);
            host.start(disk.enter());
            host.awaitFinding("space");
            disk.free();
            host.awaitLog("applied revision");
            assertFiles(disk.data(), "new");
        }
    }
}
