package dev.rumor.tcp;

import dev.rumor.client.Address;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.Handover;
import dev.rumor.tcp.clients.ClientConnections;
import dev.rumor.tcp.peers.PeerConnections;
import dev.rumor.tcp.peers.PeerDialer;
import dev.rumor.tcp.peers.PeerManager;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.NullMarked;

/// The listener of a host, and the connections of its peers and clients.
///
/// @param channels belongs to the event loop of the node
/// @param accepted belongs to the event loop that accepts all connections, and keeps those of the clients
@NullMarked
record HostConnections(
        Listener listener,
        Channels channels,
        Channels accepted,
        PeerManager peers,
        PeerConnections peerConnections,
        ClientConnections clients) {

    /// See [Listener#bind].
    InetSocketAddress bind(Address address) throws IOException {
        return listener.bind(address, this::acceptPeer, clients::accepted);
    }

    private void acceptPeer(Channel channel) {
        Handover.move(channel, accepted, channels, peers::accepted);
    }

    void start(int activeMembers) {
        listener.startAccepting();
        peers.start(activeMembers > PeerDialer.SEED_CONTACTS);
    }

    /// The existing connections stay open.
    void stopConnecting() {
        listener.stopAccepting();
        peers.stop();
    }

    /// @param closed runs on the event loop of the node
    void closeAll(Runnable closed) {
        var peersClosed = peers.closeAll();
        clients.closeAll(() -> peersClosed.addListener(done -> closed.run()));
    }
}
