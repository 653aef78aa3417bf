package dev.rumor.http;

import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// Enforces the limits that all connections of a server share.
///
/// At the connection limit, a new connection replaces the one that has been idle for the longest time. A client
/// that floods the port therefore closes mostly its own connections. If a connection closes while its handler
/// runs, it counts until the handler returns. Probes do not count as requests, so health checks succeed at the
/// request limit.
///
/// Used on the HTTP event loop only, except [#connections] and [#streams].
final class HttpConnectionLimits {

    private final Limits limits;
    private final Consumer<HttpDropReason> onDrop;
    private final Set<Channel> open = new LinkedHashSet<>();
    private final Set<Channel> idle = new LinkedHashSet<>();
    private final Set<Channel> requests = new HashSet<>();
    private final Set<Channel> streams = new HashSet<>();

    /// Response bytes that the socket has not accepted yet, the oldest first.
    private final Map<Channel, Integer> unsent = new LinkedHashMap<>();

    private long unsentBytes;
    private long bodyBytes;
    private volatile int connectionCount;
    private volatile int streamCount;

    /// @param streams number of requests with a streamed response
    /// @param bytes total size of all request bodies, and separately of all unsent responses
    record Limits(int connections, int requests, int streams, long bytes) {}

    HttpConnectionLimits(Limits limits, Consumer<HttpDropReason> onDrop) {
        this.limits = limits;
        this.onDrop = onDrop;
    }

    /// Closes the new connection if the limit is reached and no other connection is idle.
    void add(Channel channel) {
        List<Channel> sameAddress = fromSameAddress(channel);
        boolean isAddressFull = sameAddress.size() >= limits.connections / 2;
        if (isAddressFull || open.size() >= limits.connections) {
            onDrop.accept(HttpDropReason.TOO_MANY_CONNECTIONS);
            Channel evicted = idle.stream()
                    .filter(each -> !isAddressFull || sameAddress.contains(each))
                    .findFirst()
                    .orElse(channel);
            removeIfIdle(evicted);
            evicted.close();
        }
        if (channel.isOpen()) {
            open.add(channel);
            idle.add(channel);
            connectionCount = open.size();
            channel.closeFuture().addListener(closed -> removeIfIdle(channel));
        }
    }

    /// Another host may use half of the connections. This host has no limit of its own, because it may run a proxy.
    private List<Channel> fromSameAddress(Channel channel) {
        if (!(channel.remoteAddress() instanceof InetSocketAddress remote)
                || Sockets.isSameHost(channel.localAddress(), remote)) {
            return List.of();
        }
        return open.stream()
                .filter(each -> each.remoteAddress() instanceof InetSocketAddress other
                        && other.getAddress().equals(remote.getAddress()))
                .toList();
    }

    private void removeIfIdle(Channel channel) {
        if (idle.remove(channel)) {
            open.remove(channel);
            connectionCount = open.size();
        }
    }

    void markBusy(Channel channel) {
        idle.remove(channel);
    }

    /// Ends the request and the stream of this connection.
    void markIdle(Channel channel) {
        requests.remove(channel);
        streams.remove(channel);
        streamCount = streams.size();
        if (open.contains(channel)) {
            idle.add(channel);
            if (!channel.isOpen()) {
                removeIfIdle(channel);
            }
        }
    }

    boolean tryStartRequest(Channel channel) {
        return requests.size() < limits.requests && requests.add(channel);
    }

    boolean tryStartStream(Channel channel) {
        if (streams.size() >= limits.streams) {
            return false;
        }
        streams.add(channel);
        streamCount = streams.size();
        return true;
    }

    /// Counts the bytes of a request body even if they exceed the limit; the caller must release them.
    ///
    /// @return whether the total is within the limit
    boolean reserveBody(int bytes) {
        bodyBytes += bytes;
        return bodyBytes <= limits.bytes;
    }

    void releaseBody(int bytes) {
        bodyBytes -= bytes;
    }

    /// Closes the connections with the oldest data until the total is within the limit. A single response may
    /// exceed the limit.
    void setUnsentBytes(Channel channel, int bytes) {
        Integer before = unsent.remove(channel);
        unsentBytes += bytes - (before == null ? 0 : before);
        if (bytes > 0) {
            unsent.put(channel, bytes);
        }
        while (unsentBytes > limits.bytes && unsent.size() > 1) {
            Channel oldest = unsent.keySet().iterator().next();
            onDrop.accept(HttpDropReason.MEMORY_LIMIT);
            unsentBytes -= unsent.remove(oldest);
            oldest.close();
        }
    }

    int connections() {
        return connectionCount;
    }

    int streams() {
        return streamCount;
    }

    List<Channel> channels() {
        return List.copyOf(open);
    }

    void closeAllConnections() {
        channels().forEach(Channel::close);
    }
}
