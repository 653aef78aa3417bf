package dev.rumor.node;

import com.sun.management.ThreadMXBean;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Subscription;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/// Measures the time and the allocation of one change at a node of [WritingMembers], including its client. Start it
/// like [KeysBenchmark], with a new directory and the number of members.
final class WritingMembersBenchmark {

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int ROUNDS = 7;
    private static final int CHANGES = 200;

    private WritingMembersBenchmark() {}

    public static void main(String[] arguments) throws IOException {
        int members = Integer.parseInt(arguments[1]);
        WritingMembers.create(Path.of(arguments[0]), members);
        Config config = Config.of(Map.of("listen", "127.0.0.1:0", "data-dir", arguments[0]));
        try (Rumor node = Rumor.start(config).ready().join();
                RumorClient client = RumorClient.connect(node.address(), Duration.ofMinutes(1))) {
            measure("read a record of each member", 1, members, _ -> readAll(client));
            measure("set a key", CHANGES, 1, _ -> client.set("key", new byte[1]));
            measure(
                    "change an instance",
                    CHANGES,
                    1,
                    k -> node.register(ServiceDefinition.of("web", 1 + k)).join());
            System.out.println(node.instances("web").size() + " instances");
            try (KeyWatch watch = client.watch("key", null)) {
                System.out.println("a cursor has " + nextCursor(watch).length() + " characters");
                measure("set a key, and watch it", CHANGES, 1, _ -> {
                    client.set("key", new byte[1]);
                    watch.nextWithSuffix();
                    watch.nextWithSuffix();
                });
            }
            try (Subscription tail = client.subscribe(ReadOptions.now())) {
                measure("broadcast a record, and follow it", CHANGES, 1, _ -> {
                    client.broadcast("", new byte[1]);
                    tail.nextWithSuffix();
                });
            }
        }
    }

    private static void readAll(RumorClient client) {
        try (Stream<ReceivedRecord> records = client.read(null, 0)) {
            records.forEach(_ -> {});
        }
    }

    private static String nextCursor(KeyWatch watch) {
        return watch.next() instanceof KeyEvent.Live(String cursor) ? cursor : nextCursor(watch);
    }

    /// Prints the medians of several rounds, because periodic work falls into some of them.
    private static void measure(String name, int calls, int itemsPerCall, IntConsumer action) {
        long[] bytes = new long[ROUNDS];
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            bytes[round] = -THREADS.getTotalThreadAllocatedBytes();
            nanos[round] = -System.nanoTime();
            for (int k = 0; k < calls; k++) {
                action.accept(k);
            }
            nanos[round] += System.nanoTime();
            bytes[round] += THREADS.getTotalThreadAllocatedBytes();
        }
        Arrays.sort(bytes);
        Arrays.sort(nanos);
        long items = (long) calls * itemsPerCall;
        System.out.printf("%s: %d bytes, %d us%n", name, bytes[ROUNDS / 2] / items, nanos[ROUNDS / 2] / items / 1_000);
    }
}
