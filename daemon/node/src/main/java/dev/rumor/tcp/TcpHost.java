package dev.rumor.tcp;

import dev.rumor.api.NodeApi;
import dev.rumor.client.Address;
import dev.rumor.client.RumorException;
import dev.rumor.client.Versions;
import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.NodeState;
import dev.rumor.host.NodeView;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.QueueLevel;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.FeatureList;
import dev.rumor.host.feature.HostedKeys;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.RateLimitedLog;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.security.NodeSecurity;
import dev.rumor.storage.log.Store;
import dev.rumor.tcp.channel.Channels;
import dev.rumor.tcp.channel.EventLoops;
import dev.rumor.tcp.clients.ClientConnections;
import dev.rumor.tcp.peers.CrossZoneBytes;
import dev.rumor.tcp.peers.KeyPacing;
import dev.rumor.tcp.peers.NodeSignatures;
import dev.rumor.tcp.peers.PeerConnections;
import dev.rumor.tcp.peers.PeerManager;
import dev.rumor.wire.records.RunCodec;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one node over TCP. The node, the connections of its peers and its timer belong to one event loop, so
/// there are no locks. Another event loop accepts all connections, and keeps those of the clients.
///
/// This class creates the parts of the host and connects them. The description of the package lists them.
///
/// The owner of a host calls [#open], creates the features, and passes them to [#start]. If one of these steps fails,
/// the owner calls [#abandon].
///
/// This class is internal, and can change in any release.
public final class TcpHost implements FeatureHost {

    /// @param cluster name of the cluster, to which cursors belong
    /// @param listen the address for peers and clients; with port 0, the system chooses the port
    /// @param security null if the node does not use security
    /// @param seeds addresses of nodes through which this node joins the cluster
    /// @param maxClients maximum number of connected clients
    /// @param dataDir empty if the node keeps nothing on disk
    /// @param store creates the store; its arguments are the receiver of the store's events and the event loop
    /// @param node creates the node; its argument is the address on which the host listens
    public record Options(
            String name,
            String cluster,
            Address listen,
            NodeSecurity security,
            List<Address> seeds,
            int maxClients,
            Optional<Path> dataDir,
            NodeObserver observer,
            BiFunction<Consumer<Event>, Executor, Store> store,
            Function<InetSocketAddress, ProtocolNode> node) {

        public Logger log() {
            return LoggerFactory.getLogger("rumor." + name);
        }
    }

    /// The node runs its own checks at multiples of five seconds after this time.
    private final long startNanos = PeriodicChecks.lastNanoTime();

    private final Options options;
    private final Logger log;
    private final EventLoops loops;
    private final EventLoop loop;
    private final NodeExecutor executor;
    private final RateLimitedLog warnings;
    private final DropCounter drops;
    private final Store store;
    private final Subscriptions subscriptions;
    private final RequestHandler requests;
    private final Alarm alarm;
    private final DiskMonitor disk;
    private final HostConnections connections;
    private final Optional<HostCredentials> credentials;
    private final KnownVersions versions;
    private final Lifecycle lifecycle;
    private ProtocolNode node;
    private SavedIdentity identity;
    private HostedKeys keys;
    private FeatureList features;
    private NodeView view;
    private NodeApi api;
    private InetSocketAddress address;
    private NodeReadiness readiness;
    private EventDispatcher events;

    public TcpHost(Options options) {
        this.loops = EventLoops.acquire();
        this.options = options;
        this.log = options.log();
        this.loop = loops.next();
        this.warnings = new RateLimitedLog(log::warn, this::now);
        this.drops = new DropCounter(new RateLimitedLog(log::warn, this::now));
        Channels channels = new Channels(loop, loops.transport, drops, options.security());
        Channels accepted = new Channels(loops.forClients(), loops.transport, drops, options.security());
        this.executor = new NodeExecutor(loop, accepted.loop());
        this.store = options.store().apply(event -> post(() -> handle(event)), executor);
        var ofClients = new ClientConnections.Options(options.maxClients(), options.observer(), log);
        var clients = new ClientConnections(() -> api, executor, ofClients, accepted);
        this.disk = new DiskMonitor(this, clients, options.observer());
        this.connections = newConnections(channels, accepted, clients);
        this.credentials =
                Optional.ofNullable(options.security()).map(each -> new HostCredentials(each, this, connections, log));
        this.subscriptions = new Subscriptions(options.cluster(), store, loop, executor::runOnLoop);
        this.requests = new RequestHandler(
                this::handle, () -> node.activeMembers(), () -> node.settings().retention(), loop);
        requests.setMeasuresDelivery(options.observer()::measuresDelivery);
        this.alarm = new Alarm(loop, this::now, () -> handle(new Event.AlarmExpired()));
        this.versions = new KnownVersions(this, executor);
        this.lifecycle = new Lifecycle(this, connections, alarm, () -> features, () -> identity);
        store.setFaultListener(disk::diskChanged);
    }

    private HostConnections newConnections(Channels channels, Channels accepted, ClientConnections clients) {
        CrossZoneBytes zones = new CrossZoneBytes(options.name(), () -> node, options.observer());
        var peerConnections = new PeerConnections(
                channels,
                options.observer(),
                zones,
                disk.backpressure(),
                each -> connections.peers().handshakeFields(each));
        var ofPeers =
                new PeerManager.Options(options.name(), options.cluster(), options.seeds(), options.security(), log);
        var forPeers = new NodeForPeers(this, () -> keys, () -> lifecycle.finishStopIfDisconnected());
        var peers = new PeerManager(forPeers, ofPeers, channels, accepted, peerConnections);
        return new HostConnections(
                new Listener(accepted, clients::refused), channels, accepted, peers, peerConnections, clients);
    }

    /// Binds the port, creates the node and opens the store. Returns the saved state.
    ///
    /// @throws IOException with a sentence for the user if the host cannot listen on the address
    public Event.Started open() throws IOException {
        address = connections.bind(options.listen());
        if (credentials.isPresent()) {
            credentials.get().admitLocalCommands(options.listen(), address);
        }
        identity = new SavedIdentity(options.dataDir(), log);
        node = options.node().apply(address);
        subscriptions.setMissingLogs(options.name(), node.missingLogs());
        return store.open(System.currentTimeMillis());
    }

    /// Starts the node in the background, see [#ready].
    ///
    /// @param started the result of [#open]
    /// @param api serves the clients
    public void start(Event.Started started, HostedKeys keys, List<NodeFeature> features, NodeApi api) {
        this.keys = keys;
        this.features = new FeatureList(features, log);
        this.view = new NodeView(
                node, store, keys.health(), () -> !connections.peerConnections().isEmpty());
        this.api = api;
        this.readiness = new NodeReadiness(this, identity, keys, lifecycle, log);
        var receivers =
                new EventDispatcher.Receivers(options.observer(), newPerformer(), keys, this.features, versions);
        this.events = new EventDispatcher(
                this, receivers, disk, lifecycle, log, !options.seeds().isEmpty());
        post(() -> startNode(started));
    }

    private EffectPerformer newPerformer() {
        Function<Effect.AppendOwn, Run> encoder = options.security() == null
                ? own -> RunCodec.withChecksum(RunCodec.encode(own))
                : new NodeSignatures(options.security(), options.cluster())::encode;
        var sender = new RunSender(this, connections.channels(), new KeyPacing(options.name()));
        var toStore = new StoreEffects(store, subscriptions, encoder, log);
        return new EffectPerformer(this, connections.peers(), sender, toStore, readiness, alarm, features);
    }

    private void startNode(Event.Started started) {
        events.start(started);
        identity.loaded().ifPresent(this::handle);
        credentials.ifPresent(HostCredentials::updatePeersOnChange);
        try {
            features.start();
        } catch (RuntimeException | Error bug) {
            log.error("internal error, stopping the node", bug);
            lifecycle.stopAfter(bug);
            return;
        }
        connections.start(node.activeMembers());
        credentials.ifPresent(each -> each.start(lifecycle.ended()));
    }

    /// Closes a host that has not started.
    ///
    /// @param closeFiles runs before the store unlocks the directory
    public void abandon(Runnable closeFiles) {
        connections.listener().stopAccepting();
        closeFiles.run();
        store.close();
        EventLoops.release();
    }

    // --- for the features

    @Override
    public ProtocolNode node() {
        return node;
    }

    @Override
    public Store store() {
        return store;
    }

    @Override
    public Subscriptions subscriptions() {
        return subscriptions;
    }

    @Override
    public RequestHandler requests() {
        return requests;
    }

    @Override
    public NodeView view() {
        return view;
    }

    @Override
    public void handle(Event event) {
        events.handle(event);
    }

    @Override
    public void send(List<Long> links, Message message) {
        connections.peerConnections().send(links, message);
    }

    @Override
    public void warn(String text) {
        warnings.log(text);
    }

    @Override
    public void dropped(DropReason reason, String text) {
        drops.add(reason, text);
    }

    @Override
    public List<String> silentSeeds() {
        return connections.peers().silentSeeds();
    }

    @Override
    public boolean isStopping() {
        return lifecycle.isStopping();
    }

    @Override
    public boolean hasInternalError() {
        return lifecycle.hasInternalError();
    }

    /// The probe opens its connections on an event loop for clients.
    public CheckProbe newProbe() {
        return new CheckProbe(loops.forClients(), loops.transport.clientChannel(), System.getenv());
    }

    // --- for the application, on any thread

    /// The address on which the host listens.
    public InetSocketAddress address() {
        return address;
    }

    /// The addresses at which other nodes look for this one.
    public List<String> advertised() {
        return node.settings().addresses();
    }

    /// Completes when the node can store records and keys. Callbacks run on the event loop.
    public CompletableFuture<Origin> ready() {
        return lifecycle.ready().copy();
    }

    /// Completes when everything is closed. If the node stopped because of a problem, the result is a
    /// [RumorException].
    public CompletableFuture<Void> ended() {
        return lifecycle.ended().copy();
    }

    /// Whether this node serves no requests, because another one has the same identity.
    public boolean isDuplicate() {
        return readiness.isDuplicate();
    }

    /// How often the host has refused or closed a connection for this reason.
    public long dropCount(DropReason reason) {
        return drops.count(reason);
    }

    public CompletableFuture<NodeState> state() {
        return onLoop(view::stateWithConnectivity);
    }

    public CompletableFuture<List<QueueLevel>> queues() {
        return new QueueLevels(connections, store, requests, executor, options.maxClients()).get();
    }

    @Override
    public CompletableFuture<Versions> versions() {
        return versions.get();
    }

    /// Sends the last messages and closes everything. This takes at most ten seconds, however slow peers and
    /// disk are.
    @Override
    public CompletableFuture<Void> close() {
        post(() -> lifecycle.stop(null));
        return ended();
    }

    @Override
    public CompletableFuture<Void> closeWithFailure(String reason) {
        post(() -> lifecycle.stop(RumorException.failed(reason)));
        return ended();
    }

    /// The machine shuts down, so the next stop takes the instances of this member out at once.
    public void setHostStopping() {
        lifecycle.setHostStopping();
    }

    /// See [Event.DetailChanged].
    public void setDetail(String name, String value) {
        post(() -> handle(new Event.DetailChanged(name, value)));
    }

    // --- the event loop

    @Override
    public ScheduledExecutorService loop() {
        return loop;
    }

    /// The clock of the node: nanoseconds since [#startNanos].
    @Override
    public long now() {
        return System.nanoTime() - startNanos;
    }

    /// Runs a task on the event loop after the current event. The future receives the result of the task.
    public <T> CompletableFuture<T> onLoop(Supplier<T> task) {
        return executor.call(task);
    }

    @Override
    public void runAfterNextRead(Runnable task) {
        // The loop cancels its scheduled tasks when it ends, but still calls their listeners.
        loop.schedule(() -> {}, 0, TimeUnit.NANOSECONDS).addListener(done -> task.run());
    }

    /// Runs a task on the event loop after the current event. If the host has ended, the task is discarded.
    void post(Runnable task) {
        executor.execute(task);
    }

    @Override
    public boolean isOnLoop() {
        return loop.inEventLoop();
    }

    @Override
    public boolean submit(Runnable task) {
        if (loop.inEventLoop() && (events == null || !events.isHandling())) {
            task.run();
            return true;
        }
        return tryPost(task);
    }

    @Override
    public boolean tryPost(Runnable task) {
        return executor.tryPost(task);
    }
}
