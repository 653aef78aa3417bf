package dev.rumor.testcontainers;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HealthCheck;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.AbstractWaitStrategy;
import org.testcontainers.utility.DockerImageName;

/// A daemon without security in a container.
///
/// ```java
/// try (RumorContainer daemon = new RumorContainer()) {
///     daemon.start();
///     daemon.client().set("flags/checkout", "on".getBytes(UTF_8));
/// }
/// ```
///
/// Pass settings with `withEnv`. Port 7400 is for clients, and 7500 for HTTP. The container publishes its ports only on
/// the address of [#getHost], and keeps their numbers when it starts again.
public final class RumorContainer extends GenericContainer<RumorContainer> {

    static final String DEFAULT_IMAGE = readDefaultImage();

    private static final int HTTP_PORT = 7500;

    /// Saving many keys can take more than the 10 seconds after which Docker kills a container.
    private static final int STOP_SECONDS = 60;

    private final PublishedPorts ports = new PublishedPorts();
    private volatile Duration timeout = Duration.ofMinutes(2);

    /// Present for the daemons of a cluster.
    private @Nullable Runnable onCreated;

    private @Nullable RumorClient client;
    private boolean isStarting;

    /// The log of a daemon that has exited during the start of its container.
    private String failedLog = "";

    /// Uses the local image `rumor:VERSION`, with the version of this library.
    public RumorContainer() {
        this(DEFAULT_IMAGE);
    }

    /// @param image Testcontainers pulls it only if its name contains a `/`, because the project does not own names
    ///     such as `rumor` in the default registry
    public RumorContainer(String image) {
        super(checkName(image));
        if (!image.contains("/")) {
            withImagePullPolicy(name -> false);
        }
        withCommand("daemon", "--insecure");
        withExposedPorts(Address.DEFAULT_PORT, HTTP_PORT);
        // In a short test, the optimizing compiler uses more CPU time than it saves.
        withEnv("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        withCreateContainerCmdModifier(create -> {
            // Each health check starts a JVM. Those of a large cluster would take the processors from the test.
            create.withHealthcheck(new HealthCheck().withTest(List.of("NONE")));
            ports.bind(
                    Objects.requireNonNull(create.getHostConfig()).getPortBindings(),
                    getHost(),
                    dockerClient.infoCmd().exec().getOperatingSystem(),
                    isShouldBeReused());
        });
        waitingFor(new AbstractWaitStrategy() {
            @Override
            protected void waitUntilReady() {
                Polling.await(timeout, RumorContainer.this::reasonNotReady);
            }
        });
    }

    /// Returns the address for clients in the JVM of the test. It stays the same after a restart.
    ///
    /// @throws IllegalStateException if the container is not started
    public Address address() {
        return new Address(getHost(), getMappedPort(Address.DEFAULT_PORT));
    }

    /// Returns a connected client, which [#stop] closes. All calls return the same client until it is closed, or
    /// its daemon does not answer.
    ///
    /// @throws IllegalStateException if the daemon is not running
    public synchronized RumorClient client() {
        if (client != null) {
            try {
                client.status();
                return client;
            } catch (RumorException lost) {
                closeClient();
            }
        }
        if (!isRunning()) {
            throw new IllegalStateException(name() + " is not running; start it first");
        }
        client = RumorClient.connect(address(), timeout);
        return client;
    }

    /// Sets the time limit for the start, for the requests of [#client], and for the methods of a cluster. The
    /// default is 2 minutes.
    @Override
    public RumorContainer withStartupTimeout(Duration startupTimeout) {
        // The client has the narrowest range of valid values.
        timeout = ConnectOptions.of(startupTimeout).timeout();
        return super.withStartupTimeout(startupTimeout);
    }

    /// Lets later runs of the tests use this daemon and its data, if Testcontainers has `testcontainers.reuse.enable`,
    /// and no test calls [#stop]. Docker then chooses the ports, so they change when the daemon starts again.
    ///
    /// @throws IllegalStateException for a daemon of a cluster
    @Override
    public RumorContainer withReuse(boolean reusable) {
        if (reusable && !canBeReused()) {
            throw new IllegalStateException(name() + " cannot be reused, because a cluster creates new networks for"
                    + " each run; use a single RumorContainer");
        }
        return super.withReuse(reusable);
    }

    /// Testcontainers remembers the ports of the first start, but those of a reusable container change.
    @Override
    public InspectContainerResponse getContainerInfo() {
        return isShouldBeReused() && getContainerId() != null ? getCurrentContainerInfo() : super.getContainerInfo();
    }

    /// Starts the daemon, and returns when it accepts writes. If its container exists and has exited, the daemon keeps
    /// its data. Log consumers follow only the first run of a container.
    ///
    /// @throws IllegalStateException if the image is missing
    /// @throws ContainerLaunchException if the start fails; if the daemon has exited, the message contains its log
    @Override
    public void start() {
        if (getContainerId() == null) {
            requireImage();
            startNewContainer();
        } else if (!isRunning()) {
            dockerClient.startContainerCmd(getContainerId()).exec();
            Polling.await(timeout, this::reasonNotReady);
        }
    }

    /// Testcontainers can notice the exit first. It then removes the container, and its exception names no cause.
    private void startNewContainer() {
        failedLog = "";
        isStarting = true;
        try {
            super.start();
        } catch (ContainerLaunchException failed) {
            throw failedLog.isEmpty() ? failed : new ContainerLaunchException(exitMessage(failedLog), failed);
        } finally {
            isStarting = false;
        }
    }

    /// Closes the client, and removes the container and its data.
    @Override
    public void stop() {
        closeClient();
        super.stop();
    }

    @Override
    protected void containerIsCreated(String containerId) {
        if (onCreated != null) {
            onCreated.run();
        }
    }

    /// Testcontainers refuses each class with its own [#containerIsCreated], but only a cluster needs that method.
    @Override
    protected boolean canBeReused() {
        return onCreated == null;
    }

    @Override
    protected void containerIsStarted(InspectContainerResponse containerInfo) {
        ports.keep();
    }

    @Override
    protected void containerIsStopping(@Nullable InspectContainerResponse containerInfo) {
        if (isStarting && !isRunning()) {
            failedLog = getLogs();
        }
    }

    /// Sets an action that runs for each new container, before the daemon starts.
    void onCreated(Runnable action) {
        onCreated = action;
    }

    /// Stops the daemon gracefully, and keeps the container.
    void stopDaemon() {
        closeClient();
        if (isRunning()) {
            dockerClient
                    .stopContainerCmd(getContainerId())
                    .withTimeout(STOP_SECONDS)
                    .exec();
        }
    }

    String name() {
        return getEnvMap().getOrDefault("RUMOR_NAME", "the daemon");
    }

    Duration timeout() {
        return timeout;
    }

    private synchronized void closeClient() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    private Optional<String> reasonNotReady() {
        try {
            // Docker accepts connections to a published port before the daemon listens.
            return client().status().origin().isEmpty()
                    ? Optional.of(name() + " does not accept writes")
                    : Optional.empty();
        } catch (IllegalStateException failed) {
            throw isRunning() ? failed : new IllegalStateException(exitMessage(getLogs()));
        }
    }

    private String exitMessage(String log) {
        return name() + " has exited:\n" + log;
    }

    private void requireImage() {
        String image = getDockerImageName();
        try {
            dockerClient.inspectImageCmd(image).exec();
        } catch (NotFoundException missing) {
            throw new IllegalStateException("the Docker image " + image + " is missing; run `docker build -t " + image
                    + " .` in a checkout of Rumor, or pass another image to the constructor");
        }
    }

    private static DockerImageName checkName(String image) {
        if (Objects.requireNonNull(image, "the image must not be null").isBlank()) {
            throw new IllegalArgumentException("the name of the image is empty; use a name such as " + DEFAULT_IMAGE);
        }
        DockerImageName name = DockerImageName.parse(image);
        name.assertValid();
        return name;
    }

    private static String readDefaultImage() {
        try (InputStream file = Objects.requireNonNull(RumorContainer.class.getResourceAsStream("default-image"))) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
