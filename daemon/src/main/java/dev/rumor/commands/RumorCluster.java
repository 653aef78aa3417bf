package dev.rumor.commands;

import dev.rumor.bench.BenchCluster;
import dev.rumor.bench.BenchPlan;
import dev.rumor.bench.LoadType;
import dev.rumor.client.Address;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.daemon.NodeLifecycle;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.NodeConfig;
import dev.rumor.node.NodeSettings;
import dev.rumor.node.Rumor;
import dev.rumor.program.TemporaryDirectory;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/// The nodes that `rumor bench` measures. Their settings are the defaults, except for the size of the log.
public final class RumorCluster implements BenchCluster {

    /// A key is written again so much later that all watchers have received the previous value.
    private static final int KEYS_PER_MEMBER = 10_000;

    private enum Variant {
        DEFAULT,
        SECURED,
        COPYING
    }

    private final BenchPlan plan;
    private final Receiver receiver;
    private final Variant variant;
    private Path secret;

    private long keyNumber;
    private final TemporaryDirectory directory = new TemporaryDirectory();
    private final List<DaemonNode> nodes = new CopyOnWriteArrayList<>();
    private final LongAdder sentBytes = new LongAdder();
    private final Thread shutdownHook = new Thread(this::stop, "rumor-bench-stop");
    private final Function<Throwable, RecordId> onRefusal = refused -> {
        fail("a node refused a record: " + refused.getCause().getMessage());
        return null;
    };
    private volatile boolean stopping;

    private RumorCluster(BenchPlan plan, Receiver receiver, Variant variant) {
        this.variant = variant;
        this.plan = plan;
        this.receiver = receiver;
    }

    /// Nodes on disk use a temporary directory, which [#close] removes.
    public static RumorCluster start(BenchPlan plan, Receiver receiver) throws IOException, InterruptedException {
        return start(plan, receiver, Variant.DEFAULT);
    }

    /// Starts nodes that share a secret.
    public static RumorCluster startSecured(BenchPlan plan, Receiver receiver)
            throws IOException, InterruptedException {
        return start(plan, receiver, Variant.SECURED);
    }

    /// Starts nodes whose subscribers get a copy of each record.
    public static RumorCluster startCopying(BenchPlan plan, Receiver receiver)
            throws IOException, InterruptedException {
        return start(plan, receiver, Variant.COPYING);
    }

    private static RumorCluster start(BenchPlan plan, Receiver receiver, Variant variant)
            throws IOException, InterruptedException {
        RumorCluster started = new RumorCluster(plan, receiver, variant);
        Runtime.getRuntime().addShutdownHook(started.shutdownHook);
        try {
            started.start();
            started.subscribeWhenConnected(plan.loads().contains(LoadType.KEYS));
            return started;
        } catch (IllegalStateException | UncheckedIOException failed) {
            started.close();
            throw new IOException(failed.getMessage(), failed);
        } catch (IOException | InterruptedException failed) {
            started.close();
            throw failed;
        }
    }

    /// Synchronized with [#stop], so that a signal during the start stops all nodes.
    private synchronized void start() throws IOException {
        secret = variant == Variant.SECURED
                ? Files.writeString(directory.path().resolve("secret"), ClusterSecrets.generate())
                : null;
        while (nodes.size() < plan.nodes()) {
            startNode();
        }
    }

    private synchronized Rumor startNode() throws IOException {
        Map<String, String> settings = plan.nodeSettings("n" + (nodes.size() + 1), directory::path);
        if (secret != null) {
            settings.put("secret-file", secret.toString());
        }
        nodes.add(
                DaemonNode.start(NodeConfig.of(settings).with(NodeSettings.SEEDS, addresses()), new TrafficCounter()));
        return nodes.getLast().rumor();
    }

    public List<Address> addresses() {
        return rumors().stream().map(Rumor::address).toList();
    }

    @Override
    public void addMember(long records) throws IOException, InterruptedException {
        Rumor joining = startNode();
        while (joining.status().records() < records) {
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private List<Rumor> rumors() {
        return nodes.stream().map(DaemonNode::rumor).toList();
    }

    private void subscribeWhenConnected(boolean watchesKeys) throws InterruptedException {
        NodeLifecycle lifecycle = new NodeLifecycle(nodes);
        lifecycle.awaitReady();
        lifecycle.onFailure(this::fail);
        ClusterCommand.awaitConnections(rumors());
        for (int k = 0; k < nodes.size(); k++) {
            subscribe(k);
            if (watchesKeys) {
                watch(k);
            }
        }
    }

    private void subscribe(int member) {
        Rumor node = nodes.get(member).rumor();
        if (variant == Variant.COPYING) {
            node.subscribe(record -> receiver.received(member, record.payload(), 0));
            return;
        }
        node.subscribeInPlace(record -> {
            ByteBuffer payload = record.payload();
            receiver.received(member, payload.getLong(), payload.getLong());
        });
    }

    private void watch(int member) {
        nodes.get(member).rumor().watch("", "", event -> {
            if (event instanceof KeyEvent.Changed(KeyValue change)) {
                receiver.received(member, change.value(), 0);
            }
        });
    }

    @Override
    public void broadcast(int member, byte[] record) {
        nodes.get(member).rumor().broadcast("", record).exceptionally(onRefusal);
    }

    @Override
    public void set(int member, byte[] record) {
        Rumor node = nodes.get(member).rumor();
        String key = "bench/" + member + "/" + keyNumber++ % KEYS_PER_MEMBER;
        node.set(key, record).exceptionally(refused -> {
            fail(node.name() + " refused a key: " + refused.getCause().getMessage());
            return null;
        });
    }

    /// Ignores problems while the nodes stop, because they no longer deliver all records then.
    private void fail(String problem) {
        if (!stopping) {
            receiver.failed(problem);
        }
    }

    @Override
    public double sentBytes() {
        return sentBytes.sum();
    }

    @Override
    public void close() {
        stop();
        try {
            Runtime.getRuntime().removeShutdownHook(shutdownHook);
        } catch (IllegalStateException shuttingDown) {
            // The shutdown hook is already running.
            return;
        }
    }

    private synchronized void stop() {
        stopping = true;
        new NodeLifecycle(nodes, () -> {}, directory::close).close();
    }

    private final class TrafficCounter implements NodeObserver {
        @Override
        public void observe(Event event, List<Effect> effects) {}

        @Override
        public void messageSent(Message message, int bytes, int links) {
            sentBytes.add((long) bytes * links);
        }
    }
}
