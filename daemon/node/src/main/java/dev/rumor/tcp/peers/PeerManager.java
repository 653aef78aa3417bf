package dev.rumor.tcp.peers;

import dev.rumor.client.Address;
import dev.rumor.host.DropReason;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.feature.HostedLineage;
import dev.rumor.net.Loops;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.net.Sockets;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.security.Identity;
import dev.rumor.security.NodeSecurity;
import dev.rumor.tcp.channel.AuthenticationHandler;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.HandshakeThread;
import dev.rumor.wire.peers.HandshakeFields;
import dev.rumor.wire.peers.Lineage;
import dev.rumor.wire.peers.PeerCodec;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.channel.group.ChannelGroupFuture;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;

/// Opens and closes connections to peers when the node requests it, and reports connections and messages to the
/// node as events.
public final class PeerManager implements PeerHandler.Events, PeerDialer.Network {

    /// @param security null if the node does not use security
    public record Options(String name, String cluster, List<Address> seeds, NodeSecurity security, Logger log) {}

    /// For this time, a new node relies on its seeds alone to find out to which cluster it belongs.
    private static final Duration JOIN_TIME = Duration.ofSeconds(5);

    private final PeerHost host;
    private final Options options;
    private final Channels channels;
    private final Channels authenticating;
    private final PeerConnections connections;
    private final PeerDialer dialer;
    private final NameResolver resolver;
    private final Logger log;
    private final RateLimitedLog info;
    private final RateLimitedLog warnings;
    private final AddressCheck addressCheck;
    private final SeedVisitors visitors = new SeedVisitors(SeedVisitors.LIMIT, System::nanoTime);
    private long startNanos;
    private Future<?> silenceCheck;
    private boolean hasReachedSeeds;
    private volatile List<String> silentSeeds;

    /// @param authenticating the connections of the other event loop, see [SecureDial]
    public PeerManager(
            PeerHost host, Options options, Channels channels, Channels authenticating, PeerConnections connections) {
        this.host = host;
        this.options = options;
        this.channels = channels;
        this.authenticating = authenticating;
        this.connections = connections;
        this.log = options.log();
        this.info = new RateLimitedLog(log::info, System::nanoTime);
        this.warnings = new RateLimitedLog(log::warn, System::nanoTime);
        this.resolver = new NameResolver(warnings);
        this.addressCheck = new AddressCheck(connections, host::advertised, log);
        this.dialer = new PeerDialer(options.name(), options.seeds(), this, new SplittableRandom());
        this.silentSeeds = dialer.silentSeeds();
    }

    /// The seeds that have not answered since the start. Any thread can call this method.
    public List<String> silentSeeds() {
        return silentSeeds;
    }

    /// @param knowsLargeCluster see [PeerDialer#startWithMembers]
    public void start(boolean knowsLargeCluster) {
        startNanos = System.nanoTime();
        if (knowsLargeCluster) {
            dialer.startWithMembers();
        } else {
            dialer.start();
        }
        silenceCheck = PeriodicChecks.start(channels.loop(), this::checkSilence);
    }

    public void stop() {
        dialer.close();
        if (silenceCheck != null) {
            silenceCheck.cancel(false);
        }
    }

    /// One timer for all peers costs less than one for each.
    private void checkSilence() {
        List<Long> silent = new ArrayList<>();
        for (PeerConnection each : connections.all()) {
            // A handshake has its own timeout.
            switch (each.isAccepted() ? each.checkSilence() : PeerConnection.Silence.WAIT) {
                case WAIT -> {}
                case PING -> silent.add(each.number);
                case LAST_PING -> {
                    silent.add(each.number);
                    // The next check would be too late to report a dead host everywhere within 20 seconds.
                    channels.loop().schedule(() -> closeIfSilent(each), 3, TimeUnit.SECONDS);
                }
            }
        }
        connections.send(silent, new Message.Ping(0));
    }

    /// In an overloaded cluster, the peer is probably only slow, and a new handshake would make both still slower.
    private void closeIfSilent(PeerConnection connection) {
        if (connection.isSilent() && !isClusterOverloaded()) {
            connection.setCloseReason("it has sent no data for 13 s");
            connection.channel.close();
        }
    }

    /// Applies changed secrets and authorities.
    public void credentialsChanged() {
        channels.closeRevoked();
        dialer.credentialsChanged();
    }

    /// Closes the connections of nodes whose certificates are revoked.
    public void revocationsChanged() {
        if (options.security().hasAuthority()) {
            channels.closeRevoked();
        }
    }

    /// The last message to each member announces the stop. Without it, the member would treat the stop as a fault.
    public ChannelGroupFuture closeAll() {
        connections.all().forEach(each -> each.setCloseReason("this node is stopping"));
        return channels.closeAllAwaiting(connections.all().stream()
                .filter(PeerConnection::isAccepted)
                .map(each -> each.channel)
                .collect(Collectors.toSet()));
    }

    // --- effects of the node

    public void accept(Effect.Accept effect) {
        PeerConnection connection = connections.get(effect.link());
        if (connection == null) {
            return;
        }
        connection.accept(effect.name());
        host.knownMembers().ifPresent(known -> followLineage(connection, known));
        if (connection.framing().isPaused()) {
            host.post(() -> resume(connection));
        }
        channels.handshakeCompleted(connection.channel);
        addressCheck.accepted(connection);
        if (dialer.connected(effect.name())) {
            info.log("connected to " + connection);
        }
        if (connection.target != null) {
            identified(connection.target, effect.name());
            dialer.handshakeCompleted(connection.target);
        }
    }

    /// The other connections of a free node have passed the [RestoreCheck] only because it was free. A new peer must
    /// not receive the records of this cluster while it counts as free, because it could take them to another one.
    private void followLineage(PeerConnection connection, KnownMembers known) {
        boolean wasSearching = host.lineage().isSearching();
        if (!connection.isClosing() && host.lineage().linked(known, connection.member(), connection.lineage)) {
            for (PeerConnection other : connections.all()) {
                other.precedesChoice = wasSearching;
                if (other.lineage.restoredMillis() != connection.lineage.restoredMillis()
                        || wasSearching && other.lineage.isEmpty()) {
                    close(other, "this node has joined the cluster of " + connection.member());
                }
            }
        }
    }

    private static void resume(PeerConnection connection) {
        PeerHandler handler = connection.channel.pipeline().get(PeerHandler.class);
        if (handler != null) {
            handler.resume();
        }
    }

    private void identified(InetSocketAddress address, String name) {
        dialer.identified(address, name);
        if (!hasReachedSeeds && dialer.hasReachedSeeds()) {
            hasReachedSeeds = true;
            host.post(() -> host.handle(new Event.SeedsReached(dialer.seedNames())));
        }
        silentSeeds = dialer.silentSeeds();
    }

    public void close(Effect.Close effect) {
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

    public void connect(Effect.Connect effect) {
        dialer.addMember(effect.name(), parseAddresses(effect.name(), effect.addresses()));
    }

    private List<Address> parseAddresses(String member, List<String> texts) {
        List<Address> addresses = new ArrayList<>();
        for (String each : texts) {
            try {
                addresses.add(Ipv6Zones.remove(Address.parse(each))); // stored entries can have zones
            } catch (IllegalArgumentException invalid) {
                info.log("ignoring an address of " + member + ": " + invalid.getMessage());
            }
        }
        return addresses;
    }

    public void disconnect(Effect.Disconnect effect) {
        dialer.removeMember(effect.name());
    }

    // --- events for the node

    public void accepted(Channel channel) {
        connections.limits().makeRoomFor(channel);
        if (connections.limits().isFull()) {
            String why = "too many peers are connected: the limit is " + PeerConnections.MAX_PEERS;
            Channels.closeWithMessage(channel, Unpooled.wrappedBuffer(PeerCodec.encode(refusalAtLimit(channel, why))));
            return;
        }
        opened(channel, null, null);
    }

    /// Counts the refusal, and returns the message for the peer.
    private Message refusalAtLimit(Channel channel, String why) {
        String peer = Sockets.text(channel.remoteAddress());
        channels.drops().add(DropReason.TOO_MANY_PEERS, "refused peer " + peer + ": " + why);
        return new Message.Refusal(Message.Refusal.Reason.UNEXPECTED_MESSAGE, why, options.name());
    }

    private void opened(Channel channel, InetSocketAddress target, Origin expected) {
        channels.detectDeadPeer(channel);
        PeerConnection connection = connections.add(channel, target);
        connection.expected = expected;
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
            if (!admitLineage(connection, message)
                    || !admit(connection, message)
                    || !admitVisitor(connection, message)) {
                return;
            }
        }
        if (options.security() != null && message instanceof Message.Hello) {
            host.handle(new Event.Authenticated(connection.number, NodeSignatures.encode(connection.key())));
        }
        connections.countReceived(connection, message, bytes);
        if (connection.isAccepted() && AddressCheck.REQUEST.equals(message)) {
            probe(connection);
        } else if (connection.isAccepted() && AddressCheck.isAnswer(message)) {
            addressCheck.finished(connection, AddressCheck.TRIED.equals(message));
        } else {
            host.handle(new Event.Received(connection.number, message));
        }
    }

    @Override
    public void receiving(PeerConnection connection) {
        host.handle(new Event.Receiving(connection.number));
    }

    /// Applies the [StrangerCheck] to a message of the handshake. Returns false if it has closed the connection.
    private boolean admit(PeerConnection connection, Message message) {
        KnownMembers known = host.knownMembers().orElse(null);
        if (known == null) {
            return true;
        }
        if (connection.target == null) {
            return switch (message) {
                case Message.Hello hello -> admitCaller(connection, hello.origin(), known);
                case Message.DirectoryQuery query -> admitCaller(connection, query.origin(), known);
                default -> true;
            };
        }
        if (connection.expected != null
                && connection.expectedByPeer == null
                && StrangerCheck.isAnswerOfStranger(known, connection.expected, message)) {
            String name = connection.expected.name();
            warnings.log("a node of another cluster answers at " + connection + ", the address of " + name + "; if "
                    + name + " will not return, remove it with 'rumor evict " + name + "'");
            close(connection, "it belongs to another cluster");
            return false;
        }
        return true;
    }

    private boolean admitCaller(PeerConnection connection, Origin caller, KnownMembers known) {
        Origin expected = connection.expectedByPeer;
        if (expected == null) {
            return true;
        }
        switch (StrangerCheck.ofCaller(known, caller, expected, isJoining())) {
            case PASS -> {
                connection.expected = expected;
                if (expected.name().equals(options.name())) {
                    addressCheck.reached();
                }
            }
            case UNDECIDED -> close(connection, "this node does not know its cluster yet");
            case STRANGER -> {
                String why = "'" + caller.name() + "' belongs to another cluster, whose member '" + expected.name()
                        + "' had this address";
                warnings.log("refused a connection: " + why + "; to join that cluster, use --seeds");
                refuseCluster(connection, why);
            }
        }
        return !connection.isClosing();
    }

    private void refuseCluster(PeerConnection connection, String why) {
        connections.send(
                List.of(connection.number),
                new Message.Refusal(Message.Refusal.Reason.WRONG_CLUSTER, why, options.name()));
        close(connection, why);
    }

    /// A new node that an old host calls would choose it before the old host can refuse, unless that seems empty.
    public HandshakeFields handshakeFields(PeerConnection connection) {
        Optional<Lineage> own = host.knownMembers().map(host.lineage()::current);
        return new HandshakeFields(
                connection.expected,
                own.map(each -> host.lineage().isReplaced() ? each.asEmpty() : each)
                        .map(each -> connection.isKeptApart ? each.asRefusing() : each)
                        .orElse(null));
    }

    /// Applies the [RestoreCheck] to a message of the handshake. Returns false if it has closed the connection.
    private boolean admitLineage(PeerConnection connection, Message message) {
        KnownMembers known = host.knownMembers().orElse(null);
        if (known == null) {
            return true;
        }
        var check = new RestoreCheck(host.lineage().current(known), known::contains, host.lineage()::isWriter);
        // The core refuses another cluster name with a better reason.
        switch (message) {
            case Message.Hello hello
            when hello.cluster().equals(options.cluster()) -> checkLineage(connection, hello.origin(), check);
            case Message.DirectoryQuery query
            when query.cluster().equals(options.cluster()) -> checkLineage(connection, query.origin(), check);
            case Message.Refusal refusal
            when connection.lineage.refuses() -> noteRefusal(connection, refusal.name(), check);
            default -> {}
        }
        return !connection.isClosing();
    }

    private void checkLineage(PeerConnection connection, Origin peer, RestoreCheck check) {
        HostedLineage own = host.lineage();
        // A rehearsal calls the seeds of its original. If one has lost its disk, its members need time to call it.
        boolean isUndecided =
                own.isSearching() || check.own().isEmpty() && System.nanoTime() - startNanos < JOIN_TIME.toNanos();
        boolean mayJoin = connection.target != null
                || (connection.expectedByPeer != null
                        ? !own.hadKeys()
                        : check.own().isEmpty() && !isUndecided);
        if (connection.precedesChoice && connection.lineage.isEmpty()) {
            close(connection, "this node has joined a cluster during the handshake");
        } else if (!check.allows(peer, connection.lineage, mayJoin)) {
            if (isUndecided) {
                close(connection, "this node does not know its cluster yet");
            } else {
                connection.isKeptApart = true;
                refuseLineage(connection, noteRefusal(connection, peer.name(), check));
            }
        } else if (connection.lineage.isFree()
                && own.isReplaced()
                && !check.isKnown().test(peer)) {
            refuseLineage(
                    connection,
                    "'" + options.name()
                            + "' is an old host of a restored cluster, and takes no new members;"
                            + " run 'rumor doctor' there");
        }
    }

    private String noteRefusal(PeerConnection connection, String name, RestoreCheck check) {
        HostedLineage.Explanation why = check.explain(options.name(), name, connection.lineage);
        boolean wasSought = connection.target != null
                && (connection.expected == null || connection.expected.name().equals(name));
        host.lineage().refused(name, connection.lineage, wasSought, why);
        return why.text();
    }

    private void refuseLineage(PeerConnection connection, String why) {
        warnings.log("refused a connection: " + why);
        connection.expected = connection.expectedByPeer; // otherwise the caller would log only that a stranger answers
        refuseCluster(connection, why);
    }

    /// Applies the limit of [SeedVisitors]. Returns false if it has closed the connection.
    private boolean admitVisitor(PeerConnection connection, Message message) {
        boolean isVisitor =
                message instanceof Message.Hello && connection.target == null && connection.expectedByPeer == null;
        if (!isVisitor || visitors.admit(connection)) {
            return true;
        }
        String why = "too many peers use this node as their seed: the limit is " + SeedVisitors.LIMIT;
        connections.send(List.of(connection.number), refusalAtLimit(connection.channel, why));
        close(connection, why);
        return false;
    }

    private boolean isJoining() {
        return !options.seeds().isEmpty() && !hasReachedSeeds && System.nanoTime() - startNanos < JOIN_TIME.toNanos()
                || connections.all().stream().anyMatch(PeerConnection::isAccepted);
    }

    private void probe(PeerConnection peer) {
        KnownMembers known = host.knownMembers().orElse(null);
        Member member = known == null || peer.isProbed
                ? null
                : known.named(peer.member()).orElse(null);
        List<Address> addresses = member == null ? List.of() : parseAddresses(member.name(), member.addresses());
        peer.isProbed = true;
        if (addresses.isEmpty()) {
            connections.send(List.of(peer.number), AddressCheck.NOT_TRIED);
            return;
        }
        // Unlike a hello message, a query does not replace the existing connection.
        Message query = new Message.DirectoryQuery(options.cluster(), Message.PROTOCOL, known.self());
        Runnable answer = () -> connections.send(List.of(peer.number), AddressCheck.TRIED);
        byte[] frame = new HandshakeFields(member.origin(), host.lineage().current(known)).encode(query);
        new AddressProbe(channels, peer, frame, answer).start(addresses, host::post);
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
        visitors.remove(connection);
        addressCheck.finished(connection, false);
        if (connection.target != null) {
            if (!connection.isAccepted()) {
                dialer.handshakeFailed(connection.target);
            }
            dialer.connectionClosed(connection.target);
        }
        String reason = connection.isClosing() ? connection.closeReason() : "the peer closed the connection";
        if (connection.isAccepted() && dialer.disconnected(connection.member())) {
            info.log("disconnected from " + connection + ": " + reason);
        } else {
            log.debug("closed the connection to {}: {}", connection, reason);
        }
        host.handle(new Event.Disconnected(connection.number));
        host.disconnected();
    }

    // --- for the dialer

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public boolean isOverloaded() {
        return options.security() != null && HandshakeThread.isOverloaded();
    }

    @Override
    public boolean isClusterOverloaded() {
        return host.isClusterOverloaded();
    }

    @Override
    public int presentMembers() {
        return host.presentMembers();
    }

    @Override
    public void schedule(Duration delay, Runnable task) {
        channels.loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void scheduleBehindDials(Duration delay, Runnable task) {
        if (options.security() == null) {
            schedule(delay, task);
            return;
        }
        EventLoop loop = authenticating.loop();
        Loops.post(loop, () -> loop.schedule(() -> host.post(task), delay.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public void resolve(Address address, Consumer<List<InetSocketAddress>> callback) {
        resolver.resolve(address, host::post, callback);
    }

    @Override
    public void connect(InetSocketAddress address, String member) {
        Attempt attempt = new Attempt(address, member.isEmpty() ? null : originOf(member));
        if (options.security() != null) {
            new SecureDial(authenticating, channels, host::post, attempt).start(address);
            return;
        }
        ChannelFuture connecting = channels.connect(address);
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                attempt.established();
                attempt.opened(connecting.channel());
            } else {
                attempt.connectFailed(done.cause());
            }
        });
    }

    private final class Attempt implements SecureDial.Listener {
        private final InetSocketAddress address;

        /// Null for a seed.
        private final Origin expected;

        private Attempt(InetSocketAddress address, Origin expected) {
            this.address = address;
            this.expected = expected;
        }

        @Override
        public void established() {
            dialer.established(address);
        }

        @Override
        public void connectFailed(Throwable cause) {
            if (dialer.connectFailed(address)) {
                info.log("cannot connect to seed " + Sockets.text(address) + ", retrying: " + Sockets.reason(cause));
            }
            dialer.connectionClosed(address);
        }

        @Override
        public void handshakeFailed() {
            dialer.handshakeFailed(address);
            dialer.connectionClosed(address);
        }

        @Override
        public void opened(Channel channel) {
            PeerManager.this.opened(channel, address, expected);
        }
    }

    /// The list lacks a removed member. That member must then recognise this node.
    private Origin originOf(String member) {
        return host.knownMembers()
                .flatMap(known -> known.named(member))
                .map(Member::origin)
                .orElseGet(() -> new Origin(member, 0));
    }
}
