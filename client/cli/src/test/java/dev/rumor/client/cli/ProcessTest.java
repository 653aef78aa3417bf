package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.RumorClient;
import java.io.File;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Runs commands in a separate process, because the tests need real pipes, environment variables and locales.
class ProcessTest {

    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void broadcast() {
        fill(daemon);
    }

    /// Stores more than a pipe can buffer.
    static void fill(FakeDaemon daemon) {
        try (RumorClient client = RumorClient.connect(daemon.address(), Duration.ofMinutes(5))) {
            client.broadcast("", "grüße".getBytes(UTF_8));
            client.broadcastAsync("", Collections.nCopies(4000, new byte[1000])).join();
        }
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void readEndsSilentlyWhenThePipeIsClosed() throws Exception {
        Process read = rumor("read").start();
        try (InputStream out = read.getInputStream()) {
            assertThat(new String(out.readNBytes(8), UTF_8)).isEqualTo("grüße\n");
        }
        assertThat(new String(read.getErrorStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(read.waitFor()).isZero();
    }

    @Test
    void broadcastReportsItsLastLineWhenThePipeIsClosed() throws Exception {
        Process broadcast = rumor("broadcast").start();
        broadcast.getInputStream().close();
        try (OutputStream lines = broadcast.getOutputStream()) {
            lines.write("one\ntwo\n".getBytes(UTF_8));
        }
        assertThat(new String(broadcast.getErrorStream().readAllBytes(), UTF_8))
                .isEqualTo("rumor: the reader of the record ids has closed the pipe; stopped after line 2"
                        + " (--quiet prints no ids)\n");
        assertThat(broadcast.waitFor()).isEqualTo(1);
    }

    @Test
    void anInvalidAddressInTheEnvironmentIsReportedWithItsVariable() throws Exception {
        for (String invalid : List.of("no where", "127.0.0.1:1,no where", ",")) {
            ProcessBuilder read = rumor("read");
            read.environment().put("RUMOR_NODE", invalid);
            Process process = read.start();
            assertThat(new String(process.getErrorStream().readAllBytes(), UTF_8))
                    .startsWith("rumor: RUMOR_NODE: '" + (invalid.equals(",") ? "" : "no where")
                            + "' is not an address: use HOST");
            assertThat(process.waitFor()).isEqualTo(2);
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has a device that is always full")
    void readReportsAFullDisk() throws Exception {
        Process read = rumor("read").redirectOutput(new File("/dev/full")).start();
        assertThat(new String(read.getErrorStream().readAllBytes(), UTF_8))
                .isEqualTo("rumor: cannot write to standard output: No space left on device\n");
        assertThat(read.waitFor()).isEqualTo(1);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has a device that is always full")
    void broadcastReportsItsLastLineWhenTheDiskIsFull() throws Exception {
        Process broadcast =
                rumor("broadcast").redirectOutput(new File("/dev/full")).start();
        try (OutputStream lines = broadcast.getOutputStream()) {
            lines.write("one\ntwo\n".getBytes(UTF_8));
        }
        assertThat(new String(broadcast.getErrorStream().readAllBytes(), UTF_8))
                .isEqualTo("rumor: cannot write to standard output: No space left on device; stopped after line 2"
                        + " (--quiet prints no ids)\n");
        assertThat(broadcast.waitFor()).isEqualTo(1);
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux has a device that is always full")
    void tailReportsAFullDiskWithoutACursor() throws Exception {
        Process tail = rumor("tail", "--from", "start")
                .redirectOutput(new File("/dev/full"))
                .start();
        assertThat(new String(tail.getErrorStream().readAllBytes(), UTF_8))
                .isEqualTo("rumor: cannot write to standard output: No space left on device\n");
        assertThat(tail.waitFor()).isEqualTo(1);
    }

    @Test
    void standardInputDoesNotDependOnTheLocale() throws Exception {
        Process broadcast = rumor("broadcast").redirectOutput(Redirect.DISCARD).start();
        broadcast.getOutputStream().write("日本\n".getBytes(UTF_8));
        broadcast.getOutputStream().close();
        assertThat(broadcast.waitFor()).isZero();
        assertThat(daemon.payloads().get(daemon.payloads().size() - 1)).isEqualTo("日本".getBytes(UTF_8));
    }

    private ProcessBuilder rumor(String... command) {
        return rumor(daemon, command);
    }

    /// Uses the locale C, and the address of the daemon from the environment.
    static ProcessBuilder rumor(FakeDaemon daemon, String... command) {
        List<String> line = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-cp",
                System.getProperty("java.class.path"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        if (Runtime.version().feature() >= 24) {
            // Otherwise Java prints a warning about protobuf on standard error.
            line.add("--sun-misc-unsafe-memory-access=allow");
        }
        line.add(Cli.class.getName());
        line.addAll(List.of(command));
        ProcessBuilder process = new ProcessBuilder(line);
        process.environment().putAll(Map.of("RUMOR_NODE", daemon.address().toString(), "LC_ALL", "C"));
        return process;
    }
}
