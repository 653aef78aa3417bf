package dev.rumor.tcp;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Connections that have not completed their handshake. They are closed after five seconds. If there are too
/// many, the address with the most connections loses the one that has been silent for longest. A host that opens
/// many connections therefore loses its own.
final class PendingConnections {

    /// Maximum number of accepted connections without a handshake.
    static final int MAX_PENDING = 256;

    private static final int HANDSHAKE_SECONDS = 5;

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
                            .findFirst()
                            .orElseThrow(),
                    DropReason.TOO_MANY_HANDSHAKES,
                    "too many connections without a handshake: the limit is " + limit);
        }
        timeouts.put(
                channel,
                channel.eventLoop()
                        .schedule(
                                () -> close(
                                        channel,
                                        DropReason.HANDSHAKE_TIMEOUT,
                                        "no handshake within " + HANDSHAKE_SECONDS + " s"),
                                HANDSHAKE_SECONDS,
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
        // A TLS connection can take a moment to close.
        remove(channel);
        channel.close();
    }

    int size() {
        return timeouts.size();
    }
}
