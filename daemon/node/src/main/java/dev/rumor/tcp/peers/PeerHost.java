package dev.rumor.tcp.peers;

import dev.rumor.host.feature.HostedLineage;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.links.KnownMembers;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What a [PeerManager] needs from its node. Call the methods on the node's event loop, except [#post].
@NullMarked
public interface PeerHost {

    /// Do not call this method while the host performs an effect.
    void handle(Event event);

    /// Runs a task on the event loop after the current event. If the host has ended, the task is discarded.
    void post(Runnable task);

    /// The addresses at which other nodes look for this one.
    List<String> advertised();

    Optional<KnownMembers> knownMembers();

    HostedLineage lineage();

    /// Whether most members around this node are too slow.
    boolean isClusterOverloaded();

    /// See [PeerDialer.Network#presentMembers].
    int presentMembers();

    /// The node has received the last event of a connection.
    void disconnected();
}
