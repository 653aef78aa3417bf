package dev.rumor.containers;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A second Docker engine that a test can restart. It has its own network namespace, so it does not change the bridges
/// and packet filters of the machine. It needs Linux, `dockerd`, `ip`, and root or sudo without a password.
final class PrivateEngine implements AutoCloseable {

    private static final String START = """
            cd "$0"
            echo '{}' >daemon.json
            exec unshare --net --mount sh -ec 'ip link set lo up; exec "$@"' engine \
                dockerd --config-file "$0/daemon.json" --host "unix://$0/socket" \
                --pidfile "$0/pid" --data-root "$0/data" --exec-root "$0/run" \
                --containerd-namespace "${0##*/}" --containerd-plugins-namespace "${0##*/}.plugins" >>log 2>&1
            """;

    private final Path directory;
    private Process process;

    PrivateEngine() throws IOException {
        try {
            Docker.execute(asRoot("command -v dockerd && unshare --net ip link", "check"), Map.of());
        } catch (RuntimeException unavailable) {
            if (Docker.REQUIRED) {
                throw unavailable;
            }
            abort("a second engine cannot run here: " + unavailable.getMessage());
        }
        // The path of a socket has at most 107 bytes, and /tmp may not allow devices.
        directory = Files.createTempDirectory(Path.of("/var/tmp"), "rumor-it-");
    }

    /// The value for `DOCKER_HOST`.
    String host() {
        return "unix://" + directory.resolve("socket");
    }

    void start() throws IOException {
        process = new ProcessBuilder(asRoot(START, directory.toString())).start();
        await("the engine")
                .failFast(() -> {
                    if (!process.isAlive()) {
                        throw new AssertionError(Files.readString(directory.resolve("log")));
                    }
                })
                .ignoreExceptionsInstanceOf(Docker.CommandFailedException.class)
                .until(() -> !Docker.run("--host", host(), "version").isEmpty());
    }

    /// Copies an image from the engine of the machine.
    void load(RumorImage image) {
        Docker.execute(List.of("sh", "-c", "docker save $0 | docker --host $1 load", image.name(), host()), Map.of());
    }

    /// Stops the engine like the shutdown of a machine: it first sends SIGTERM to its containers.
    void stop() {
        if (process != null && process.isAlive()) {
            Docker.execute(asRoot("kill $(cat \"$0/pid\")", directory.toString()), Map.of());
            await("the end of the engine").until(() -> !process.isAlive());
        }
    }

    @Override
    public void close() {
        stop();
        Docker.execute(asRoot("rm -rf \"$0\"", directory.toString()), Map.of());
    }

    private static List<String> asRoot(String script, String argument) {
        List<String> command = new ArrayList<>();
        if (!"root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("sudo", "-n"));
        }
        command.addAll(List.of("sh", "-ec", script, argument));
        return command;
    }
}
