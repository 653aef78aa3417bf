package dev.rumor.node;

import dev.rumor.api.EmbeddedSession;
import dev.rumor.client.Address;
import dev.rumor.doctor.Doctor;
import dev.rumor.host.FeatureFigures;
import dev.rumor.host.KeyMemory;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.ProtocolNode;
import dev.rumor.host.RunningNode;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.security.NodeSecurity;
import dev.rumor.services.ServiceEngine;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.log.DiskStore;
import dev.rumor.storage.log.MemoryStore;
import dev.rumor.storage.log.Store;
import dev.rumor.storage.log.StoreOptions;
import dev.rumor.storage.migration.DirectoryMigration;
import dev.rumor.tcp.TcpHost;
import dev.rumor.tcp.peers.NodeSignatures;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Opens the data directory of a node, starts its host, and connects its observer.
@NullMarked
final class StartedNode {

    /// The heap that a node with a log on disk needs for caches, queues and buffers.
    private static final long BUFFER_BYTES =
            Math.min(128L << 20, Runtime.getRuntime().maxMemory() / 4);

    /// The heap that a node needs for each run on disk: the store needs 32 to 43 bytes for its index, and the
    /// protocol needs 18 to 34 bytes for the position.
    private static final int INDEX_BYTES_PER_RUN = 80;

    /// A run has at least one record.
    private static final int MIN_RUN_COST = Run.RUN_OVERHEAD_BYTES + Run.RECORD_OVERHEAD_BYTES;

    private final NodeConfig config;
    private final AssembledNode host;
    private final EmbeddedSession session;
    private final CompletableFuture<Void> ended;
    private final Logger log;

    private StartedNode(NodeConfig config, AssembledNode host, NodeObserver observer) {
        this.config = config;
        this.host = host;
        this.session = host.api().openEmbedded();
        this.log = LoggerFactory.getLogger("rumor." + config.name());
        HealthLog health = new HealthLog(log, InstantSource.system());
        Doctor doctor = host.api().doctor();
        // The samples of this periodic check also show the doctor how old the records are.
        health.start(host.tcp().loop(), () -> host.tcp().onLoop(doctor::observe));
        this.ended = host.tcp().ended().whenComplete((done, failure) -> health.close());
        if (!config.isSecured()) {
            NodeConfig.warnIfReachable(address(), log);
        }
        if (host.tcp().address().getAddress().isAnyLocalAddress()) {
            log.info("advertising {}", String.join(" and ", host.tcp().advertised()));
        }
        warnIfHeapIsSmall();

        host.addFileCheck(() -> NodeFiles.checkRunning(config));
        FeatureFigures features = new FeatureFigures(
                session.services()::current,
                host.api().keys()::writeCount,
                host.api()::rolloutCounts,
                host.api().consumers()::counts,
                host.api().handler().failedWaits()::count,
                host.api().leases().renewals()::refusals,
                doctor::failingWatchers,
                doctor::invalidFiles,
                doctor::deletionsRemembered);
        observer.started(new RunningNode(
                config.name(),
                config.get(NodeSettings.CLUSTER),
                Version.TEXT,
                config.dataDir(),
                host.tcp()::state,
                host.tcp()::queues,
                host.tcp().loop(),
                host.tcp()::dropCount,
                () -> host.security().flatMap(NodeSecurity::expiry),
                features,
                ended));
    }

    static StartedNode start(NodeConfig config) throws IOException {
        return start(config, NodeObserver.NONE, settings -> settings);
    }

    /// @param adjust changes settings of the core that [NodeConfig] does not have
    static StartedNode start(NodeConfig wanted, NodeObserver observer, UnaryOperator<Settings> adjust)
            throws IOException {
        NodeLibraries.check(wanted);
        NodeConfig config =
                MachineLimits.withLogForHeap(wanted, Runtime.getRuntime().maxMemory());
        if (config.dataDir().isEmpty()) {
            return new StartedNode(
                    config, startHost(config, (post, loop) -> new MemoryStore(post), observer, adjust), observer);
        }
        Path path = config.dataDir().get();
        DataDirectory directory = config.defaultDirectory().isPresent()
                ? config.defaultDirectory().get().open(path, config.name())
                : DataDirectory.open(path, config.name());
        StoreOptions options = StoreOptions.of(directory, directory, config.get(NodeSettings.RETAIN_BYTES));
        try {
            NodeConfig named =
                    config.with(NodeSettings.NAME, NodeFiles.nodeName(directory.path(), directory.name(), config));
            SqliteLibrary.load(directory.path());
            DirectoryMigration.run(
                    directory.path(), options, config.keys().history().limits(), config.mustJoin());
            BiFunction<Consumer<Event>, Executor, Store> store =
                    (post, loop) -> new DiskStore(options, post, loop, observer);
            return new StartedNode(named, startHost(named, store, observer, adjust), observer);
        } catch (IOException | RuntimeException failed) {
            try (directory) {
                throw failed;
            }
        }
    }

    private static AssembledNode startHost(
            NodeConfig config,
            BiFunction<Consumer<Event>, Executor, Store> store,
            NodeObserver observer,
            UnaryOperator<Settings> adjust)
            throws IOException {
        var marks = new PortMarks(System.getenv(), config.dataDir(), LoggerFactory.getLogger("rumor." + config.name()));
        if (config.isSecured() && config.dataDir().isPresent()) {
            marks.secureDirectory();
        }
        NodeSecurity security = config.isSecured() ? NodeSecurity.open(config.security()) : null;
        NodeSignatures signatures =
                security == null ? null : new NodeSignatures(security, config.get(NodeSettings.CLUSTER));
        TcpHost.Options options = new TcpHost.Options(
                config.name(),
                config.get(NodeSettings.CLUSTER),
                config.get(NodeSettings.LISTEN),
                security,
                config.get(NodeSettings.SEEDS),
                config.get(NodeSettings.MAX_CLIENTS),
                config.dataDir(),
                observer,
                store,
                bound -> {
                    marks.portOpened(bound.getPort(), config.isSecured());
                    return new ProtocolNode(
                            adjust.apply(config.settings(bound)),
                            randomGenerator(),
                            signatures,
                            MemberDetails.of(config));
                });
        return NodeAssembly.start(new NodeAssembly.Options(
                options,
                config.maxPayload(),
                config.keys(),
                config.find(NodeSettings.MERGE_RESTORED).orElse(""),
                new ServiceEngine.Options(
                        config.dataDir(),
                        config.get(NodeSettings.TAG),
                        config.get(NodeSettings.CHECK_NETWORKS),
                        config.get(NodeSettings.CHECK_SCRIPTS))));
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
        long safe = KeyMemory.maxMemory(
                Runtime.getRuntime().maxMemory(), config.dataDir().isEmpty());
        if (config.find(NodeSettings.KEY_CAPACITY).orElse(0L) > safe) {
            log.warn(
                    "the heap has {} MiB, of which keys can safely use {} MiB: increase -Xmx, or reduce --key-capacity",
                    heapMib,
                    safe >> 20);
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

    /// The configuration, with the name from the data directory.
    NodeConfig config() {
        return config;
    }

    AssembledNode host() {
        return host;
    }

    EmbeddedSession session() {
        return session;
    }

    Logger log() {
        return log;
    }

    Address address() {
        return new Address(
                config.get(NodeSettings.LISTEN).host(), host.tcp().address().getPort());
    }

    CompletableFuture<?> ready() {
        return host.tcp().ready();
    }

    CompletableFuture<Void> ended() {
        return ended;
    }
}
