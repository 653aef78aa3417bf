package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.RumorClient;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import dev.rumor.node.StoppedNode;
import dev.rumor.node.TestTimeout;
import dev.rumor.protocol.Event;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Stops one of three nodes, flips one bit in a 4 KiB block of its log, and starts it again. The node must
/// detect the damage, must not return damaged records, and must repair its log from the others. This is repeated
/// for each block with a fresh copy of the log, and finally for all blocks at once.
///
/// It does the same with the store of the keys. There, a bit can hit unused space, so the node need not notice each
/// one. It must never return a wrong value or miss a key, and its history must report each gap.
@Command(
        name = "bit-flips",
        description = "Flip a bit in each 4 KiB block of a node's log and of its store of keys, one after the other.")
final class BitFlipTrial implements Callable<Integer>, AutoCloseable {

    private static final int BLOCK_BYTES = 4096;
    private static final String DAMAGED_NODE = "n3";

    /// Files of a data directory that contain no records.
    private static final Set<String> FILES_WITHOUT_RECORDS = Set.of("node", "lock", "usage", "consumers");

    @Option(names = "--records", paramLabel = "N", description = "Number of records in the log (${DEFAULT-VALUE}).")
    private int records = 4_000;

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys in the store (${DEFAULT-VALUE}).")
    private int keys = 500;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            description = "Test only this many blocks of the log and of the store, evenly distributed (default: all).")
    private int maxBlocks = Integer.MAX_VALUE;

    @Option(names = "--seed", paramLabel = "N", description = "Seed for the choice of the bits (${DEFAULT-VALUE}).")
    private long seed = 1;

    @Spec
    private CommandSpec spec;

    private final ExpectedRecords expectedRecords = new ExpectedRecords();
    private final ExpectedKeys expectedKeys = new ExpectedKeys();
    private final Map<String, Rumor> nodes = new HashMap<>();
    private final List<Integer> ports = DaemonProcess.freePorts(3);
    private final List<String> errors = new ArrayList<>();
    private Path directory;
    private int testedBlocks;
    private int damagedStores;

    /// @param offsets the positions of the bytes of this block that can be flipped
    private record Block(Path file, int[] offsets) {
        @Override
        public String toString() {
            return file.getFileName() + " at " + offsets[0] / BLOCK_BYTES * BLOCK_BYTES;
        }
    }

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        try (ScratchDirectory scratch = ScratchDirectory.of("bit-flips");
                this) {
            run(scratch.path());
        }
        out.printf(
                "a bit flipped in each of %d blocks, then in all blocks at once; "
                        + "%d damaged stores set aside; %d errors%n",
                testedBlocks, damagedStores, errors.size());
        errors.forEach(out::println);
        return errors.isEmpty() ? 0 : 1;
    }

    /// @return the errors
    List<String> run(Path path) throws IOException {
        directory = path;
        for (int k = 1; k <= 3; k++) {
            start("n" + k, NodeObserver.NONE);
        }
        broadcast();
        writeKeys();
        nodes.values().forEach(this::awaitRepair);
        nodes.remove(DAMAGED_NODE).close();
        Path data = directory.resolve(DAMAGED_NODE);
        Path original = directory.resolve("undamaged");
        copy(data, original);
        List<Block> blocks = blocks(data);
        Random random = new Random(seed);
        int step = Math.ceilDiv(blocks.size(), maxBlocks);
        for (int k = 0; k < blocks.size(); k += step, testedBlocks++) {
            flip(List.of(blocks.get(k)), random);
            copy(original, data);
        }
        List<Block> pages = pages(data.resolve(SqliteRowStore.NAME));
        for (int k = 0; k < pages.size(); k += Math.ceilDiv(pages.size(), maxBlocks), testedBlocks++) {
            flipInStore(List.of(pages.get(k)), random);
            copy(original, data);
        }
        flipInStore(pages, random);
        if (damagedStores == 0) {
            errors.add("the node did not detect any flipped bit in its store");
        }
        copy(original, data);
        flip(blocks, random);
        checkWithoutPeers();
        return errors;
    }

    private void writeKeys() {
        try (RumorClient client = RumorClient.connect(nodes.get("n1").address(), TestTimeout.LIMIT)) {
            for (int k = 0; k < keys; k++) {
                expectedKeys.writeKey(client, Duration.ZERO);
            }
        }
        nodes.values().forEach(each -> errors.addAll(expectedKeys.awaitComplete(reader(each))));
    }

    private void flipInStore(List<Block> pages, Random random) throws IOException {
        for (Block each : pages) {
            flip(each, random);
        }
        String place = pages.size() == 1 ? pages.getFirst().toString() : "all blocks of the store";
        expectedKeys
                .checkAfterDamage(reader(start(DAMAGED_NODE, NodeObserver.NONE)))
                .forEach(error -> errors.add(place + ": " + error));
        nodes.remove(DAMAGED_NODE).close();
        damagedStores += Files.exists(Path.of(pages.getFirst().file + ".damaged")) ? 1 : 0;
        // The repair is durable: the node has all keys again before it meets another member.
        Path store = pages.getFirst().file.getParent();
        try (StoppedNode stopped = StoppedNode.open(store)) {
            if (stopped.hasLostKeys()) {
                errors.add(place + ": the store was not repaired");
            }
        }
    }

    private void broadcast() {
        for (Rumor each : nodes.values()) {
            int client = expectedRecords.newClient();
            for (int k = 0; k < records / 3; k++) {
                int number = expectedRecords.newRecord();
                expectedRecords.acknowledged(
                        number,
                        each.broadcast("", ExpectedRecords.payload(client, number))
                                .join());
            }
        }
    }

    /// Flips a bit in each of these blocks, and waits until the node has detected and repaired the damage.
    private void flip(List<Block> blocks, Random random) throws IOException {
        for (Block each : blocks) {
            flip(each, random);
        }
        AtomicBoolean isDetected = new AtomicBoolean();
        awaitRepair(start(DAMAGED_NODE, (event, effects) -> {
            if (event instanceof Event.Damaged
                    || event instanceof Event.Started started
                            && started.logs().stream()
                                    .anyMatch(log -> !log.damaged().isEmpty())) {
                isDetected.set(true);
            }
        }));
        if (!isDetected.get()) {
            errors.add("the node did not detect the flipped bit in " + blocks);
        }
        nodes.remove(DAMAGED_NODE).close();
    }

    private static void flip(Block block, Random random) throws IOException {
        try (FileChannel file = FileChannel.open(block.file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            long at = block.offsets[random.nextInt(block.offsets.length)];
            ByteBuffer buffer = ByteBuffer.allocate(1);
            file.read(buffer, at);
            file.write(
                    buffer.put(0, (byte) (buffer.get(0) ^ 1 << random.nextInt(8)))
                            .rewind(),
                    at);
        }
    }

    /// Checks the repaired node without the others, so that it can only return its own records.
    private void checkWithoutPeers() throws IOException {
        nodes.values().forEach(Rumor::close);
        nodes.clear();
        NodeReader alone = reader(start(DAMAGED_NODE, NodeObserver.NONE));
        errors.addAll(alone.checkComplete(expectedRecords));
        errors.addAll(expectedKeys.awaitComplete(alone));
    }

    private Rumor start(String name, NodeObserver observer) throws IOException {
        int number = Integer.parseInt(name.substring(1));
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        Rumor node = Rumor.start(
                Config.of(Map.of(
                        "name",
                        name,
                        "listen",
                        "127.0.0.1:" + ports.get(number - 1),
                        "seeds",
                        seeds,
                        "gossip-interval",
                        "100ms",
                        "data-dir",
                        directory.resolve(name).toString())),
                observer);
        nodes.put(name, node);
        node.ready().join();
        return node;
    }

    /// Reads the node repeatedly until it returns all records. Each read is checked, also while records are
    /// missing.
    private void awaitRepair(Rumor node) {
        NodeReader reader = reader(node);
        await("all records at " + node.name()).until(() -> {
            errors.addAll(reader.checkPartial(expectedRecords));
            return reader.checkComplete(expectedRecords).isEmpty();
        });
    }

    private static NodeReader reader(Rumor node) {
        return new NodeReader(node.name(), node.address().toString());
    }

    /// The blocks of the log that contain records.
    private static List<Block> blocks(Path data) throws IOException {
        List<Block> blocks = new ArrayList<>();
        for (Path file : files(data)) {
            if (file.getFileName().toString().startsWith(SqliteRowStore.NAME)) {
                continue;
            }
            byte[] bytes = Files.readAllBytes(file);
            for (int start = 0; start < bytes.length; start += BLOCK_BYTES) {
                int[] offsets = IntStream.range(Math.max(start, 1), Math.min(start + BLOCK_BYTES, bytes.length - 1))
                        .filter(at -> isPayload(bytes, at))
                        .toArray();
                if (offsets.length > 0) {
                    blocks.add(new Block(file, offsets));
                }
            }
        }
        return blocks;
    }

    /// The blocks of the store, without the zeros that fill its unused space.
    private static List<Block> pages(Path store) throws IOException {
        byte[] bytes = Files.readAllBytes(store);
        return IntStream.range(0, bytes.length / BLOCK_BYTES)
                .mapToObj(page -> IntStream.range(page * BLOCK_BYTES, (page + 1) * BLOCK_BYTES)
                        .filter(at -> bytes[at] != 0)
                        .toArray())
                .filter(offsets -> offsets.length > 0)
                .map(offsets -> new Block(store, offsets))
                .toList();
    }

    /// Payloads repeat the alphabet (see [ExpectedRecords#payload]), and no other part of a log does.
    private static boolean isPayload(byte[] bytes, int at) {
        return follows(bytes[at - 1], bytes[at]) && follows(bytes[at], bytes[at + 1]);
    }

    private static boolean follows(byte letter, byte next) {
        return letter == 'z' && next == 'a' || 'a' <= letter && letter < 'z' && next == letter + 1;
    }

    private static List<Path> files(Path data) throws IOException {
        try (Stream<Path> files = Files.list(data)) {
            return files.filter(each ->
                            !FILES_WITHOUT_RECORDS.contains(each.getFileName().toString()))
                    .sorted()
                    .toList();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path each : files(to)) {
            Files.delete(each);
        }
        for (Path each : files(from)) {
            Files.copy(each, to.resolve(each.getFileName()));
        }
    }

    @Override
    public void close() {
        nodes.values().forEach(Rumor::close);
    }
}
