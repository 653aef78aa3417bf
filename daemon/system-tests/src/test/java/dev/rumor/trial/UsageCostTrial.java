package dev.rumor.trial;

import dev.rumor.bench.HttpDaemons;
import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Compares noted and inspecting reads at one daemon. Short rounds alternate, so that other load affects both alike.
@Command(name = "usage-cost", description = "Measure what noting the readers of keys costs HTTP GET.")
final class UsageCostTrial implements Callable<Integer> {

    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration ROUND = Duration.ofMillis(250);
    private static final int ROUNDS = 60;
    private static final int CLIENTS = 32;
    private static final double MIN_RATIO = 0.95;

    @Option(names = "--keys", description = "The number of keys; more than 8192 fill the table (${DEFAULT-VALUE}).")
    private int keys = 100;

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    private final String value = HttpLoad.newValue(100);
    private final SplittableRandom random = new SplittableRandom(1);

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("usage-cost");
                Processes processes =
                        new Processes(List.of(launcher.toAbsolutePath().toString()), scratch.path())) {
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            KeyServer server = HttpDaemons.start(
                            processes,
                            1,
                            name -> Map.of(
                                    "data-dir", scratch.path().resolve(name).toString()))
                    .getFirst();
            for (int k = 0; k < keys; k++) {
                server.put("app/" + k, value);
            }
            return compare(server, requests(server, false), requests(server, true)) ? 0 : 1;
        }
    }

    private Supplier<String> requests(KeyServer server, boolean isInspecting) {
        String headers = "User-Agent: Go-http-client/1.1\r\nRumor-Inspect: " + isInspecting + "\r\n";
        List<String> all = IntStream.range(0, keys)
                .mapToObj(k -> server.request("GET", server.path() + "app/" + k, headers))
                .toList();
        return () -> all.get(random.nextInt(keys));
    }

    private boolean compare(KeyServer server, Supplier<String> noted, Supplier<String> inspecting) throws IOException {
        HttpLoad.get(server, () -> (random.nextBoolean() ? noted : inspecting).get(), value, CLIENTS, WARM_UP);
        double[] rates = new double[ROUNDS];
        double[] ratios = new double[ROUNDS];
        double[] cpuRatios = new double[ROUNDS];
        for (int k = 0; k < ROUNDS; k++) {
            HttpLoad.Result without = HttpLoad.get(server, inspecting, value, CLIENTS, ROUND);
            HttpLoad.Result with = HttpLoad.get(server, noted, value, CLIENTS, ROUND);
            rates[k] = with.perSecond();
            ratios[k] = with.perSecond() / without.perSecond();
            cpuRatios[k] = with.cpuMicros() / without.cpuMicros();
        }
        System.out.println("noted reads per second: " + MedianAndRange.of(rates).text("%,.0f"));
        System.out.println(
                "rate, noted / inspecting: " + MedianAndRange.of(ratios).text("%.3f"));
        System.out.println("CPU per read, noted / inspecting: "
                + MedianAndRange.of(cpuRatios).text("%.3f"));
        return MedianAndRange.of(ratios).median() >= MIN_RATIO;
    }
}
