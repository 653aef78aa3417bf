package dev.rumor.tcp;

import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.host.feature.HostedLineage;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.tcp.peers.PeerHost;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The node, as the connections of its peers use it.
@NullMarked
final class NodeForPeers implements PeerHost {

    private final FeatureHost host;
    private final Supplier<HostedKeys> keys;
    private final Runnable disconnected;

    /// The version of the member list in which [#presentMembers] were counted.
    private long countedVersion = -1;

    private int presentMembers;

    NodeForPeers(FeatureHost host, Supplier<HostedKeys> keys, Runnable disconnected) {
        this.host = host;
        this.keys = keys;
        this.disconnected = disconnected;
    }

    @Override
    public void handle(Event event) {
        host.handle(event);
    }

    @Override
    public void post(Runnable task) {
        host.tryPost(task);
    }

    @Override
    public List<String> advertised() {
        return host.node().settings().addresses();
    }

    @Override
    public void disconnected() {
        disconnected.run();
    }

    @Override
    public Optional<KnownMembers> knownMembers() {
        return host.node().knownMembers();
    }

    @Override
    public HostedLineage lineage() {
        return keys.get().lineage();
    }

    @Override
    public boolean isClusterOverloaded() {
        return host.node().isOverloaded();
    }

    @Override
    public int presentMembers() {
        if (countedVersion != host.node().membersVersion()) {
            countedVersion = host.node().membersVersion();
            presentMembers = (int) host.node().status().members().stream()
                    .filter(each -> each.reachability() != Status.Reachability.ABSENT)
                    .count();
        }
        return keys.get().isUnavailable() ? 0 : presentMembers;
    }
}
