package dev.rumor.containers;

import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.model.ContainerNetwork;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Status;
import dev.rumor.testcontainers.RumorContainer;
import dev.rumor.trial.NodeReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.Network;

/// A daemon in a container, with the commands and the faults that only the tests of Rumor need.
record DaemonContainer(String name, RumorContainer container) {

    /// The address for clients on this host.
    String address() {
        return container.address().toString();
    }

    NodeReader reader() {
        return new NodeReader(name, address());
    }

    RumorClient client() {
        return container.client();
    }

    Status status() {
        return client().status();
    }

    /// Runs `rumor` inside the container and returns the result, including the exit code.
    ExecResult execute(List<String> arguments) {
        List<String> command = new ArrayList<>(List.of("rumor"));
        command.addAll(arguments);
        try {
            return container.execInContainer(command.toArray(String[]::new));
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
        return container.getCurrentContainerInfo().getState();
    }

    /// The daemon has an address in each of these networks.
    List<ContainerNetwork> networks() {
        return List.copyOf(container
                .getCurrentContainerInfo()
                .getNetworkSettings()
                .getNetworks()
                .values());
    }

    /// The address of this host, as the daemon sees it.
    String gateway() {
        return gateway(container.getNetwork());
    }

    /// The address of this host in the network.
    static String gateway(Network network) {
        return Docker.run(
                "network", "inspect", "--format", "{{range .IPAM.Config}}{{.Gateway}}{{end}}", network.getId());
    }

    /// The networks that connect the daemon to the others. It has only one until it is part of a partition.
    List<ContainerNetwork> gossipNetworks() {
        return networks().stream()
                .filter(each ->
                        !each.getNetworkID().equals(container.getNetwork().getId()))
                .toList();
    }

    String addressIn(String networkId) {
        return networks().stream()
                .filter(each -> each.getNetworkID().equals(networkId))
                .findFirst()
                .orElseThrow()
                .getIpAddress();
    }

    /// With cgroup v1 on a busy machine, runc can give up before all threads are frozen. It then resumes them.
    void pause() {
        await(name + " is paused")
                .ignoreExceptionsInstanceOf(InternalServerErrorException.class)
                .until(() -> {
                    container
                            .getDockerClient()
                            .pauseContainerCmd(container.getContainerId())
                            .exec();
                    return state().getPaused();
                });
    }

    void unpause() {
        container
                .getDockerClient()
                .unpauseContainerCmd(container.getContainerId())
                .exec();
    }

    /// Sends SIGKILL.
    void kill() {
        container.getDockerClient().killContainerCmd(container.getContainerId()).exec();
    }

    @Override
    public String toString() {
        return name;
    }
}
