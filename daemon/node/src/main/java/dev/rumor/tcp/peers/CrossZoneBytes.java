package dev.rumor.tcp.peers;

import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.cluster.Member;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Reports the frames that this node exchanges with members of other zones. Runs on the node's event loop.
@NullMarked
public final class CrossZoneBytes {

    private final String self;
    private final Supplier<ProtocolNode> node;
    private final NodeObserver observer;

    /// The answers for one version of the member list.
    private final Map<String, Boolean> isInOtherZone = new HashMap<>();

    private long membersVersion;

    /// @param node is created after the connections of its host
    public CrossZoneBytes(String self, Supplier<ProtocolNode> node, NodeObserver observer) {
        this.self = self;
        this.node = node;
        this.observer = observer;
    }

    void sent(PeerConnection peer, int bytes) {
        if (crossesZones(peer)) {
            observer.sentToOtherZone(bytes);
        }
    }

    void received(PeerConnection peer, int bytes) {
        if (crossesZones(peer)) {
            observer.receivedFromOtherZone(bytes);
        }
    }

    private boolean crossesZones(PeerConnection peer) {
        if (membersVersion != node.get().membersVersion()) {
            membersVersion = node.get().membersVersion();
            isInOtherZone.clear();
        }
        return peer.isAccepted() && isInOtherZone.computeIfAbsent(peer.member(), this::differs);
    }

    /// False until the member list has both entries.
    private boolean differs(String peer) {
        return zoneOf(self)
                .flatMap(own -> zoneOf(peer).map(other -> !other.equals(own)))
                .orElse(false);
    }

    private Optional<String> zoneOf(String member) {
        return node.get().knownMembers().flatMap(known -> known.named(member)).map(Member::zone);
    }
}
