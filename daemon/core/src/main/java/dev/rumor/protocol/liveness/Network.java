package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The links and the keys of a node, as far as the failure detector needs them.
public interface Network {

    enum Authenticity {
        AUTHENTIC,
        FORGED,
        /// This node does not know the key of the origin yet.
        UNKNOWN
    }

    Collection<? extends Peer> peers();

    /// Whether the cluster forms a tree.
    boolean usesOffers();

    /// The parent and the children of this node.
    List<? extends Peer> treePeers();

    @Nullable
    Peer peer(Origin origin);

    void send(List<Peer> peers, Message message);

    /// Keeps connections to these members, in addition to those that the records need.
    void stayConnected(Collection<Origin> members);

    /// Whether this node tries to connect to all members.
    boolean connectsToAll();

    /// Whether another member can be compromised.
    boolean hasSecurity();

    Report sign(Report report);

    /// @param sender gets the blame for a forged report
    Authenticity verify(Report report, @Nullable Peer sender);
}
