package dev.rumor.host.feature;

import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.peers.Lineage;

/// The [Lineage] of this node, for the handshakes with its peers. Call the methods on the event loop.
public interface HostedLineage {

    /// Explains to the operator why two nodes stay apart.
    record Explanation(String problem, String remedy) {

        public String text() {
            return problem + "; " + remedy;
        }
    }

    Lineage current(KnownMembers known);

    /// Whether this node still expects to find its cluster through its own seeds.
    boolean isSearching();

    /// Whether the data directory had keys when this process started.
    boolean hadKeys();

    /// Whether the keys include writes of this origin.
    boolean isWriter(Origin origin);

    /// Call this before the first message of an accepted peer. Returns whether a free node has chosen its cluster.
    boolean linked(KnownMembers known, String name, Lineage peer);

    /// Notes that this node and a peer stay apart because of a restore.
    ///
    /// @param wasSought whether this node has dialled the peer as its seed or as its member
    void refused(String name, Lineage peer, boolean wasSought, Explanation reason);

    /// Whether a restored cluster answers in place of a seed or a member, so that this node is an old host.
    boolean isReplaced();
}
