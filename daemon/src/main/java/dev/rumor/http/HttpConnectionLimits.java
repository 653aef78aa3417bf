package dev.rumor.http;

import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/// Enforces the limits that all connections of a server share. No method depends on the number of connections,
/// except [#channels].
///
/// At the connection limit, a new connection replaces the one that has been idle for the longest time. A client
/// that floods the port therefore closes mostly its own connections. Probes do not count as requests, so health
/// checks succeed at the request limit.
///
/// Used on the HTTP event loop only, except [#connections] and [#streams].
final class HttpConnectionLimits {

    /// The connections of the whole server, or of one other host.
    private static final class Group {
        private final SequencedSet<Slot> idle = new LinkedHashSet<>();
        private int size;
    }

    /// The place of one connection. A slot of a closed connection counts for no limit.
    final class Slot {
        private final Channel channel;

        /// Null for this host, which has no limit of its own, because it may run a proxy.
        private final InetAddress address;

        private final Group host;
        private boolean isOpen;
        private boolean isIdle;
        private boolean hasRequest;
        private boolean hasStream;
        private boolean hasList;

        private Slot(Channel channel) {
            this.channel = channel;
            this.address = channel.remoteAddress() instanceof InetSocketAddress remote
                            && !Sockets.isSameHost(channel.localAddress(), remote)
                    ? remote.getAddress()
                    : null;
            this.host = address == null ? null : hosts.getOrDefault(address, new Group());
        }

        void markBusy() {
            if (isIdle) {
                isIdle = false;
                all.idle.remove(this);
                if (host != null) {
                    host.idle.remove(this);
                }
            }
        }

        /// Ends the request and the stream of this connection.
        void markIdle() {
            endRequest();
            if (isOpen) {
                isIdle = true;
                all.idle.addLast(this);
                if (host != null) {
                    host.idle.addLast(this);
                }
            }
        }

        boolean tryStartRequest() {
            hasRequest = isOpen && requests < limits.requests();
            requests += hasRequest ? 1 : 0;
            return hasRequest;
        }

        boolean tryStartStream() {
            // A request that waits several times counts once.
            if (!hasStream && isOpen && streams < limits.streams()) {
                hasStream = true;
                streams++;
            }
            return hasStream;
        }

        boolean tryStartList() {
            hasList = isOpen && lists < limits.lists();
            lists += hasList ? 1 : 0;
            return hasList;
        }

        private void endRequest() {
            requests -= hasRequest ? 1 : 0;
            lists -= hasList ? 1 : 0;
            if (hasStream) {
                streams--;
            }
            hasRequest = false;
            hasList = false;
            hasStream = false;
        }
    }

    private final HttpLimits limits;
    private final Consumer<HttpDropReason> onDrop;
    private final Map<Channel, Slot> open = new HashMap<>();
    private final Group all = new Group();
    private final Map<InetAddress, Group> hosts = new HashMap<>();
    private final ByteBudget unsent;
    private final ByteBudget heads;
    private long bodyBytes;
    private int requests;
    private int lists;
    private volatile int streams;
    private volatile int connections;

    HttpConnectionLimits(HttpLimits limits, Consumer<HttpDropReason> onDrop) {
        this.limits = limits;
        this.onDrop = onDrop;
        this.unsent = new ByteBudget(limits.bytes(), () -> onDrop.accept(HttpDropReason.MEMORY_LIMIT));
        this.heads = new ByteBudget(limits.bytes(), () -> onDrop.accept(HttpDropReason.MEMORY_LIMIT));
    }

    /// Closes the new connection if the limit is reached and no other connection is idle. Another host may use half
    /// of the connections.
    Slot add(Channel channel) {
        Slot slot = new Slot(channel);
        boolean isHostFull = slot.host != null && slot.host.size >= limits.connections() / 2;
        if (isHostFull || all.size >= limits.connections()) {
            onDrop.accept(HttpDropReason.TOO_MANY_CONNECTIONS);
            SequencedSet<Slot> idle = isHostFull ? slot.host.idle : all.idle;
            Slot evicted = idle.isEmpty() ? slot : idle.getFirst();
            remove(evicted);
            evicted.channel.close();
        }
        if (channel.isOpen()) {
            slot.isOpen = true;
            open.put(channel, slot);
            connections = ++all.size;
            if (slot.host != null && slot.host.size++ == 0) {
                hosts.put(slot.address, slot.host);
            }
            slot.markIdle();
            channel.closeFuture().addListener(closed -> remove(slot));
        }
        return slot;
    }

    private void remove(Slot slot) {
        if (slot.isOpen) {
            slot.isOpen = false;
            slot.markBusy();
            slot.endRequest();
            open.remove(slot.channel);
            connections = --all.size;
            if (slot.host != null && --slot.host.size == 0) {
                hosts.remove(slot.address);
            }
        }
    }

    /// Counts the bytes of a request body even if they exceed the limit; the caller must release them.
    ///
    /// @return whether the total is within the limit
    boolean reserveBody(int bytes) {
        bodyBytes += bytes;
        return bodyBytes <= limits.bytes();
    }

    void releaseBody(int bytes) {
        bodyBytes -= bytes;
    }

    /// Response data that the sockets have not accepted yet.
    ByteBudget unsent() {
        return unsent;
    }

    /// Large request heads, and requests that wait for the response to an earlier one.
    ByteBudget heads() {
        return heads;
    }

    HttpLimits limits() {
        return limits;
    }

    int connections() {
        return connections;
    }

    int streams() {
        return streams;
    }

    List<Channel> channels() {
        return List.copyOf(open.keySet());
    }

    void closeAllConnections() {
        channels().forEach(Channel::close);
    }
}
