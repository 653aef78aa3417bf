package dev.rumor.node;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Member;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.RecordView;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.protocol.Format1Id;
import dev.rumor.client.security.Token;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.KeyValues;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.RunningNode;
import dev.rumor.host.Subscriptions;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.security.NodeSecurity;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.DurableStore;
import dev.rumor.storage.MemoryStore;
import dev.rumor.storage.Store;
import dev.rumor.tcp.NodeSignatures;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A node that runs inside an application. Several nodes in one process share their threads.
///
/// You can call all methods from any thread. Subscribers, and functions that you add to a returned future, run
/// on virtual threads. They may block and may call the node. A subscriber receives one call at a time. The
/// functions of different futures run concurrently and in any order.
///
/// ```java
/// try (Rumor rumor = Rumor.start(Config.of(Map.of("name", "n1", "seeds", "10.0.0.7:7400")))) {
///     rumor.subscribe(record -> System.out.println(record.text().orElse("")));
///     rumor.broadcast("news", "hello".getBytes(UTF_8)).join();
/// }
/// ```
public final class Rumor implements AutoCloseable {

    /// The heap that a node with a log on disk needs for caches, queues and buffers.
    private static final long BUFFER_BYTES = 128L << 20;

    /// The heap that a node needs for each run on disk: the store needs 32 to 43 bytes for its index, and the
    /// protocol needs 18 to 34 bytes for the position.
    private static final int INDEX_BYTES_PER_RUN = 80;

    /// A run has at least one record.
    private static final int MIN_RUN_COST = Run.RUN_OVERHEAD_BYTES + Run.RECORD_OVERHEAD_BYTES;

    /// How long the other members can take to store the last records of an ephemeral node when it is closed.
    private static final Duration LEAVE_TIMEOUT = Duration.ofSeconds(3);

    static {
        LoggingBackend.initialize();
    }

    private final Config config;
    private final TcpHost host;
    private final Executor callbacks;
    private final BroadcastQueue broadcasts;
    private final CompletableFuture<Void> ended;
    private final Logger log;

    private Rumor(Config config, TcpHost host, NodeObserver observer) {
        this.config = config;
        this.host = host;
        this.callbacks = task -> Callbacks.of(host.loop()).execute(task);
        this.broadcasts = new BroadcastQueue(host);
        this.log = LoggerFactory.getLogger("rumor." + config.name());
        HealthLog health = new HealthLog(log, InstantSource.system());
        health.start(host.loop(), host::state);
        this.ended = host.ended().whenComplete((done, failure) -> health.close());
        if (!config.isSecured()) {
            Config.warnIfReachable(address(), log);
        }
        warnIfHeapIsSmall();
        observer.started(new RunningNode(
                config.name(),
                config.get(NodeSettings.CLUSTER),
                Version.TEXT,
                config.dataDir(),
                host::state,
                host::queues,
                host.loop(),
                host::dropCount,
                () -> host.security().flatMap(NodeSecurity::expiry),
                ended));
    }

    /// Starts a node. You can broadcast immediately: the records wait in memory until the node is ready.
    ///
    /// @throws IOException if the node cannot use its address or its data directory; the message is for users
    public static Rumor start(Config config) throws IOException {
        return start(config, NodeObserver.NONE);
    }

    /// Starts a node with an observer, for example [dev.rumor.metrics.NodeMetrics].
    ///
    /// @throws IOException if the node cannot use its address or its data directory; the message is for users
    public static Rumor start(Config config, NodeObserver observer) throws IOException {
        return start(config, observer, settings -> settings);
    }

    /// For tests that need settings of the core that [Config] does not have.
    static Rumor start(Config config, NodeObserver observer, UnaryOperator<Settings> adjust) throws IOException {
        if (config.dataDir().isEmpty()) {
            return new Rumor(
                    config, startHost(config, (post, loop) -> new MemoryStore(post), observer, adjust), observer);
        }
        DataDirectory directory = DataDirectory.open(config.dataDir().get(), config.name());
        try {
            Config named = config.with(NodeSettings.NAME, nodeName(directory, config));
            if (!config.isSecured()) {
                // Otherwise, commands on this host would first try to connect with TLS.
                Files.deleteIfExists(directory.path().resolve(Token.LOCAL_FILE));
            }
            BiFunction<Consumer<Event>, Executor, Store> store = (post, loop) ->
                    new DurableStore(directory, config.get(NodeSettings.RETAIN_BYTES), post, loop, observer);
            return new Rumor(named, startHost(named, store, observer, adjust), observer);
        } catch (IOException | RuntimeException failed) {
            directory.close();
            throw failed;
        }
    }

    private static String nodeName(DataDirectory directory, Config config) throws IOException {
        if (config.find(NodeSettings.NAME).isPresent() && !config.name().equals(directory.name())) {
            throw new IOException("the data directory " + directory.path() + " belongs to node '" + directory.name()
                    + "', not to '" + config.name() + "': omit the name, or use another directory");
        }
        return directory.name();
    }

    private static TcpHost startHost(
            Config config,
            BiFunction<Consumer<Event>, Executor, Store> store,
            NodeObserver observer,
            UnaryOperator<Settings> adjust)
            throws IOException {
        NodeSecurity security = config.isSecured() ? NodeSecurity.open(config.security()) : null;
        NodeSignatures signatures =
                security == null ? null : new NodeSignatures(security, config.get(NodeSettings.CLUSTER));
        return TcpHost.start(new TcpHost.Options(
                config.name(),
                config.get(NodeSettings.CLUSTER),
                config.get(NodeSettings.LISTEN),
                security,
                config.get(NodeSettings.SEEDS),
                config.maxPayload(),
                config.keys(),
                observer,
                store,
                bound -> ProtocolNode.of(adjust.apply(config.settings(bound)), randomGenerator(), signatures)));
    }

    private static RandomGenerator randomGenerator() {
        return RandomGeneratorFactory.of("L64X128MixRandom").create(new SecureRandom().nextLong());
    }

    private void warnIfHeapIsSmall() {
        long heapMib = Runtime.getRuntime().maxMemory() >> 20;
        long neededMib = neededHeapBytes() >> 20;
        if (heapMib < neededMib) {
            log.warn(
                    "the heap has {} MiB, and this node needs up to {} MiB when its record log is full: increase "
                            + "-Xmx, or reduce --retain-bytes and --retain-hard",
                    heapMib,
                    neededMib);
        }
    }

    /// The heap that the node needs when its log has reached `--retain-hard`. A log in memory needs up to three
    /// times this size: small records need twice their counted size, and buffers need the rest. Of a log on
    /// disk, only the index is in memory.
    private long neededHeapBytes() {
        return config.dataDir().isEmpty()
                ? 3 * config.get(NodeSettings.RETAIN_HARD)
                : BUFFER_BYTES + config.get(NodeSettings.RETAIN_HARD) / MIN_RUN_COST * INDEX_BYTES_PER_RUN;
    }

    public String name() {
        return config.name();
    }

    /// The data directory; empty if the node keeps its records only in memory.
    public Optional<Path> dataDir() {
        return config.dataDir();
    }

    /// The address that the node listens on. If the setting has port 0, this address has the port that the
    /// system has chosen.
    public Address address() {
        return new Address(
                config.get(NodeSettings.LISTEN).host(), host.address().getPort());
    }

    /// The internals of the node, for the program `rumor`. They can change in any release.
    public TcpHost host() {
        return host;
    }

    /// Completes with this node when the node can store records. Without seeds, the node is ready immediately,
    /// otherwise within about two seconds.
    public CompletableFuture<Rumor> ready() {
        return completeOnVirtualThread(host.ready().thenApply(origin -> this));
    }

    /// Completes when the node has stopped. If the node stops without a call of [#close], the future completes
    /// with a [RumorException] that contains the reason.
    public CompletableFuture<Void> ended() {
        return completeOnVirtualThread(ended);
    }

    /// Completes each returned future on its own virtual thread, because the thread that completes a future also
    /// runs the functions that the application has added. A function that blocks would stop all nodes if it ran
    /// on the event loop, and delay other futures if it ran on a shared thread.
    private static <T> CompletableFuture<T> completeOnVirtualThread(CompletableFuture<T> internal) {
        return internal.isDone()
                ? internal.copy()
                : internal.whenCompleteAsync((value, failure) -> {}, Callbacks::startThread);
    }

    /// Broadcasts one record. The future completes with the id of the record when this node has stored it, or
    /// with a [RumorException] if the node refuses the record.
    ///
    /// @param topic at most 255 bytes of UTF-8, may be empty
    /// @param payload at most the setting `max-payload`, may be empty
    /// @throws IllegalArgumentException if the topic or the payload is too large; the message is for users
    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload) {
        return broadcasts.add(ApiMapper.encode(topic, payload, config.maxPayload()));
    }

    /// Broadcasts one record, and passes its id to a callback before any other node can receive the record.
    ///
    /// @param stored receives the id; runs on the event loop and must not block
    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload, Consumer<RecordId> stored) {
        CompletableFuture<Acknowledgement> result = new CompletableFuture<>();
        CompletableFuture<RecordId> id = completeOnVirtualThread(result.thenApply(acknowledgement -> {
            stored.accept(acknowledgement.first());
            return acknowledgement.first();
        }));
        Run.Draft draft = ApiMapper.draft(topic, payload, config.maxPayload());
        broadcasts.endBatch();
        host.broadcast(draft, Wait.local(), Callback.completing(result));
        return id;
    }

    /// Broadcasts one record. The future completes when other members have stored the record too. If the time
    /// limit of `wait` is exceeded first, the record is still stored, and the other members receive it later.
    ///
    /// ```java
    /// Acknowledgement result = rumor.broadcast("orders", payload, Wait.all(Duration.ofSeconds(5))).join();
    /// if (!result.reached()) {
    ///     System.err.println(result.first() + " is not yet stored by " + result.missing());
    /// }
    /// ```
    public CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait) {
        CompletableFuture<Acknowledgement> result = new CompletableFuture<>();
        Run.Draft draft = ApiMapper.draft(topic, payload, config.maxPayload());
        broadcasts.endBatch();
        host.broadcast(draft, wait, Callback.completing(result));
        return completeOnVirtualThread(result);
    }

    /// Calls the consumer once for each new record. Records of the same origin arrive in their order. The node
    /// logs a warning if it deletes records before the consumer has received them.
    ///
    /// If the consumer throws an exception, the subscription ends, and the exception goes to the uncaught
    /// exception handler.
    public ListenerSubscription subscribe(Consumer<ReceivedRecord> consumer) {
        return subscribeInPlace(view -> consumer.accept(view.copy()));
    }

    /// Like [#subscribe(Consumer)], but does not copy the records. Each view is valid only until the consumer
    /// returns.
    public ListenerSubscription subscribeInPlace(Consumer<RecordView> consumer) {
        Consumer<RecordRange> gaps =
                gap -> log.warn("a subscriber missed records that were deleted before it received them: {}", gap);
        return await(host.openReader(Subscriptions.FROM_NOW, Optional.empty(), Long.MAX_VALUE, true)
                .thenApply(reader -> ListenerSubscription.start(reader, callbacks, consumer, gaps)));
    }

    /// Calls the listener for each record and gap. The options can contain a cursor from any node of the
    /// cluster, to continue after this cursor.
    ///
    /// ```java
    /// rumor.subscribe(ReadOptions.after(cursor).topic("orders"), event -> {
    ///     if (event instanceof ReadEvent.Received(ReceivedRecord record, String next)) {
    ///         handle(record, next);
    ///     }
    /// });
    /// ```
    ///
    /// @throws RumorException if the node has stopped, or if the cursor is invalid
    public ListenerSubscription subscribe(ReadOptions options, Consumer<ReadEvent> listener) {
        long limit = options.limit() == 0 ? Long.MAX_VALUE : options.limit();
        return await(host.openReader(options.from(), options.topic(), limit, true)
                .thenApply(reader -> ListenerSubscription.start(reader, callbacks, listener)));
    }

    // --- keys and values

    /// Sets the value of a key on all nodes. The future completes with the id of the write when this node has
    /// stored it. The last write of a key wins.
    ///
    /// ```java
    /// rumor.set("flags/checkout", "on".getBytes(UTF_8)).join();
    /// String flag = rumor.get("flags/checkout").flatMap(KeyValue::text).orElse("off");
    /// ```
    ///
    /// @param key 1 to 512 bytes of UTF-8 without control characters
    /// @param value at most the setting `max-payload`
    public CompletableFuture<RecordId> set(String key, byte[] value) {
        return write(List.of(KeyChange.set(key, value)), Wait.local()).thenApply(Acknowledgement::first);
    }

    /// Deletes a key on all nodes.
    public CompletableFuture<RecordId> delete(String key) {
        return write(List.of(KeyChange.delete(key)), Wait.local()).thenApply(Acknowledgement::first);
    }

    /// Writes several keys. All changes become visible at the same time. The future completes when the members of
    /// `wait` have stored them. It completes with a [RumorException] of the kind
    /// [RumorException.Kind#CONDITION_FAILED] if a key does not have the expected value.
    public CompletableFuture<Acknowledgement> write(List<KeyChange> changes, Wait wait) {
        CompletableFuture<Acknowledgement> result = new CompletableFuture<>();
        broadcasts.endBatch();
        host.write(changes, wait, new KeyValues.WriteCallback() {
            @Override
            public void succeeded(Acknowledgement acknowledgement) {
                result.complete(acknowledgement);
            }

            @Override
            public void conditionFailed(String key, String current) {
                result.completeExceptionally(RumorException.conditionFailed(KeyMapper.conditionFailed(key, current)));
            }

            @Override
            public void failed(String reason) {
                result.completeExceptionally(RumorException.failed(reason));
            }
        });
        return completeOnVirtualThread(result);
    }

    /// Returns the value of a key. This method only reads memory, and needs no lock. It returns the values of the
    /// last start until the node is [#ready].
    public Optional<KeyValue> get(String key) {
        return Optional.ofNullable(host.keys().map().get(key)).map(KeyMapper::value);
    }

    /// Returns all keys that begin with this text, sorted. Like [#get], this method only reads memory.
    public List<KeyValue> list(String prefix) {
        return host.keys().map().list(prefix).stream().map(KeyMapper::value).toList();
    }

    /// Passes the current values of all keys with this prefix to the listener, and then all changes. The listener
    /// receives one call at a time.
    ///
    /// @param cursor the last [KeyEvent.Live#cursor], to get only the changes after it; empty for all values
    /// @throws RumorException if the node has stopped, or if the cursor is invalid
    public ListenerSubscription watch(String prefix, String cursor, Consumer<KeyEvent> listener) {
        return await(host.watch(prefix, cursor, true)
                .thenApply(watcher -> ListenerSubscription.start(watcher, callbacks, listener)));
    }

    // --- the cluster

    /// The members of the cluster, ordered by name, including this node.
    ///
    /// @throws RumorException if the node has stopped
    public List<Member> members() {
        return ApiMapper.members(await(host.state()));
    }

    /// @throws RumorException if the node has stopped
    public Status status() {
        return ApiMapper.status(await(host.state()));
    }

    /// Returns the versions of this node and of its cluster.
    ///
    /// @throws RumorException if the node has stopped
    public Versions versions() {
        return ApiMapper.versions(await(host.state()));
    }

    /// Returns which members have stored a record, as far as this node knows.
    ///
    /// @throws RumorException if the node does not know which members have stored the record
    public Receipts receipts(RecordId id) {
        return await(host.receipts(id))
                .orElseThrow(() -> RumorException.failed(
                        "this node does not know which members have stored " + Format1Id.describe(id)));
    }

    private static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RumorException known
                    ? known
                    : RumorException.failed(e.getCause().getMessage());
        }
    }

    /// Stops the node. This takes at most ten seconds, even if other members or the disk are slow.
    ///
    /// A node with a data directory remains a member of the cluster. An ephemeral node leaves the cluster,
    /// because it cannot return.
    @Override
    public void close() {
        stop().join();
    }

    CompletableFuture<Void> stop() {
        broadcasts.endBatch();
        CompletableFuture<Void> left = config.dataDir().isEmpty() ? leave() : CompletableFuture.completedFuture(null);
        return left.handle((done, failure) -> host.close())
                .thenCompose(stopped -> ended)
                .exceptionally(failure -> null);
    }

    /// Lets other members store the last records, and then leaves the cluster. If this takes too long, the
    /// others remove this member after a minute.
    private CompletableFuture<Void> leave() {
        return host.hasPeers()
                .thenCompose(
                        hasPeers -> hasPeers ? host.leave(LEAVE_TIMEOUT) : CompletableFuture.completedFuture(null));
    }
}
