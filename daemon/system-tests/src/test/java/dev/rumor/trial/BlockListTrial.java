package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.bench.IdleDaemon;
import dev.rumor.bench.Processes;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Imports addresses into a secured daemon, restarts it, and lets a second member join.
@NullMarked
@Command(name = "block-list", description = "Measure the memory and the time for many small keys.")
final class BlockListTrial implements Callable<Integer> {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    @Option(names = "--keys", paramLabel = "N", description = "Number of addresses (${DEFAULT-VALUE}).")
    private int keys = 900_000;

    @Option(names = "--rest", paramLabel = "S", description = "Pause before reading the memory (${DEFAULT-VALUE}).")
    private int restSeconds = 25;

    @Option(names = "--heap", paramLabel = "MIB", description = "The -Xmx of the daemons, in MiB.")
    private int heapMib;

    @Option(names = "--baseline", paramLabel = "FILE", description = "Compare with this launcher of Rumor.")
    private @Nullable Path baseline;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Double> before = baseline == null ? Map.of() : measure(baseline);
        measure(Path.of("rumor")).forEach((row, value) -> {
            Double old = before.get(row);
            String comparison = old == null ? "" : "  baseline %6.1f  ratio %.2f".formatted(old, value / old);
            System.out.printf("%-32s %6.1f%s%n", row, value, comparison);
        });
        return 0;
    }

    private Map<String, Double> measure(Path launcher) throws IOException, InterruptedException {
        Map<String, Double> rows = new LinkedHashMap<>();
        String rumor = launcher.toAbsolutePath().toString();
        List<String> daemon =
                heapMib == 0 ? List.of(rumor) : List.of("env", "RUMOR_JAVA_OPTS=-Xmx" + heapMib + "m", rumor);
        try (ScratchDirectory scratch = ScratchDirectory.of("block-list");
                Processes all = new Processes(daemon, scratch.path())) {
            Runnable stopDaemons = all::close;
            Runtime.getRuntime().addShutdownHook(new Thread(stopDaemons));
            AdminFiles files = AdminFiles.create(scratch.path());
            Path list = Files.write(scratch.path().resolve("list.properties"), lines());
            Processes.Daemon first = start(all, files, "n1", Map.of());
            long start = System.nanoTime();
            all.run(List.of(rumor), "import", "--node=" + first.address(), "--token-file=" + files.token(), "" + list);
            finish("import", start, first, files, rows);
            stopDaemons.run();

            start = System.nanoTime();
            first = start(all, files, "n1", Map.of());
            finish("restart", start, first, files, rows);

            start = System.nanoTime();
            Processes.Daemon second =
                    start(all, files, "n2", Map.of("seeds", first.address().toString()));
            finish("new member", start, second, files, rows);
        }
        return rows;
    }

    private List<String> lines() {
        LongStream addresses = new Random(1).longs(0, 1L << 32).distinct().limit(keys);
        return addresses
                .mapToObj(ip -> "blocked/%d.%d.%d.%d=1".formatted(ip >> 24, ip >> 16 & 255, ip >> 8 & 255, ip & 255))
                .toList();
    }

    private static Processes.Daemon start(Processes all, AdminFiles files, String name, Map<String, String> more)
            throws IOException {
        Map<String, String> settings = new HashMap<>(files.settings());
        String directory = all.directory().resolve(name).toString();
        settings.putAll(Map.of("name", name, "listen", "127.0.0.1:0", "data-dir", directory));
        settings.putAll(more);
        return all.startDaemon(settings);
    }

    /// The CPU time includes the pause, so it also shows the work that a daemon has only postponed.
    private void finish(String step, long start, Processes.Daemon daemon, AdminFiles files, Map<String, Double> rows)
            throws IOException, InterruptedException {
        try (RumorClient client =
                RumorClient.connect(daemon.address(), new ConnectOptions(LIMIT, Credentials.token(files.token())))) {
            await("all keys")
                    .atMost(LIMIT)
                    .until(
                            () -> client.status().health(),
                            health -> health.synchronised() && health.keys().count() >= keys);
        }
        rows.put(step + ": s", (System.nanoTime() - start) / 1e9);
        Thread.sleep(Duration.ofSeconds(restSeconds));
        Process process = daemon.process();
        rows.put(
                step + ": CPU of the daemon, s",
                process.info().totalCpuDuration().orElseThrow().toMillis() / 1e3);
        rows.put(step + ": resident, MiB", IdleDaemon.residentBytes(process.pid()) / (1 << 20));
    }
}
