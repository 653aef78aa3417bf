package dev.rumor.containers;

import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs `deploy/compose.yaml` as a separate project with the image of this build, and on free ports.
/// Closing removes the containers and their volumes.
final class Compose implements AutoCloseable {

    private final List<String> command;
    private final Map<String, String> environment;

    private Compose(List<String> command, RumorImage image) {
        this.command = command;
        this.environment = Map.of(
                "COMPOSE_PROJECT_NAME",
                "rumor-it-" + ProcessHandle.current().pid(),
                "RUMOR_IMAGE",
                image.name(),
                "PROMETHEUS_PORT",
                "0",
                "TRAEFIK_PORT",
                "0",
                "CONSUL_PORT",
                "0",
                "DNS_PORT",
                "0",
                "DNS_NETWORK",
                "198.19." + ProcessHandle.current().pid() % 256);
    }

    /// Uses `docker-compose` if `docker` has no `compose` command.
    static Compose up(RumorImage image) {
        return up(new Compose(command(), image), "up", "--detach");
    }

    /// Starts only one daemon of the service `rumor`, to save time.
    static Compose upWithProfile(RumorImage image, String profile) {
        List<String> command = Stream.concat(command().stream(), Stream.of("--profile", profile))
                .toList();
        return up(new Compose(command, image), "up", "--detach", "--scale", "rumor=1");
    }

    private static Compose up(Compose compose, String... arguments) {
        try {
            compose.run(arguments);
            return compose;
        } catch (Docker.CommandFailedException e) {
            compose.close();
            throw e;
        }
    }

    private static List<String> command() {
        Optional<List<String>> available = Stream.of(List.of("docker", "compose"), List.of("docker-compose"))
                .filter(Compose::isAvailable)
                .findFirst();
        if (!Docker.REQUIRED) {
            assumeThat(available)
                    .as("docker-compose is not installed: compose.yaml is not tested")
                    .isPresent();
        }
        return available.orElseThrow(
                () -> new IllegalStateException("REQUIRE_DOCKER is true, but docker-compose is not installed"));
    }

    private static boolean isAvailable(List<String> command) {
        try {
            Docker.execute(Stream.concat(command.stream(), Stream.of("version")).toList(), Map.of());
            return true;
        } catch (Docker.CommandFailedException | UncheckedIOException missing) {
            return false;
        }
    }

    String run(String... arguments) {
        return Docker.execute(
                Stream.of(command, List.of("-f", "deploy/compose.yaml"), List.of(arguments))
                        .flatMap(List::stream)
                        .toList(),
                environment);
    }

    /// The address of a container port on this host.
    ///
    /// @param index starts at 1
    String address(String service, int index, int port) {
        return run("port", "--index=" + index, service, "" + port);
    }

    /// Runs `rumor` in the daemon with this index.
    String rumor(int index, String... arguments) {
        return run(Stream.concat(Stream.of("exec", "-T", "--index=" + index, "rumor", "rumor"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    /// The container ids of the daemons.
    List<String> daemons() {
        return run("ps", "-q", "rumor").lines().toList();
    }

    @Override
    public void close() {
        run("down", "--volumes", "--timeout", "5");
    }
}
