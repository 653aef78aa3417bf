package dev.rumor.testcontainers;

import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import dev.rumor.client.Member;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.testcontainers.containers.Network;
import org.testcontainers.lifecycle.Startable;
import org.testcontainers.lifecycle.Startables;

/// A cluster of the daemons `n1`, `n2` and so on, which a test can stop and separate.
///
/// ```java
/// try (RumorContainerCluster cluster = new RumorContainerCluster(3)) {
///     cluster.start();
///     cluster.partition(cluster.daemon(3));
///     cluster.daemon(3).client().set("flags/checkout", "on".getBytes(UTF_8));
///     cluster.heal();
/// }
/// ```
///
/// The methods that start, stop, separate or join daemons return when every running daemon has been connected to
/// exactly the running daemons of its group for one second. Records and keys can arrive later. These methods throw an
/// [IllegalStateException] if this takes longer than [RumorContainer#withStartupTimeout] allows.
public final class RumorContainerCluster implements Startable {

    /// In a larger cluster, a daemon is not always connected to all others.
    private static final int MAX_SIZE = 64;

    /// Two daemons often dial each other at once. They then close one connection, and one of them can lack a link for
    /// a moment after both have been connected.
    private static final Duration STABLE = Duration.ofSeconds(1);

    /// Publishes the ports. The daemons do not use it among themselves, see [GossipNetworks]. Docker could forbid that
    /// only with the kernel module `br_netfilter`, which many hosts lack.
    private final Network clientNetwork = Network.newNetwork();

    private final List<RumorContainer> daemons;
    private final GossipNetworks gossip;

    /// Uses the image of [RumorContainer#RumorContainer()].
    ///
    /// @param size 1 to 64
    public RumorContainerCluster(int size) {
        this(RumorContainer.DEFAULT_IMAGE, size);
    }

    /// @param image see [RumorContainer#RumorContainer(String)]
    /// @param size 1 to 64
    public RumorContainerCluster(String image, int size) {
        if (size < 1 || size > MAX_SIZE) {
            throw new IllegalArgumentException("a cluster must have 1 to " + MAX_SIZE + " daemons, not " + size);
        }
        daemons = IntStream.rangeClosed(1, size)
                .mapToObj(number -> new RumorContainer(image)
                        .withEnv("RUMOR_NAME", "n" + number)
                        .withNetwork(clientNetwork)
                        .withNetworkAliases("n" + number))
                .toList();
        gossip = new GossipNetworks(daemons);
    }

    /// Configures all daemons. Call it before [#start()]. After `withNetwork`, the other containers of that network
    /// reach the daemons as `n1:7400` and so on, also during a partition.
    public RumorContainerCluster withEachDaemon(Consumer<? super RumorContainer> configuration) {
        Objects.requireNonNull(configuration, "the configuration must not be null");
        if (isStarted()) {
            throw new IllegalStateException("the cluster is already started; configure its daemons before start()");
        }
        daemons.forEach(configuration);
        return this;
    }

    /// @param number 1 for `n1`
    public RumorContainer daemon(int number) {
        if (number < 1 || number > daemons.size()) {
            throw new IllegalArgumentException(
                    "the number of a daemon must be 1 to " + daemons.size() + ", not " + number);
        }
        return daemons.get(number - 1);
    }

    /// Returns all daemons, including stopped ones, in the order of their numbers.
    public List<RumorContainer> daemons() {
        return daemons;
    }

    /// Starts all daemons that are not running, and returns when they have formed a cluster. If this fails, it removes
    /// all containers.
    @Override
    public synchronized void start() {
        try {
            // Daemons can share a dependency, which must not start twice.
            Startables.deepStart(daemons.stream().flatMap(daemon -> daemon.getDependencies().stream()))
                    .join();
            // Unlike one call of deepStart, this waits for all daemons if one fails, so none starts after the removal.
            CompletableFuture.allOf(daemons.stream().map(Startables::deepStart).toArray(CompletableFuture<?>[]::new))
                    .join();
            awaitGroups();
        } catch (RuntimeException failed) {
            stop();
            throw failed instanceof CompletionException && failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : failed;
        }
    }

    /// Removes all containers, their data and the networks of the cluster.
    @Override
    public synchronized void stop() {
        daemons.parallelStream().forEach(RumorContainer::stop);
        gossip.close();
        clientNetwork.close();
    }

    /// Stops a daemon gracefully. It keeps its data, its address and its group, and remains a member.
    public synchronized void stop(RumorContainer daemon) {
        requireOwn(daemon);
        requireStarted();
        daemon.stopDaemon();
        awaitGroups();
    }

    /// Starts a daemon again. It has its data, unless [RumorContainer#stop] has removed its container.
    public synchronized void start(RumorContainer daemon) {
        requireOwn(daemon);
        requireStarted();
        daemon.start();
        awaitGroups();
    }

    /// Separates these daemons from all others. The daemons of each side still reach each other, and all clients stay
    /// connected. Call it again for a third group.
    ///
    /// This takes up to about 15 seconds, until the daemons have noticed the loss. If both sides have several
    /// daemons, those of the smaller side also lose each other during this time.
    public synchronized void partition(RumorContainer... group) {
        List<RumorContainer> distinct = Arrays.stream(Objects.requireNonNull(group, "the group must not be null"))
                .distinct()
                .toList();
        distinct.forEach(this::requireOwn);
        if (distinct.isEmpty() || distinct.size() == daemons.size()) {
            throw new IllegalArgumentException("a partition needs daemons on both sides, but the group has "
                    + distinct.size() + " of " + daemons.size());
        }
        requireStarted();
        gossip.separate(distinct, this::awaitGroups);
        awaitGroups();
    }

    /// Ends all partitions. Stopped daemons stay stopped.
    public synchronized void heal() {
        requireStarted();
        gossip.heal();
        awaitGroups();
    }

    private void awaitGroups() {
        Duration timeout =
                Collections.max(daemons.stream().map(RumorContainer::timeout).toList());
        Polling.await(timeout, STABLE, () -> {
            List<RumorContainer> running =
                    daemons.stream().filter(RumorContainerCluster::canAnswer).toList();
            return running.stream()
                    .flatMap(daemon -> findProblem(daemon, running).stream())
                    .findFirst();
        });
    }

    private Optional<String> findProblem(RumorContainer daemon, List<RumorContainer> running) {
        List<RumorContainer> group = running.stream()
                .filter(other -> gossip.areConnected(daemon, other))
                .toList();
        List<Member> members = daemon.client().members();
        for (RumorContainer other : daemons) {
            Optional<Member> connected = members.stream()
                    .filter(member -> member.name().equals(other.name()))
                    .filter(member -> List.of("self", "connected").contains(member.reachability()))
                    .findFirst();
            if (connected.isPresent() != group.contains(other)) {
                return Optional.of(daemon.name() + (connected.isPresent() ? " is still" : " is not") + " connected to "
                        + other.name());
            }
            // In a part of the cluster, a new member can lack records that only the other part has.
            if (group.size() == daemons.size()
                    && !connected.orElseThrow().state().equals("active")) {
                return Optional.of(daemon.name() + " does not list " + other.name() + " as active");
            }
        }
        return Optional.empty();
    }

    /// A test can also kill or pause a container with the Docker client.
    private static boolean canAnswer(RumorContainer daemon) {
        if (daemon.getContainerId() == null) {
            return false;
        }
        ContainerState state = daemon.getCurrentContainerInfo().getState();
        return Boolean.TRUE.equals(state.getRunning()) && !Boolean.TRUE.equals(state.getPaused());
    }

    private boolean isStarted() {
        return daemons.stream().anyMatch(daemon -> daemon.getContainerId() != null);
    }

    private void requireStarted() {
        if (!isStarted()) {
            throw new IllegalStateException("the cluster is not started; call start() first");
        }
    }

    private void requireOwn(RumorContainer daemon) {
        if (!daemons.contains(Objects.requireNonNull(daemon, "the daemon must not be null"))) {
            throw new IllegalArgumentException(daemon.name() + " is not in this cluster; use daemon(number)");
        }
    }
}
