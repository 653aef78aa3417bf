package dev.rumor.containers;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.HealthCheck;
import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.NodeReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;

/// A daemon in a container. The daemons of a network find each other by a shared host name. Clients on this host
/// use a port that stays the same after a restart.
final class DaemonContainer extends GenericContainer<DaemonContainer> {

    private static final String SHARED_NAME = "rumor";
    private static final int GOSSIP_PORT = 7400;

    private final String name;
    private final Network network;
    private final String address;

    DaemonContainer(RumorImage image, Network network, String name) {
        super(image.name());
        int port = DaemonProcess.freePorts(1).getFirst();
        this.name = name;
        this.network = network;
        this.address = "127.0.0.1:" + port;
        // Each health check starts a JVM. Those of a large cluster would take the processors from all other tests.
        withCreateContainerCmdModifier(create -> create.withHealthcheck(new HealthCheck().withTest(List.of("NONE"))));
        // In a short test, the optimizing compiler uses more CPU time than it saves.
        withEnv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        setPortBindings(List.of("127.0.0.1:" + port + ":" + GOSSIP_PORT));
        withNetwork(network);
        withNetworkAliases(SHARED_NAME);
        withOptions("--seeds", SHARED_NAME + ":" + GOSSIP_PORT);
        waitingFor(Wait.forLogMessage("rumor " + name + " ready on .*\\n", 1).withStartupTimeout(TestTimeout.LIMIT));
    }

    /// Replaces the options, including the seeds.
    DaemonContainer withOptions(String... flags) {
        return withCommand(Stream.concat(Stream.of("daemon", "--name", name, "--insecure"), Stream.of(flags))
                .toArray(String[]::new));
    }

    String name() {
        return name;
    }

    /// The address for clients on this host.
    String address() {
        return address;
    }

    NodeReader reader() {
        return new NodeReader(name, address);
    }

    RumorClient client() {
        return RumorClient.connect(Address.parse(address), TestTimeout.LIMIT);
    }

    Status status() {
        try (RumorClient client = client()) {
            return client.status();
        }
    }

    /// Waits until the daemon is connected to this number of members.
    void awaitConnections(int count) {
        await(count + " links of " + name)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(() -> status().connected() == count);
    }

    /// Runs `rumor` inside the container and returns the result, including the exit code.
    ExecResult execute(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("rumor"));
        command.addAll(arguments);
        try {
            return execInContainer(command.toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Runs `rumor` inside the container and returns its output.
    String rumor(String... arguments) {
        ExecResult result = execute(List.of(arguments));
        if (result.getExitCode() != 0) {
            throw new AssertionError(name + ": " + List.of(arguments) + ": " + result.getStderr());
        }
        return result.getStdout().strip();
    }

    // --- operations on the container

    ContainerState state() {
        return getCurrentContainerInfo().getState();
    }

    ContainerNetwork networkSettings() {
        return getCurrentContainerInfo().getNetworkSettings().getNetworks().values().stream()
                .findFirst()
                .orElseThrow();
    }

    void disconnect() {
        dockerClient
                .disconnectFromNetworkCmd()
                .withContainerId(getContainerId())
                .withNetworkId(network.getId())
                .exec();
    }

    void reconnect() {
        dockerClient
                .connectToNetworkCmd()
                .withContainerId(getContainerId())
                .withNetworkId(network.getId())
                .withContainerNetwork(new ContainerNetwork().withAliases(SHARED_NAME))
                .exec();
    }

    /// With cgroup v1 on a busy machine, runc can give up before all threads are frozen. It then resumes them.
    void pause() {
        await(name + " is paused")
                .ignoreExceptionsInstanceOf(InternalServerErrorException.class)
                .until(() -> {
                    dockerClient.pauseContainerCmd(getContainerId()).exec();
                    return state().getPaused();
                });
    }

    void unpause() {
        dockerClient.unpauseContainerCmd(getContainerId()).exec();
    }

    /// Sends SIGKILL.
    void kill() {
        dockerClient.killContainerCmd(getContainerId()).exec();
    }

    /// Stops the daemon gracefully, like `docker stop`.
    void stopDaemon() {
        dockerClient.stopContainerCmd(getContainerId()).withTimeout(10).exec();
    }

    /// Keeps the volume.
    void restart() {
        dockerClient.startContainerCmd(getContainerId()).exec();
    }

    /// Replaces the container by a new one with an empty volume.
    void replace() {
        stop();
        start();
    }

    @Override
    public String toString() {
        return name;
    }
}
