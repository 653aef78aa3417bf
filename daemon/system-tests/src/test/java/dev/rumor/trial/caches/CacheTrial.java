package dev.rumor.trial.caches;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.deploy.Checkout;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.SecuredDaemons;
import dev.rumor.trial.consul.Rounds;
import dev.rumor.trial.consumers.Ratios;
import dev.rumor.trial.history.Network;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Measures one kind of program at a time. It reaches its daemon through a proxy, which counts the bytes, and whose end
/// is the absence of the daemon. A second program at another daemon has the same cache, and must confirm the purges.
@Command(name = "caches", description = "Measure hits, purges and the memory of the caches in each language.")
@SuppressWarnings("NullAway.Init") // picocli and call() set the fields
public final class CacheTrial implements Callable<Integer> {

    /// The number of reads makes a round last for some tenths of a second.
    enum Kind {
        PYTHON("a locked TTLCache", 200_000),
        ASYNCIO("a locked TTLCache", 200_000),
        DJANGO("LocMemCache", 100_000),
        NODE("lru-cache", 1_000_000),
        JAVA("Caffeine", 3_000_000),
        EMBEDDED("Caffeine", 3_000_000),
        SPRING("CaffeineCache", 3_000_000);

        private final String usual;
        private final int reads;

        Kind(String usual, int reads) {
            this.usual = usual;
            this.reads = reads;
        }

        /// A framework purges with the client of its language, so only its hits are measured.
        boolean isFramework() {
            return this == DJANGO || this == SPRING;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Path PROGRAMS = Checkout.ROOT.resolve("daemon/system-tests/src/test/clients");
    private static final double MIB = 1 << 20;
    private static final int MAX_RATIO = 3;
    private static final int MAX_GROWTH_MIB = 4;

    @Option(names = "--kinds", split = ",", paramLabel = "KIND", description = "Some of ${COMPLETION-CANDIDATES}.")
    private List<Kind> kinds = List.of(Kind.values());

    @Option(names = "--keys", paramLabel = "N", description = "The large set of keys (${DEFAULT-VALUE}).")
    private int keys = 100_000;

    @Option(names = "--purges", paramLabel = "N", description = "Purges without a daemon (${DEFAULT-VALUE}).")
    private int purges = 1_000_000;

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 7;

    @Option(names = "--warm-up", paramLabel = "N", description = "Number of rounds before them (${DEFAULT-VALUE}).")
    private int warmUpRounds = 3;

    @Option(names = "--python", paramLabel = "FILE", description = "With cachetools and Django (${DEFAULT-VALUE}).")
    private String python = "django-python";

    @Spec
    private CommandSpec spec;

    private Processes processes;
    private SecuredDaemons daemons;
    private boolean isMet = true;

    @Override
    public Integer call() throws Exception {
        if (keys < 1 || keys > 100_000 || purges < 10 || rounds < 1 || warmUpRounds < 0) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--keys must be 1 to 100000, --purges at least 10, --rounds 1, and --warm-up 0");
        }
        try (ScratchDirectory scratch = ScratchDirectory.of("caches");
                Processes started =
                        new Processes(List.of(Checkout.ROOT.resolve("rumor").toString()), scratch.path())) {
            processes = started;
            Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
            if (kinds.contains(Kind.NODE) && !Files.isDirectory(PROGRAMS.resolve("node_modules/lru-cache"))) {
                processes.run(List.of("npm", "ci", "--prefix", PROGRAMS.toString()));
            }
            out().println(MachineDescription.of(processes.directory()));
            daemons = SecuredDaemons.start(processes, Map.of("http", "127.0.0.1:0"));
            out().println("three daemons on disk, with a secret, TLS and a token; median (range) of the rounds");
            for (Kind kind : kinds) {
                measure(kind);
            }
            return isMet ? 0 : 1;
        }
    }

    private void measure(Kind kind) throws Exception {
        try (Network proxy = new Network();
                CacheProgram program = start(kind, 1, kind == Kind.EMBEDDED ? null : proxy)) {
            program.ask("connect");
            if (!kind.isFramework()) {
                measurePurges(kind, program); // first, because full caches would hide the peak of the memory
            }
            measureHits(kind, program, proxy);
        }
        if (!kind.isFramework() && kind != Kind.EMBEDDED) {
            Network proxy = new Network();
            // A new process, because the release of earlier values could hide a growth.
            try (CacheProgram program = start(kind, 1, proxy)) {
                try (proxy) {
                    program.ask("connect");
                }
                measureAbsence(kind, program);
            }
        }
    }

    private void measurePurges(Kind kind, CacheProgram program) throws Exception {
        try (CacheProgram other = start(kind, 3, null)) {
            other.ask("connect");
            for (int count : new int[] {1, 1_000, keys}) {
                double before = program.peakBytes();
                double[] times = repeat(_ -> {
                    other.ask("hits", "rumor", count, count);
                    return program.ask("purge", count);
                })[0];
                out().printf(
                                "%s, purge of %,d: %s ms; peak memory %.0f MiB before, %.0f after%n",
                                kind,
                                count,
                                MedianAndRange.of(times).text("%.1f"),
                                before / MIB,
                                program.peakBytes() / MIB);
            }
        }
    }

    private void measureHits(Kind kind, CacheProgram program, Network proxy) throws Exception {
        long bytesBefore = proxy.bytes();
        for (int size : new int[] {100, keys}) {
            double[][] times = repeat(
                    _ -> program.ask("hits", "rumor", size, kind.reads),
                    _ -> program.ask("hits", "usual", size, kind.reads));
            MedianAndRange ratio = Ratios.of(times[0], times[1]);
            out().printf(
                            "%s, hit among %,d keys: %s ns, %s %s ns; ratio %s; target of at most %d: %s%n",
                            kind,
                            size,
                            MedianAndRange.of(times[0]).text("%,.0f"),
                            kind.usual,
                            MedianAndRange.of(times[1]).text("%,.0f"),
                            ratio.text("%.2f"),
                            MAX_RATIO,
                            verdict(ratio.median() <= MAX_RATIO));
        }
        if (kind != Kind.EMBEDDED) {
            // Only the signs of life remain. A request has more than 20 bytes.
            long hits = (long) (rounds + warmUpRounds) * kind.reads;
            long bytes = proxy.bytes() - bytesBefore;
            out().printf(
                            "%s, traffic with the daemon: %,d bytes during over %,d hits; no request per hit: %s%n",
                            kind, bytes, hits, verdict(bytes < hits));
        }
    }

    private void measureAbsence(Kind kind, CacheProgram program) throws IOException {
        double early = program.ask("fail", 0, purges / 10) / MIB;
        double late = program.ask("fail", purges / 10, purges) / MIB;
        out().printf(
                        "%s, without a daemon: %.1f MiB after %,d purges, %.1f after %,d; growth below %d: %s%n",
                        kind, early, purges / 10, late, purges, MAX_GROWTH_MIB, verdict(late - early < MAX_GROWTH_MIB));
    }

    private double[][] repeat(Rounds.Measurement... measurements) throws Exception {
        new Rounds(warmUpRounds, Duration.ZERO).alternate(measurements);
        return new Rounds(rounds, Duration.ZERO).alternate(measurements);
    }

    private String verdict(boolean isTargetMet) {
        isMet &= isTargetMet;
        return Ratios.verdict(isTargetMet);
    }

    /// @param host 1 for `n1`
    private CacheProgram start(Kind kind, int host, @Nullable Network proxy) throws IOException {
        Processes.Daemon daemon = daemons.all().get(host - 1);
        IntUnaryOperator port = direct -> proxy == null ? direct : proxy.addProxy("", direct);
        List<String> command = new ArrayList<>(List.of(
                "env",
                "RUMOR_NODE=127.0.0.1:" + port.applyAsInt(daemon.address().port()),
                "RUMOR_URL=https://127.0.0.1:"
                        + port.applyAsInt(daemon.http().orElseThrow().port()),
                "RUMOR_TLS_CA=" + processes.directory().resolve("n" + host + "/https.crt"),
                "RUMOR_TOKEN_FILE=" + daemons.files().token(),
                "SECRET_FILE=" + daemons.files().secret(),
                "PYTHONPATH=" + Checkout.ROOT.resolve("client/python")));
        command.addAll(
                switch (kind) {
                    case PYTHON, ASYNCIO, DJANGO ->
                        List.of(python, "-B", PROGRAMS.resolve("caches.py").toString());
                    case NODE ->
                        List.of(
                                "node",
                                "--expose-gc",
                                PROGRAMS.resolve("caches.mjs").toString());
                    case JAVA, EMBEDDED, SPRING ->
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-Xmx256m",
                                "--enable-native-access=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                JavaProgram.class.getName());
                });
        return new CacheProgram(processes, processes.start(command, Redirect.PIPE, kind.toString(), "rows-" + kind));
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
