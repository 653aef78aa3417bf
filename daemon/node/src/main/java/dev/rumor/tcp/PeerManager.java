package dev.rumor.tcp;

import dev.rumor.client.Address;
import dev.rumor.host.DropReason;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.net.Sockets;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.security.Identity;
import dev.rumor.security.NodeSecurity;
import dev.rumor.wire.PeerCodec;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPipeline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;

/// Opens and closes connections to peers when the node requests it, and reports connections and messages to the
/// node as events.
final class PeerManager implements PeerHandler.Events, PeerDialer.Network {

    private final TcpHost host;
    private final TcpHost.Options options;
    private final Channels channels;
    private final PeerConnections connections;
    private final PeerDialer dialer;
    private final NameResolver resolver;
    private final Logger log;
    private final RateLimitedLog info;
    private Future<?> silenceCheck;
    private boolean hasReachedSeeds;

    PeerManager(TcpHost host, TcpHost.Options options, Channels channels, PeerConnections connections) {
        this.host = host;
        this.options = options;
        this.channels = channels;
        this.connections = connections;
        this.log = options.log();
        this.info = new RateLimitedLog(log::info, System::nanoTime);
        this.resolver = new NameResolver(new RateLimitedLog(log::warn, System::nanoTime));
        this.dialer = new PeerDialer(options.name(), options.seeds(), this, new SplittableRandom());
    }

    void start() {
        dialer.start();
        silenceCheck = PeriodicChecks.start(channels.loop(), this::checkSilence);
    }

    void stop() {
        dialer.close();
        if (silenceCheck != null) {
            silenceCheck.cancel(false);
        }
    }

    /// One timer for all peers costs less than one for each.
    private void checkSilence() {
        List<Long> silent = new ArrayList<>();
        for (PeerConnection each : connections.all()) {
            switch (each.checkSilence()) {
                case WAIT -> {}
                case PING -> silent.add(each.number);
                case CLOSE -> {
                    each.setCloseReason("it has sent no data for 15 s");
                    each.channel.close();
                }
            }
        }
        connections.send(silent, new Message.Ping(0));
    }

    /// Sets the reason that is logged when the connections are closed.
    void setStopReason() {
        connections.all().forEach(each -> each.setCloseReason("this node is stopping"));
    }

    // --- effects of the node

    void accept(Effect.Accept effect) {
        PeerConnection connection = connections.get(effect.link());
        if (connection == null) {
            return;
        }
        connection.accept(effect.name());
        channels.handshakeCompleted(connection.channel);
        if (dialer.connected(effect.name())) {
            info.log("connected to " + connection);
        }
        if (connection.target != null) {
            identified(connection.target, effect.name());
        }
    }

    private void identified(InetSocketAddress address, String name) {
        dialer.identified(address, name);
        if (!hasReachedSeeds && dialer.hasReachedSeeds()) {
            hasReachedSeeds = true;
            host.post(() -> host.handle(new Event.SeedsReached(dialer.seedNames())));
        }
    }

    void close(Effect.Close effect) {
        PeerConnection connection = connections.get(effect.link());
        if (connection == null) {
            return;
        }
        if (connection.target != null && !effect.name().isEmpty()) {
            identified(connection.target, effect.name());
        }
        if (connection.isAccepted()) {
            dialer.connectionNotNeeded(connection.member());
        }
        close(connection, effect.reason());
    }

    private static void close(PeerConnection connection, String reason) {
        connection.setCloseReason(reason);
        Channels.closeAfterSending(connection.channel);
    }

    void connect(Effect.Connect effect) {
        List<Address> addresses = new ArrayList<>();
        for (String each : effect.addresses()) {
            try {
                addresses.add(Address.parse(each));
            } catch (IllegalArgumentException invalid) {
                info.log("ignoring an address of " + effect.name() + ": " + invalid.getMessage());
            }
        }
        dialer.addMember(effect.name(), addresses);
    }

    void disconnect(Effect.Disconnect effect) {
        dialer.removeMember(effect.name());
    }

    // --- events for the node

    void accepted(Channel channel) {
        connections.limits().makeRoomFor(channel);
        if (connections.limits().isFull()) {
            String why = "too many peers are connected: the limit is " + PeerConnections.MAX_PEERS;
            channels.drops()
                    .add(
                            DropReason.TOO_MANY_PEERS,
                            "refused peer " + Sockets.text(channel.remoteAddress()) + ": " + why);
            Message refusal = new Message.Refusal(Message.Refusal.Reason.UNEXPECTED_MESSAGE, why, options.name());
            Channels.closeWithMessage(channel, Unpooled.wrappedBuffer(PeerCodec.encode(refusal)));
            return;
        }
        opened(channel, null);
    }

    private void opened(Channel channel, InetSocketAddress target) {
        channels.detectDeadPeer(channel);
        PeerConnection connection = connections.add(channel, target);
        ChannelPipeline pipeline = channel.pipeline();
        pipeline.addLast(connection.framing());
        pipeline.addLast(new PeerHandler(connection, this, channels.drops(), log));
        host.handle(new Event.Connected(connection.number, target != null));
    }

    @Override
    public void received(PeerConnection connection, Message message, int bytes) {
        if (options.security() != null && !hasCertifiedName(connection, message)) {
            String why = "it uses a name or a cluster that its certificate does not contain";
            channels.drops().add(DropReason.AUTHENTICATION_FAILED, "refused " + connection + ": " + why);
            close(connection, why);
            return;
        }
        if (!connection.isAccepted()) {
            channels.dataReceived(connection.channel);
        }
        if (options.security() != null && message instanceof Message.Hello) {
            host.handle(new Event.Authenticated(connection.number, NodeSignatures.encode(connection.key())));
        }
        options.observer().messageReceived(message, bytes);
        host.handle(new Event.Received(connection.number, message));
    }

    private boolean hasCertifiedName(PeerConnection connection, Message message) {
        NodeSecurity security = options.security();
        Identity peer = AuthenticationHandler.identity(connection.channel);
        return switch (message) {
            case Message.Hello hello ->
                security.mayUseName(peer, hello.cluster(), hello.origin().name());
            case Message.DirectoryQuery query ->
                security.mayUseName(peer, query.cluster(), query.origin().name());
            default -> true;
        };
    }

    /// Posts the event, because the writability can change during a write, while the host performs an effect.
    @Override
    public void writabilityChanged(PeerConnection connection, boolean writable) {
        if (!connection.isAccepted() && !writable) {
            close(connection, "it does not read the responses");
            return;
        }
        if (writable) {
            connection.limits().bytesSent();
        }
        host.post(() -> {
            if (connections.contains(connection)) {
                host.handle(
                        writable
                                ? new Event.SendBufferDrained(connection.number)
                                : new Event.SendBufferFull(connection.number));
            }
        });
    }

    @Override
    public void closed(PeerConnection connection) {
        connections.remove(connection);
        if (connection.target != null) {
            dialer.connectionClosed(connection.target);
        }
        String reason = connection.isClosing() ? connection.closeReason() : "the peer closed the connection";
        if (connection.isAccepted() && dialer.disconnected(connection.member())) {
            info.log("disconnected from " + connection + ": " + reason);
        } else {
            log.debug("closed the connection to {}: {}", connection, reason);
        }
        host.handle(new Event.Disconnected(connection.number));
        host.finishStopIfDisconnected();
    }

    // --- for the dialer

    @Override
    public void schedule(Duration delay, Runnable task) {
        channels.loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void resolve(Address address, Consumer<List<InetSocketAddress>> callback) {
        resolver.resolve(address, host::post, callback);
    }

    @Override
    public void connect(InetSocketAddress address) {
        ChannelFuture connecting = channels.connect(address);
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                opened(connecting.channel(), address);
            } else {
                if (dialer.connectFailed(address)) {
                    info.log("cannot connect to seed " + Sockets.text(address) + ", retrying: "
                            + Sockets.reason(done.cause()));
                }
                dialer.connectionClosed(address);
            }
        });
    }
}
