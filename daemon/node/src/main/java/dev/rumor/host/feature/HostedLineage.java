package dev.rumor.host.feature;

import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.wire.peers.Lineage;
import org.jspecify.annotations.Nullable;

/// The [Lineage] of this node, for the handshakes with its peers. Call the methods on the event loop.
public interface HostedLineage {

    Lineage current(KnownMembers known);

    /// Whether this node still expects to find its cluster through its own seeds.
    boolean isSearching();

    /// Call this before the first message of an accepted peer. Returns whether a free node has chosen its cluster.
    boolean linked(KnownMembers known, @Nullable Lineage peer);

    /// Call this for each handshake, even if the node refuses the peer.
    void noticed(@Nullable Lineage peer);
}
