package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.rumor.TestCommands;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.node.TestTimeout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The directory of a host, and the process that runs the jobs in its subdirectory `jobs`.
@NullMarked
final class JobHost implements AutoCloseable {

    /// @param text the standard output and the standard error
    record Result(int code, String text) {

        String expect(int expectedCode) {
            assertThat(code).as(text).isEqualTo(expectedCode);
            return text;
        }
    }

    final Path home;

    private final List<String> connection;
    private @Nullable Program process;

    /// @param credentials options for all commands
    JobHost(Path home, DaemonProcess daemon, String... credentials) throws IOException {
        this.home = Files.createDirectories(home);
        connection = new ArrayList<>(List.of("--node=" + daemon.address(), "--timeout=" + TestTimeout.OPTION));
        connection.addAll(List.of(credentials));
    }

    /// Runs a command in this JVM, without the options of a host.
    static Result execute(String... arguments) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        int code = TestCommands.execute(Stdio.of(InputStream.nullInputStream(), output, output), arguments);
        return new Result(code, output.toString(UTF_8));
    }

    Result run(String... arguments) {
        return execute(Stream.concat(Stream.of(arguments), connection.stream()).toArray(String[]::new));
    }

    /// Returns the output of a command that must succeed.
    String rumor(String... arguments) {
        return run(arguments).expect(0);
    }

    String path(String name) {
        return home.resolve(name).toString();
    }

    Path write(String name, String content) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content);
    }

    String read(String name) {
        return contentOf(home.resolve(name).toFile());
    }

    void delete(String name) throws IOException {
        Files.delete(home.resolve(name));
    }

    /// Adds a program to the PATH of the jobs. It runs in the directory of the host.
    void install(String name, String script) throws IOException {
        Path file = write(
                "bin/" + name, "#!/bin/sh\ncd '%s'\nPATH='%s'\n%s\n".formatted(home, System.getenv("PATH"), script));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    void start() {
        start(List.of());
    }

    /// Like a service, the process has no terminal.
    ///
    /// @param wrapper a command that runs its arguments
    void start(List<String> wrapper, String... options) {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of("env", "PATH=" + path("bin") + ":" + System.getenv("PATH")));
        command.addAll(List.of(Program.LAUNCHER.toString(), "apply", path("jobs")));
        command.addAll(connection);
        command.addAll(List.of(options));
        process = Program.start(home, "setsid", command.toArray(String[]::new));
    }

    Program process() {
        return Objects.requireNonNull(process);
    }

    String log() {
        return contentOf(process().errors().toFile());
    }

    void awaitLog(String... parts) {
        await().untilAsserted(() -> assertThat(log()).contains(parts));
    }

    void awaitFile(String name, String content) {
        await().untilAsserted(() -> assertThat(home.resolve(name)).as(this::log).hasContent(content));
    }

    void awaitFinding(String... parts) {
        await().untilAsserted(() -> assertThat(run("doctor").text()).contains(parts));
    }

    void awaitNoFinding() {
        await().untilAsserted(() -> assertThat(run("doctor", "--json").text())
                .contains("\"findings\"")
                .doesNotContain("\"watcher\""));
    }

    @Override
    public void close() {
        if (process != null) {
            process.stop();
        }
    }
}
