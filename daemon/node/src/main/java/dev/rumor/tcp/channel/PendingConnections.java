package dev.rumor.tcp.channel;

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

/// Connections that have not completed their handshake. They are closed after five seconds, or after 20 if TLS has
/// begun. If there are too many, the address with the most connections loses the one that has been silent for longest,
/// if possible one that has cost no CPU time yet. A host that opens many connections therefore loses its own.
public final class PendingConnections {

    /// Maximum number of accepted connections without a handshake.
    public static final int MAX_PENDING = 256;

    private static final int HANDSHAKE_SECONDS = 5;

    /// For a connection that has cost CPU time. A new one would cost the same, and an overloaded cluster would never
    /// complete any.
    private static final int BEGUN_SECONDS = 20;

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
        timeouts.put(channel, after(channel, HANDSHAKE_SECONDS, () -> expire(channel)));
        shares.add(channel);
        channel.closeFuture().addListener(onClose);
    }

    private void expire(Channel channel) {
        if (HandshakeThread.hasBegun(channel) || AuthenticationHandler.identity(channel) != null) {
            timeouts.put(
                    channel, after(channel, BEGUN_SECONDS - HANDSHAKE_SECONDS, () -> timeOut(channel, BEGUN_SECONDS)));
        } else {
            timeOut(channel, HANDSHAKE_SECONDS);
        }
    }

    private static Future<?> after(Channel channel, int seconds, Runnable task) {
        return channel.eventLoop().schedule(task, seconds, TimeUnit.SECONDS);
    }

    private void timeOut(Channel channel, int seconds) {
        close(channel, DropReason.HANDSHAKE_TIMEOUT, "no handshake within " + seconds + " s");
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
