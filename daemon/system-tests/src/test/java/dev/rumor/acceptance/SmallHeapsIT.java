package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.state.cluster.TombstoneRetention;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Daemons with heaps of 128 MiB, 256 MiB and 1 GiB form one cluster. No allowed request exhausts a heap.
///
/// The quick twin is `SmallHeapsTest`. `MemoryShortageTest` shows second writers, and the restart and the recovery of a
/// member that is too small.
@Tag("limits")
class SmallHeapsIT {

    private static final int MIB = 1 << 20;

    /// The memory of a tombstone of the keys in this test, rounded up.
    private static final int TOMBSTONE_BYTES = 350;

    @TempDir
    private Path directory;

    private final List<DaemonProcess> daemons = new ArrayList<>();
    private DaemonProcess small;
    private DaemonProcess medium;
    private DaemonProcess large;
    private int smallHttpPort;
    private final List<Socket> stalledReaders = new ArrayList<>();

    /// The large daemon does not limit its writes to the capacity of the small one.
    private void startCluster() {
        List<Integer> ports = DaemonProcess.freePorts(4);
        List<Integer> seeds = ports.subList(0, 1);
        smallHttpPort = ports.get(3);
        large = start("large", 1024, ports.get(0), List.of(), "--ignore-capacity-of", "small");
        medium = start("medium", 256, ports.get(1), seeds);
        small = start("small", 128, ports.get(2), seeds, "--http", "127.0.0.1:" + smallHttpPort);
        daemons.forEach(DaemonProcess::awaitReady);
        await().until(() -> keys(medium).limitedBy().equals("small")
                && keys(large).limitedBy().equals("medium"));
    }

    private DaemonProcess start(String name, int heapMib, int port, List<Integer> seeds, String... options) {
        daemons.add(new DaemonProcess(directory, name, port, seeds, options)
                .withHeap(heapMib)
                .start());
        return daemons.getLast();
    }

    @AfterEach
    void stop() throws IOException {
        daemons.forEach(DaemonProcess::close);
        for (Socket each : stalledReaders) {
            each.close();
        }
        daemons.forEach(SmallHeapsIT::assertHadEnoughMemory);
    }

    private static void assertHadEnoughMemory(DaemonProcess daemon) {
        assertThat(daemon.log()).as(daemon.name()).noneMatch(line -> line.contains("OutOfMemoryError"));
    }

    private static Health.Keys keys(DaemonProcess daemon) {
        try (RumorClient client = daemon.client()) {
            return client.status().health().keys();
        }
    }

    @Test
    void noSequenceOfWritesExhaustsAHeap() throws IOException {
        startCluster();
        for (int bytes : new int[] {MIB, 100_000}) {
            Function<String, KeyChange> set = key -> KeyChange.set(key, value(bytes));
            List<List<String>> written = new CopyOnWriteArrayList<>();
            assertThat(write(medium, newKeys("a", bytes).iterator(), set, written))
                    .contains("the member small has a capacity");
            awaitKeys(small, written);
            for (int round = 0; round < (bytes == MIB ? 4 : 1); round++) {
                replaceBehindReaders(written, set);
            }
            awaitKeys(large, written);

            assertThat(write(large, newKeys("b", bytes).iterator(), set, written))
                    .contains("the member medium has a capacity");
            awaitProblem(small, "too small");
            awaitKeys(medium, written);
            if (bytes == MIB) {
                restart(small, 128);
                awaitProblem(small, "too small");
            }

            deleteAll(large, written);
            await().until(() -> keys(medium).limitedBy().equals("small"));
        }
    }

    /// Each daemon applies up to a million changes, so this test omits the large one, whose heap they cannot fill.
    @Test
    void smallKeysExhaustNoHeap() throws IOException {
        List<Integer> ports = DaemonProcess.freePorts(3);
        smallHttpPort = ports.get(2);
        medium = start("medium", 256, ports.get(0), List.of(), "--ignore-capacity-of", "small");
        small = start("small", 128, ports.get(1), ports.subList(0, 1), "--http", "127.0.0.1:" + smallHttpPort);
        daemons.forEach(DaemonProcess::awaitReady);
        Function<String, KeyChange> set = key -> KeyChange.set(key, value(10));
        List<List<String>> written = new CopyOnWriteArrayList<>();

        // Most keys get a second writer.
        assertThat(write(medium, newKeys("a", 10).limit(80).iterator(), set, written))
                .isEmpty();
        awaitKeys(small, written);
        assertThat(write(small, newKeys("b", 10).iterator(), set, written)).contains("this node has a capacity");
        replaceBehindReaders(written, set);
        awaitKeys(medium, written);

        assertThat(write(medium, newKeys("c", 10).iterator(), set, written)).contains("this node has a capacity");
        awaitProblem(small, "too small");
        awaitKeys(medium, written);
        deleteAll(medium, written);
    }

    /// The readers of each call hold another snapshot.
    private void replaceBehindReaders(List<List<String>> batches, Function<String, KeyChange> set) throws IOException {
        stallReader("application/x-ndjson");
        stallReader("text/event-stream");
        assertThat(write(small, batches.iterator(), set, new CopyOnWriteArrayList<>()))
                .isEmpty();
    }

    /// A map with room keeps its newest tombstones. Their number depends on when the map has had room again.
    private void deleteAll(DaemonProcess writer, List<List<String>> batches) {
        assertThat(write(writer, batches.iterator(), KeyChange::delete, new CopyOnWriteArrayList<>()))
                .isEmpty();
        long deletedKeys = batches.stream().mapToLong(List::size).sum();
        long limit = MIB + Math.min(deletedKeys, TombstoneRetention.KEPT) * TOMBSTONE_BYTES;
        await().untilAsserted(() -> assertThat(daemons).map(SmallHeapsIT::keys).allSatisfy(each -> {
            assertThat(each.problem()).isEmpty();
            assertThat(each.count()).isZero();
            assertThat(each.memory()).isLessThan(limit);
        }));
    }

    @Test
    void aDaemonKeepsSavedKeysThatAreLargerThanItsHeap() {
        DaemonProcess alone = start("alone", 1024, DaemonProcess.freePorts(1).getFirst(), List.of());
        alone.awaitReady();
        List<List<String>> written = new CopyOnWriteArrayList<>();
        Iterator<List<String>> names =
                IntStream.range(0, 80).mapToObj(k -> List.of("k" + k)).iterator();
        assertThat(write(alone, names, key -> KeyChange.set(key, value(MIB)), written))
                .isEmpty();

        restart(alone, 128);
        awaitProblem(alone, "restart it with a heap of at least");
        restart(alone, 1024);
        alone.awaitReady();
        awaitKeys(alone, written);
    }

    private static void restart(DaemonProcess daemon, int heapMib) {
        daemon.kill();
        assertHadEnoughMemory(daemon);
        daemon.withHeap(heapMib).start();
    }

    private static void awaitKeys(DaemonProcess daemon, List<List<String>> batches) {
        long count = batches.stream().mapToLong(List::size).sum();
        await().until(() -> keys(daemon).count() == count);
    }

    /// The daemon may still be starting.
    private static void awaitProblem(DaemonProcess daemon, String text) {
        await().ignoreExceptions()
                .failFast(() -> assertHadEnoughMemory(daemon))
                .until(() -> keys(daemon).problem().contains(text));
    }

    private static byte[] value(int bytes) {
        return "v".repeat(bytes).getBytes(StandardCharsets.US_ASCII);
    }

    /// Endless batches of keys for values of this size.
    private static Stream<List<String>> newKeys(String prefix, int bytes) {
        return Stream.iterate(0, batch -> batch + 1)
                .map(batch -> IntStream.range(0, bytes == 10 ? 2_000 : 1)
                        .mapToObj(k -> prefix + batch + "/" + k)
                        .toList());
    }

    /// Sends many batches at the same time, until the daemon refuses one. Returns its reason, or an empty string.
    ///
    /// @param accepted receives the batches that were written
    private static String write(
            DaemonProcess daemon,
            Iterator<List<String>> batches,
            Function<String, KeyChange> change,
            List<List<String>> accepted) {
        AtomicReference<String> refusal = new AtomicReference<>("");
        try (RumorClient client = daemon.client()) {
            while (batches.hasNext() && refusal.get().isEmpty()) {
                List<CompletableFuture<Void>> answers = new ArrayList<>();
                while (batches.hasNext() && answers.size() < 24) {
                    List<String> keys = batches.next();
                    Runnable request = () -> {
                        try {
                            client.write(keys.stream().map(change).toList(), Wait.local());
                            accepted.add(keys);
                        } catch (RumorException refused) {
                            assertThat(refused.code()).as("%s", refused).isEqualTo(ErrorCode.QUOTA);
                            refusal.set(refused.getMessage());
                        }
                    };
                    answers.add(CompletableFuture.runAsync(request, Thread::startVirtualThread));
                }
                answers.forEach(CompletableFuture::join);
            }
        }
        return refusal.get();
    }

    /// Requests all keys from the small daemon, and reads only the beginning of the response.
    private void stallReader(String type) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), smallHttpPort);
        stalledReaders.add(socket);
        String request = "GET /v1/keys HTTP/1.1\r\nHost: localhost\r\nAccept: " + type + "\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        assertThat(socket.getInputStream().readNBytes(1_000)).asString().startsWith("HTTP/1.1 200");
    }
}
