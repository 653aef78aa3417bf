package dev.rumor.tcp.peers;

import dev.rumor.net.Sockets;
import dev.rumor.protocol.message.Message;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Warns if no member can connect to the addresses that this node advertises. The connections that the node opens
/// itself hide this fault, so it asks some peers to connect back, see [AddressProbe].
///
/// Runs on the node's event loop.
@NullMarked
final class AddressCheck {

    // The core does not use these numbers.
    static final Message REQUEST = new Message.Ping(-2);
    static final Message NOT_TRIED = new Message.Pong(-2);
    static final Message TRIED = new Message.Pong(-3);

    private static final int MAX_PEERS = 3;

    /// The peer first needs the current entry of this node.
    private static final int DELAY_SECONDS = 3;

    private final PeerConnections connections;
    private final Supplier<List<String>> addresses;
    private final Logger log;
    private final Set<PeerConnection> asked = new HashSet<>();
    private final Set<String> tried = new TreeSet<>();
    private boolean isReached;
    private boolean hasWarned;

    AddressCheck(PeerConnections connections, Supplier<List<String>> addresses, Logger log) {
        this.connections = connections;
        this.addresses = addresses;
        this.log = log;
    }

    static boolean isAnswer(Message message) {
        return TRIED.equals(message) || NOT_TRIED.equals(message);
    }

    void accepted(PeerConnection peer) {
        if (!isReached && isOnOtherHost(peer)) {
            peer.channel.eventLoop().schedule(() -> ask(peer), DELAY_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static boolean isOnOtherHost(PeerConnection peer) {
        return !Sockets.isSameHost(peer.channel.localAddress(), peer.channel.remoteAddress());
    }

    private void ask(PeerConnection peer) {
        if (!isReached && connections.contains(peer) && asked.size() + tried.size() < MAX_PEERS) {
            asked.add(peer);
            connections.send(List.of(peer.number), REQUEST);
        }
    }

    /// A member has connected to an advertised address. It can appear to be local, if a proxy forwards the port.
    void reached() {
        if (hasWarned && !isReached) {
            log.info("a member has now reached the advertised address");
        }
        isReached = true;
    }

    /// The peer has answered, or its connection has ended.
    void finished(PeerConnection peer, boolean hasTried) {
        if (asked.remove(peer) && hasTried) {
            tried.add(peer.member());
        }
        if (!isReached && !hasWarned && asked.isEmpty() && !tried.isEmpty()) {
            hasWarned = true;
            log.warn(
                    "no member has reached the advertised address {} (tried by {}); check --listen, --advertise and"
                            + " the firewall, because two such nodes cannot connect to each other",
                    String.join(" or ", addresses.get()),
                    String.join(", ", tried));
        }
    }
}
