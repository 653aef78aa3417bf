package dev.rumor.tcp.peers;

import dev.rumor.net.Sockets;
import dev.rumor.protocol.log.Origin;
import dev.rumor.security.Identity;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.wire.frame.Backpressure;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.peers.Lineage;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;

/// One connection to a peer. The core calls it a link.
public final class PeerConnection {

    /// What to do if the peer has sent no data since so many checks.
    enum Silence {
        WAIT(0),
        PING(2),
        LAST_PING(3);

        private final int checks;

        Silence(int checks) {
            this.checks = checks;
        }
    }

    /// Identifies the connection in events and effects, and is never reused.
    final long number;

    final Channel channel;

    /// The address to which this node connected, or null if the connection was accepted.
    final InetSocketAddress target;

    /// The member that this node names in its frames of the handshake, or null. See [StrangerCheck].
    Origin expected;

    /// The member that the peer has named in its last frame of the handshake, or null.
    Origin expectedByPeer;

    /// What the peer has stated in its last frame of the handshake. See [RestoreCheck].
    Lineage lineage = Lineage.ORIGINAL;

    /// Whether this node has found its cluster during the handshake, so that the peer may still take it for empty.
    boolean precedesChoice;

    /// Whether the peer has failed the [RestoreCheck] of this node.
    boolean isKeptApart;

    /// Whether the peer has requested an [AddressProbe].
    boolean isProbed;

    private final String remote;
    private final Framing.Decoder framing;
    private final ConnectionLimits.LimitedConnection limits;

    /// The name of the member, or empty before the node has accepted the connection.
    private String member = "";

    /// Empty while the connection is not closing.
    private String closeReason = "";

    /// The number of [silence checks][#checkSilence] since the peer has sent data.
    private int silentChecks;

    PeerConnection(
            long number,
            Channel channel,
            InetSocketAddress target,
            ConnectionLimits allLimits,
            Backpressure backpressure) {
        this.framing = new Framing.Decoder(Framing.MAX_FRAME_BEFORE_HELLO_BYTES, backpressure);
        this.number = number;
        this.channel = channel;
        this.target = target;
        this.limits = allLimits.add(channel, this::setCloseReason);
        this.remote = Sockets.text(channel.remoteAddress());
    }

    Framing.Decoder framing() {
        return framing;
    }

    ConnectionLimits.LimitedConnection limits() {
        return limits;
    }

    /// The identity key that the peer has proved on this connection. It is known before the first message arrives.
    /// Empty without security.
    byte[] key() {
        Identity peer = AuthenticationHandler.identity(channel);
        return peer == null ? new byte[0] : peer.keys().getFirst().clone();
    }

    String member() {
        return member;
    }

    /// Assigns the connection to a member, and allows larger frames.
    void accept(String name) {
        member = name;
        framing.setMaxFrameBytes(Framing.MAX_FRAME_BYTES);
    }

    boolean isAccepted() {
        return !member.isEmpty();
    }

    /// Whether this node has dialled, and has neither accepted nor closed the connection.
    boolean isUndecidedDial() {
        return target != null && !isAccepted() && !isClosing();
    }

    void dataReceived() {
        silentChecks = 0;
    }

    /// Called every five seconds. TCP alone can take much longer to detect a dead peer.
    ///
    /// While this node does not read from the connection, there is no timeout. The peer still receives pings, so
    /// that it does not close the connection either.
    Silence checkSilence() {
        // One ping and its answer serve both sides, so the side that has accepted the connection waits longer.
        boolean pingsEarly = target != null || !channel.config().isAutoRead();
        silentChecks = channel.config().isAutoRead() ? silentChecks + 1 : Silence.PING.checks;
        if (isSilent()) {
            return Silence.LAST_PING;
        }
        return pingsEarly && silentChecks >= Silence.PING.checks ? Silence.PING : Silence.WAIT;
    }

    /// Whether no data has arrived since [Silence#LAST_PING].
    boolean isSilent() {
        return silentChecks >= Silence.LAST_PING.checks && channel.config().isAutoRead();
    }

    String closeReason() {
        return closeReason;
    }

    /// Messages from a closing connection are ignored.
    boolean isClosing() {
        return !closeReason.isEmpty();
    }

    /// Keeps an earlier reason. A peer that has accepted the connection sends large frames until it learns of the
    /// end, so the remaining bytes are not checked.
    void setCloseReason(String reason) {
        framing.discard();
        closeReason = closeReason.isEmpty() ? reason : closeReason;
    }

    @Override
    public String toString() {
        return (member.isEmpty() ? "" : member + " at ") + remote;
    }
}
