package dev.rumor.trial;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.state.deletions.Deletions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Sends the same writes to two secured daemons of each build. Both clusters run at the same time, so that other load
/// affects them alike, and no build does its background work in the time of the other one.
@Command(name = "write-cost", description = "Compare writes and deletions with another build, with a secret.")
final class WriteCostTrial implements Callable<Integer> {

    private static final Duration WARM_UP = Duration.ofSeconds(60);
    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final int ROUNDS = 15;
    private static final int CLIENTS = 16;
    private static final int KEYS = 32_000;
    private static final int BATCH = 1_000;
    private static final byte[] VALUE = new byte[100];
    private static final double MIN_RATIO = 0.9;

    private record Cluster(RumorClient client, AtomicLong writes) {}

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            required = true,
            description = "The launcher of the other build.")
    private Path baseline;

    @Override
    public Integer call() throws Exception {
        try (ScratchDirectory scratch = ScratchDirectory.of("write-cost");
                Processes own = processes(launcher, scratch.path().resolve("own"));
                Processes other = processes(baseline, scratch.path().resolve("baseline"));
                RumorClient ofOwn = start(own);
                RumorClient ofOther = start(other)) {
            List<Cluster> both = List.of(new Cluster(ofOwn, new AtomicLong()), new Cluster(ofOther, new AtomicLong()));
            LongFunction<KeyChange> set = k -> KeyChange.set("app/" + k % KEYS, VALUE);
            LongFunction<KeyChange> mixed = k -> k % 10 == 0 ? KeyChange.delete("job/" + k) : set.apply(k);
            run(both, mixed, WARM_UP);
            boolean isMet = compare("a tenth are deletions", both, mixed);
            return compare("only values", both, set) && isMet ? 0 : 1;
        }
    }

    private static Processes processes(Path program, Path directory) throws IOException {
        Processes processes =
                new Processes(List.of(program.toAbsolutePath().toString()), Files.createDirectory(directory));
        Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
        return processes;
    }

    /// The cluster begins with many deleted keys, because each write looks for its key among them.
    private static RumorClient start(Processes processes) throws IOException {
        Path directory = processes.directory();
        AdminFiles files = AdminFiles.create(directory);
        Map<String, String> settings = new HashMap<>(files.settings());
        settings.put("listen", "127.0.0.1:0");
        for (String name : List.of("n1", "n2")) {
            settings.putAll(
                    Map.of("name", name, "data-dir", directory.resolve(name).toString()));
            settings.putIfAbsent(
                    "seeds", processes.startDaemon(settings).address().toString());
        }
        RumorClient client = RumorClient.connect(
                Address.parse(settings.get("seeds")),
                new ConnectOptions(TestTimeout.LIMIT, Credentials.token(files.token())));
        for (int first = 0; first < Deletions.KEPT; first += BATCH) {
            client.write(
                    LongStream.range(first, first + BATCH)
                            .mapToObj(k -> KeyChange.delete("old/" + k))
                            .toList(),
                    Wait.all(TestTimeout.LIMIT));
        }
        return client;
    }

    private static boolean compare(String name, List<Cluster> both, LongFunction<KeyChange> change) throws Exception {
        double[] rates = new double[ROUNDS];
        double[] ratios = new double[ROUNDS];
        for (int k = 0; k < ROUNDS; k++) {
            long own = both.getFirst().writes().get();
            long other = both.getLast().writes().get();
            run(both, change, ROUND);
            double written = both.getFirst().writes().get() - own;
            rates[k] = written / ROUND.toSeconds();
            ratios[k] = written / (both.getLast().writes().get() - other);
        }
        System.out.printf(
                "%s: %s writes per second; this build / baseline: %s%n",
                name,
                MedianAndRange.of(rates).text("%,.0f"),
                MedianAndRange.of(ratios).text("%.2f"));
        return MedianAndRange.of(ratios).median() >= MIN_RATIO;
    }

    private static void run(List<Cluster> both, LongFunction<KeyChange> change, Duration duration) throws Exception {
        long start = System.nanoTime();
        List<Callable<Object>> writers = new ArrayList<>();
        for (Cluster each : both) {
            writers.addAll(Collections.nCopies(CLIENTS, Executors.callable(() -> {
                while (System.nanoTime() - start < duration.toNanos()) {
                    each.client().write(List.of(change.apply(each.writes().getAndIncrement())), Wait.local());
                }
            })));
        }
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Object> each : threads.invokeAll(writers)) {
                each.get();
            }
        }
    }
}
