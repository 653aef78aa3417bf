package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the stop of a real `rumor tail --temporary` means for the waits, and which process succeeds it.
@Tag("processes")
class SidecarIT {

    private static final int CTRL_C = 3;

    @AutoClose
    private DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    private final List<Program> programs = new ArrayList<>();

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of()).start();
        daemon.awaitReady();
        host = new JobHost(directory.resolve("host"), daemon);
    }

    @AfterEach
    void stopPrograms() {
        programs.forEach(Program::close);
    }

    private String tail(String options) {
        return "exec '%s' tail --node=%s --consumer=purge --temporary --topic=cache %s"
                .formatted(Program.LAUNCHER, daemon.address(), options);
    }

    /// Returns when the sidecar has handled a record, which shows that it is ready for signals.
    private Program start(String file, String... arguments) {
        Program program = Program.start(host.home, file, arguments);
        programs.add(program);
        String mark = "ready" + programs.size();
        await().untilAsserted(() -> {
            broadcast(mark);
            assertThat(program.output()).content().contains(mark);
        });
        return program;
    }

    private Program startService(String options) {
        return start("setsid", "sh", "-c", tail(options));
    }

    private String broadcast(String text) {
        return host.rumor("broadcast", "--topic=cache", text).strip();
    }

    private void awaitEnd() {
        await().untilAsserted(() -> assertThat(host.run("consumers").text()).doesNotContain("purge"));
    }

    /// Some supervisors send SIGINT.
    @ParameterizedTest
    @ValueSource(strings = {"TERM", "INT"})
    void aStoppedSidecarCountsUntilItStartsAgain(String signal) {
        Program first = startService("--exec=cat");
        first.signal(signal);
        assertThat(first.exitCode()).isZero();
        assertThat(first.errorLines()).last().asString().contains("waits for it fail", "--stops-after-program");
        String id = broadcast("meanwhile");
        assertThat(host.run("status", id, "--wait=handled", "--within=4s").expect(4))
                .contains("purge");

        Program second = startService("--exec=cat");
        host.rumor("status", id, "--wait=handled", "--within=2m");
        assertThat(second.output()).content().contains("meanwhile");
    }

    @Test
    void anotherSidecarOfTheHostIsNoSuccessor() {
        startService("--exec='cat # shop'").close();
        await().untilAsserted(() -> assertThat(host.rumor("consumers")).contains("stopped"));
        startService("--exec='cat # blog'");

        host.run("broadcast", "--topic=cache", "/prices", "--wait=handled", "--within=4s")
                .expect(4);
    }

    @Test
    void aSidecarThatStopsAfterItsProgramEnds() {
        Program sidecar = startService("--exec=cat --stops-after-program");
        sidecar.stop();
        assertThat(sidecar.errorLines()).last().asString().contains("no longer count");
        awaitEnd();
    }

    @Test
    void ctrlCEndsASidecar() throws IOException {
        String script = ExternalTool.required("script").name();
        Program terminal = start(script, "--quiet", "--command", tail("--exec=cat"), "/dev/null");
        terminal.input().write(CTRL_C);
        terminal.input().flush();
        terminal.exitCode();
        assertThat(terminal.output()).content(UTF_8).contains("no longer count");
        awaitEnd();
    }
}
