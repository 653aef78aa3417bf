package dev.rumor.testcontainers;

import com.github.dockerjava.api.model.ContainerNetwork;
import dev.rumor.client.Address;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.testcontainers.containers.Network;

/// The Docker networks between the daemons of a cluster. A partition moves daemons into a new one.
///
/// A daemon advertises a name that exists only in these networks, so the daemons use no other path. The networks are
/// internal: the host does not route between them, and Docker publishes no port through them. Clients therefore keep
/// their connections when a daemon moves.
final class GossipNetworks {

    /// Resolves to all daemons of a network. No public name server has the domain `test`.
    private static final String DOMAIN = "gossip.test";

    private final Network main = newNetwork();
    private final Map<RumorContainer, Set<Network>> networks = new LinkedHashMap<>();

    GossipNetworks(List<RumorContainer> daemons) {
        for (RumorContainer daemon : daemons) {
            networks.put(daemon, new HashSet<>(Set.of(main)));
            daemon.withEnv("RUMOR_ADVERTISE", daemon.name() + "." + DOMAIN + ":" + Address.DEFAULT_PORT);
            if (daemons.size() > 1) {
                daemon.withEnv("RUMOR_SEEDS", DOMAIN);
            }
            daemon.onCreated(() -> attach(daemon));
        }
    }

    synchronized boolean areConnected(RumorContainer one, RumorContainer other) {
        return one == other || !Collections.disjoint(networksOf(one), networksOf(other));
    }

    /// Daemons that move together lose their connections to each other for some seconds. So if the daemons are a part
    /// of one group, the smaller part moves.
    ///
    /// @param awaitLoss runs while the moving daemons are in no network. Until they notice this, their broken
    ///     connections to each other look like connections in the new network
    synchronized void separate(List<RumorContainer> group, Runnable awaitLoss) {
        List<RumorContainer> before = networks.keySet().stream()
                .filter(each -> areConnected(each, group.get(0)))
                .toList();
        List<RumorContainer> rest =
                before.stream().filter(each -> !group.contains(each)).toList();
        if (!before.containsAll(group) || rest.size() >= group.size()) {
            move(group, awaitLoss);
        } else if (!rest.isEmpty()) {
            move(rest, awaitLoss);
        }
    }

    /// Moves the daemons from all their networks into a new one.
    private void move(List<RumorContainer> group, Runnable awaitLoss) {
        Network side = newNetwork();
        // The engine can run out of subnets. The daemons must then stay where they are.
        side.getId();
        group.forEach(this::leaveAll);
        try {
            awaitLoss.run();
        } finally {
            group.forEach(daemon -> join(daemon, side));
        }
    }

    /// The daemons also stay in the network of their group, because leaving it would break their connections.
    synchronized void heal() {
        networks.keySet().forEach(daemon -> join(daemon, main));
    }

    /// Removes the networks after the containers. A later container creates the main network again.
    synchronized void close() {
        networks.keySet().forEach(this::leaveAll);
        main.close();
        heal();
    }

    private synchronized void attach(RumorContainer daemon) {
        networksOf(daemon).forEach(network -> connect(daemon, network));
    }

    private void join(RumorContainer daemon, Network network) {
        if (!networksOf(daemon).contains(network)) {
            if (daemon.getContainerId() != null) {
                connect(daemon, network);
            }
            networksOf(daemon).add(network);
        }
    }

    private void leaveAll(RumorContainer daemon) {
        for (Network network : List.copyOf(networksOf(daemon))) {
            if (daemon.getContainerId() != null) {
                daemon.getDockerClient()
                        .disconnectFromNetworkCmd()
                        .withContainerId(daemon.getContainerId())
                        .withNetworkId(network.getId())
                        .exec();
            }
            networksOf(daemon).remove(network);
            if (network != main && networks.values().stream().noneMatch(each -> each.contains(network))) {
                network.close();
            }
        }
    }

    private Set<Network> networksOf(RumorContainer daemon) {
        return Objects.requireNonNull(networks.get(daemon));
    }

    private static void connect(RumorContainer daemon, Network network) {
        String host = Address.parse(Objects.requireNonNull(daemon.getEnvMap().get("RUMOR_ADVERTISE")))
                .host();
        daemon.getDockerClient()
                .connectToNetworkCmd()
                .withContainerId(daemon.getContainerId())
                .withNetworkId(network.getId())
                .withContainerNetwork(new ContainerNetwork().withAliases(DOMAIN, host))
                .exec();
    }

    private static Network newNetwork() {
        return Network.builder()
                .createNetworkCmdModifier(create -> create.withInternal(true))
                .build();
    }
}
