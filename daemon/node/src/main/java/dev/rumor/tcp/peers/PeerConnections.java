package dev.rumor.tcp.peers;

import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.message.Message;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.wire.frame.Backpressure;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.PeerCodec;
import dev.rumor.wire.peers.RunsFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The open connections to peers. Sends messages to one or several of them, and encodes each message only once.
public final class PeerConnections {

    /// Maximum number of peers. At this limit the node accepts no other peers, but still connects to members
    /// itself.
    public static final int MAX_PEERS = 512;

    private final Channels channels;
    private final NodeObserver observer;
    private final CrossZoneBytes zones;
    private final Backpressure backpressure;
    private final Function<PeerConnection, HandshakeFields> handshake;
    private final ConnectionLimits limits;
    private final Map<Long, PeerConnection> connections = new HashMap<>();
    private long lastNumber;

    public PeerConnections(
            Channels channels,
            NodeObserver observer,
            CrossZoneBytes zones,
            Backpressure backpressure,
            Function<PeerConnection, HandshakeFields> handshake) {
        this.channels = channels;
        this.observer = observer;
        this.zones = zones;
        this.handshake = handshake;
        this.backpressure = backpressure;
        this.limits = new ConnectionLimits(MAX_PEERS, ConnectionLimits.maxBufferedBytes(), channels.drops());
    }

    public ConnectionLimits limits() {
        return limits;
    }

    /// @param target the address to which this node connected, or null if it accepted the connection
    PeerConnection add(Channel channel, InetSocketAddress target) {
        // Flushes the preface that [Channels#connect] has written.
        channels.flushQueue().add(channel);
        PeerConnection connection = new PeerConnection(++lastNumber, channel, target, limits, backpressure);
        connections.put(connection.number, connection);
        return connection;
    }

    /// Returns null if the connection is closed.
    PeerConnection get(long number) {
        return connections.get(number);
    }

    boolean contains(PeerConnection connection) {
        return connections.containsKey(connection.number);
    }

    void remove(PeerConnection connection) {
        connections.remove(connection.number);
    }

    public boolean isEmpty() {
        return connections.isEmpty();
    }

    Collection<PeerConnection> all() {
        return List.copyOf(connections.values());
    }

    /// Sends a message on those of the connections that are still open.
    public void send(List<Long> numbers, Message message) {
        List<PeerConnection> receivers = openConnections(numbers);
        if (receivers.isEmpty()) {
            return;
        }
        PeerConnection first = receivers.getFirst();
        ByteBuf frame = receivers.size() == 1 && !first.isAccepted()
                ? Unpooled.wrappedBuffer(handshake.apply(first).encode(message))
                : encode(message, first.channel.alloc());
        int bytes = frame.readableBytes();
        observer.messageSent(message, bytes, receivers.size());
        for (PeerConnection connection : receivers) {
            connection.channel.write(frame.retainedDuplicate(), connection.channel.voidPromise());
            channels.flushQueue().add(connection.channel);
            connection.limits().bytesWritten(bytes / receivers.size());
            zones.sent(connection, bytes);
        }
        frame.release();
    }

    /// Reports a received frame to the observer.
    void countReceived(PeerConnection connection, Message message, int bytes) {
        observer.messageReceived(message, bytes);
        zones.received(connection, bytes);
    }

    /// Netty would copy a heap buffer into a direct buffer once per connection.
    private static ByteBuf encode(Message message, ByteBufAllocator buffers) {
        if (message instanceof Message.Runs runs) {
            int size = RunsFrame.size(runs);
            ByteBuf target = buffers.directBuffer(size);
            RunsFrame.encode(runs, target.nioBuffer(0, size));
            return target.writerIndex(size);
        }
        byte[] bytes = PeerCodec.encode(message);
        return buffers.directBuffer(bytes.length).writeBytes(bytes);
    }

    private List<PeerConnection> openConnections(List<Long> numbers) {
        List<PeerConnection> open = new ArrayList<>(numbers.size());
        for (Long number : numbers) {
            PeerConnection connection = connections.get(number);
            if (connection != null && !connection.isClosing()) {
                open.add(connection);
            }
        }
        return open;
    }
}
