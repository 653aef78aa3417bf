package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// SIGHUP from an operator, and from a terminal that closes.
@Tag("clusters")
class HangupIT {

    @TempDir
    private Path directory;

    @Test
    void aDaemonReadsItsFilesAndContinues() throws IOException {
        try (Program init = Program.start(directory, Program.LAUNCHER.toString(), "init", ".")) {
            assertThat(init.exitCode()).isZero();
        }
        String settings = "listen=127.0.0.1:0\nephemeral=true\nsecret-file=cluster.secret\naccess-file=access\n";
        Path file = Files.writeString(directory.resolve("settings"), settings);
        try (Program daemon = Program.start(directory, Program.LAUNCHER.toString(), "daemon", "--config=settings")) {
            awaitLog(daemon, "starting Rumor");
            hangUp(daemon, "no setting has changed");

            Files.writeString(directory.resolve("access"), "# no clients\n");
            Files.writeString(file, settings + "fanout=7\n");
            hangUp(daemon, "these changed settings need a restart: fanout");
            assertThat(daemon.errors()).content().containsPattern("reloaded \\S*access");

            Files.writeString(file, settings + "fanuot=7\n");
            hangUp(daemon, "unknown setting fanuot");
            Files.delete(file);
            hangUp(daemon, "SIGHUP: cannot read");

            daemon.stop();
            assertThat(daemon.exitCode()).isZero();
        }
    }

    private static void hangUp(Program daemon, String message) {
        daemon.signal("HUP");
        awaitLog(daemon, message);
    }

    private static void awaitLog(Program program, String message) {
        await().until(() ->
                !program.isAlive() || Files.readString(program.errors()).contains(message));
        assertThat(program.errors()).content().contains(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon --listen 127.0.0.1:0", "cluster --nodes 1 --base-port 0"})
    void aCommandEndsWhenItsTerminalCloses(String command) throws IOException {
        String script = ExternalTool.required("script").name();
        String line = "exec '" + Program.LAUNCHER + "' " + command + " --ephemeral";
        ProcessHandle rumor;
        try (Program terminal = Program.start(directory, script, "--quiet", "--command", line, "/dev/null")) {
            await().until(() ->
                    !terminal.isAlive() || Files.readString(terminal.output()).contains("ready on"));
            assertThat(terminal.output()).content().contains("ready on");
            rumor = ProcessHandle.of(terminal.pid())
                    .orElseThrow()
                    .children()
                    .findFirst()
                    .orElseThrow();
        }
        try {
            // An ended process counts as alive until init collects it, but it has no arguments.
            await().until(() -> rumor.info().arguments().isEmpty());
        } finally {
            rumor.destroyForcibly();
        }
    }
}
