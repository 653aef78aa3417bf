package dev.rumor.trial;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.node.TestHost;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.log.TestDisk;
import dev.rumor.tcp.TcpHost;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Simulates power failures of one, several or all nodes at once while clients broadcast and write keys through
/// them. The simulated disks lose some of the sectors that were not synced. Periodically and at the end, each node
/// must return all acknowledged records, keys and entries of the history.
///
/// SQLite needs real files. They return to their content at the moment of the failure, also in the middle of a
/// commit, but lose no single sectors.
@Command(
        name = "power-loss",
        description =
                "Cut the power of nodes whose disks lose, tear and reorder unsynced writes. Then check for missing "
                        + "and duplicate records, and check the keys and their history.")
final class PowerLossTrial implements Callable<Integer> {

    private static final int CYCLES_BETWEEN_CHECKS = 20;

    @Option(names = "--cycles", paramLabel = "N", description = "Number of power cuts (${DEFAULT-VALUE}).")
    private int cycles = 200;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes (${DEFAULT-VALUE}).")
    private int count = 3;

    @Option(names = "--clients", paramLabel = "N", description = "Clients of each node (${DEFAULT-VALUE}).")
    private int clients = 4;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the choice of nodes and lost sectors (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Spec
    private CommandSpec spec;

    private final ExpectedRecords expectedRecords = new ExpectedRecords();
    private final ExpectedKeys expectedKeys = new ExpectedKeys();
    private final List<NodeWithDisk> nodes = new ArrayList<>();
    private int timesAllCut;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        List<String> errors;
        try (ScratchDirectory scratch = ScratchDirectory.of("power-loss")) {
            errors = run(scratch.path());
        }
        out.printf(
                "%d power cuts, %d of all nodes at once; %,d records broadcast, %,d acknowledged; "
                        + "%,d writes of keys; %d errors%n",
                cycles,
                timesAllCut,
                expectedRecords.broadcastCount(),
                expectedRecords.acknowledged(),
                acknowledgedWrites(),
                errors.size());
        errors.forEach(out::println);
        return errors.isEmpty() ? 0 : 1;
    }

    /// @return the errors of the first check that finds any
    List<String> run(Path directory) throws IOException {
        Random random = new Random(seed);
        List<Integer> ports = DaemonProcess.freePorts(count);
        for (int k = 0; k < count; k++) {
            nodes.add(new NodeWithDisk(
                    "n" + (k + 1), ports.get(k), ports, new TestDisk("n" + (k + 1), random.nextLong()), directory));
        }
        try {
            for (NodeWithDisk each : nodes) {
                each.start();
            }
            List<String> errors = List.of();
            for (int finished = 0; finished < cycles && errors.isEmpty(); finished += CYCLES_BETWEEN_CHECKS) {
                errors = run(Math.min(CYCLES_BETWEEN_CHECKS, cycles - finished), random);
            }
            return errors;
        } finally {
            nodes.forEach(NodeWithDisk::close);
        }
    }

    int acknowledgedWrites() {
        return expectedKeys.acknowledged();
    }

    int acknowledged() {
        return expectedRecords.acknowledged();
    }

    private List<String> run(int cuts, Random random) throws IOException {
        List<BroadcastingClient> broadcastingClients = nodes.stream()
                .flatMap(each -> IntStream.range(0, clients)
                        .mapToObj(k -> new BroadcastingClient(
                                expectedRecords.newClient(), each.address(), Duration.ofMillis(1), expectedRecords)))
                .toList();
        List<NodeReader> readers = nodes.stream().map(NodeWithDisk::reader).toList();
        try (var _ = expectedKeys.startWriters(readers, Duration.ofMillis(2))) {
            for (int k = 0; k < cuts; k++) {
                cutPower(broadcastingClients, random);
            }
        } finally {
            broadcastingClients.forEach(BroadcastingClient::close);
        }
        NodeReader.awaitCommitted(readers);
        return readers.stream()
                .flatMap(each -> Stream.concat(
                        each.checkComplete(expectedRecords).stream(), expectedKeys.awaitComplete(each).stream()))
                .toList();
    }

    private void cutPower(List<BroadcastingClient> broadcastingClients, Random random) throws IOException {
        BroadcastingClient.awaitNewAcknowledgements(broadcastingClients);
        List<NodeWithDisk> selected = new ArrayList<>(nodes);
        Collections.shuffle(selected, random);
        boolean all = random.nextInt(3) == 0;
        timesAllCut += all ? 1 : 0;
        selected = selected.subList(0, all ? count : 1 + random.nextInt(count - 1));
        for (NodeWithDisk each : selected) {
            each.cutPower(random.nextBoolean());
        }
        for (NodeWithDisk each : selected) {
            each.start();
        }
    }

    /// A node with a simulated disk.
    private static final class NodeWithDisk {

        private final Map<String, String> settings;
        private final TestDisk disk;
        private final Path store;
        private TcpHost host;

        NodeWithDisk(String name, int port, List<Integer> ports, TestDisk disk, Path directory) throws IOException {
            this.disk = disk;
            this.store = Files.createDirectory(directory.resolve(name));
            try (RowStore rows = new SqliteRowStore(store)) {
                StoredKeys.create(rows, ClusterNotes.NEW.encode(), 0);
                rows.commit();
            }
            this.settings = Map.of(
                    "name",
                    name,
                    "listen",
                    "127.0.0.1:" + port,
                    "seeds",
                    ports.stream().map(each -> "127.0.0.1:" + each).collect(Collectors.joining(",")),
                    "data-dir",
                    store.toString(),
                    "gossip-interval",
                    "100ms");
        }

        void start() throws IOException {
            host = TestHost.start(settings, disk::openStore);
        }

        /// Returns when the node has stopped.
        ///
        /// @param completesCommit whether the store still completes the commit with which the node stops
        void cutPower(boolean completesCommit) throws IOException {
            disk.failAllWrites();
            Map<Path, ByteBuffer> files = readStore();
            for (Map<Path, ByteBuffer> again = readStore(); !again.equals(files); again = readStore()) {
                files = again; // a commit has changed the files while they were read
            }
            host.closeWithFailure("the power has failed")
                    .exceptionally(stopped -> null)
                    .join();
            if (!completesCommit) {
                for (Map.Entry<Path, ByteBuffer> each : files.entrySet()) {
                    Files.write(each.getKey(), each.getValue().array());
                }
            }
        }

        private Map<Path, ByteBuffer> readStore() throws IOException {
            Map<Path, ByteBuffer> files = new HashMap<>();
            for (String name : List.of(SqliteRowStore.NAME, SqliteRowStore.NAME + "-journal")) {
                Path file = store.resolve(name);
                files.put(file, ByteBuffer.wrap(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]));
            }
            return files;
        }

        void close() {
            host.close().exceptionally(stopped -> null).join();
        }

        String address() {
            return settings.get("listen");
        }

        NodeReader reader() {
            return new NodeReader(settings.get("name"), address());
        }
    }
}
