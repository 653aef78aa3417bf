package dev.rumor.tcp;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Connections that have not completed their handshake. They are closed after five seconds. If there are too
/// many, the address with the most connections loses the one that has been silent for longest, if possible one that
/// has cost no CPU time yet. A host that opens many connections therefore loses its own.
final class PendingConnections {

    /// Maximum number of accepted connections without a handshake.
    static final int MAX_PENDING = 256;

    private static final int HANDSHAKE_SECONDS = 5;

    /// For the hello of a peer that has proved its credentials. This was the expensive part, and only a busy node can
    /// delay the rest.
    private static final int AUTHENTICATED_SECONDS = 20;

    private final int limit;
    private final DropCounter drops;
    private final AddressShares shares = new AddressShares();

    /// The timeouts of the connections. The connection that has been silent for longest comes first.
    private final Map<Channel, Future<?>> timeouts = new LinkedHashMap<>();

    private final ChannelFutureListener onClose = closed -> remove(closed.channel());

    PendingConnections(int limit, DropCounter drops) {
        this.limit = limit;
        this.drops = drops;
    }

    void add(Channel channel) {
        if (timeouts.size() >= limit) {
            int largest = shares.largest();
            close(
                    timeouts.keySet().stream()
                            .filter(each -> shares.count(each) == largest)
                            .min(Comparator.comparing(HandshakeThread::hasBegun))
                            .orElseThrow(),
                    DropReason.TOO_MANY_HANDSHAKES,
                    "too many connections without a handshake: the limit is " + limit);
        }
        int seconds = AuthenticationHandler.identity(channel) == null ? HANDSHAKE_SECONDS : AUTHENTICATED_SECONDS;
        timeouts.put(
                channel,
                channel.eventLoop()
                        .schedule(
                                () -> close(
                                        channel, DropReason.HANDSHAKE_TIMEOUT, "no handshake within " + seconds + " s"),
                                seconds,
                                TimeUnit.SECONDS));
        shares.add(channel);
        channel.closeFuture().addListener(onClose);
    }

    /// Marks the connection as active, so that silent connections are closed first.
    void dataReceived(Channel channel) {
        Future<?> timeout = timeouts.remove(channel);
        if (timeout != null) {
            timeouts.put(channel, timeout);
        }
    }

    void remove(Channel channel) {
        Future<?> timeout = timeouts.remove(channel);
        if (timeout != null) {
            timeout.cancel(false);
            channel.closeFuture().removeListener(onClose); // the connection can move to another thread
            shares.remove(channel);
        }
    }

    private void close(Channel channel, DropReason reason, String why) {
        drops.add(reason, "closed the connection to " + Sockets.text(channel.remoteAddress()) + ": " + why);
        remove(channel);
        // This skips the TLS handler. It would send an alert without encryption, which a peer that has the keys
        // already reports as a failed authentication.
        ChannelHandlerContext first = channel.pipeline().firstContext();
        (first == null ? channel : first).close();
    }

    int size() {
        return timeouts.size();
    }
}
