package dev.rumor.containers;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.rumor.deploy.Checkout;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Runs a Compose file as a separate project, and on free ports. Closing removes the containers and their volumes.
final class Compose implements AutoCloseable {

    static final List<String> VERSION_1 = List.of("docker-compose");
    static final List<String> VERSION_2 = List.of("docker", "compose");
    static final Path SCALABLE = Checkout.ROOT.resolve("deploy/compose.yaml");

    private final List<String> command;
    private final Path file;
    private final Map<String, String> environment = new HashMap<>();

    Compose(List<String> program, Path file, String image) {
        requireInstalled(program);
        this.command = program;
        this.file = file;
        long process = ProcessHandle.current().pid();
        environment.put("COMPOSE_PROJECT_NAME", "rumor-it-" + process);
        environment.put("RUMOR_IMAGE", image);
        environment.put("DNS_NETWORK", "198.19." + process % 256);
        List.of("PROMETHEUS_PORT", "TRAEFIK_PORT", "CONSUL_PORT", "DNS_PORT", "SHOP1_PORT", "SHOP2_PORT", "SHOP3_PORT")
                .forEach(port -> environment.put(port, "0"));
    }

    Compose with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /// Starts `deploy/compose.yaml` with the image of this build.
    static Compose up(RumorImage image) {
        return up(new Compose(VERSION_2, SCALABLE, image.name()), "up", "--detach");
    }

    /// Starts only one daemon of the service `rumor`, to save time.
    static Compose upWithProfile(RumorImage image, String profile) {
        Compose compose = new Compose(VERSION_2, SCALABLE, image.name()).with("COMPOSE_PROFILES", profile);
        return up(compose, "up", "--detach", "--scale", "rumor=1");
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

    private static void requireInstalled(List<String> program) {
        try {
            Docker.execute(Stream.concat(program.stream(), Stream.of("version")).toList(), Map.of());
        } catch (Docker.CommandFailedException | UncheckedIOException missing) {
            if (Docker.REQUIRED) {
                throw missing;
            }
            abort(String.join(" ", program) + " is not installed");
        }
    }

    String run(String... arguments) {
        return Docker.execute(
                Stream.of(command, List.of("-f", file.toString()), List.of(arguments))
                        .flatMap(List::stream)
                        .toList(),
                environment);
    }

    /// Runs a line as a user types it in the directory of the file.
    String type(String line) {
        return Docker.execute(
                List.of("sh", "-ec", "cd \"$0\"; " + line, file.getParent().toString()), environment);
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
        run("--profile=*", "down", "--volumes", "--rmi=local", "--timeout", "5");
    }
}
