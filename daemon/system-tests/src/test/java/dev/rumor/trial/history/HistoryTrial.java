package dev.rumor.trial.history;

import dev.rumor.node.TestTimeout;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.history.MovingWatcher.Mode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Runs rounds of faults under load. After each round, the cluster heals and the history is checked, so that later
/// writes cannot hide an anomaly.
@Command(
        name = "history",
        description = "Write, read and watch keys while daemons with small logs are killed, paused, separated and "
                + "wiped. Then check all answers.")
public final class HistoryTrial implements Callable<Integer> {

    private static final int MOVING_WATCHERS = 3;

    /// One watcher is away for this number of rounds, which is longer than the daemons keep tombstones.
    private static final int ROUNDS_AWAY = 4;

    private static final int EXPLAINED_PER_KIND = 2;

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Time after which no further round starts (${DEFAULT-VALUE}).")
    private int seconds = 60;

    @Option(names = "--daemons", paramLabel = "N", description = "Number of daemons, 3 to 9 (${DEFAULT-VALUE}).")
    private int size = 5;

    /// The workload fills the default size in a few seconds, so many faults end with a copy of the keys.
    @Option(
            names = "--log-kib",
            paramLabel = "N",
            description = "--retain-hard in KiB, at least 64 (${DEFAULT-VALUE}).")
    private int logKib = 128;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Seed for the faults and the requests; the timing still differs (default: random).")
    private long seed = ThreadLocalRandom.current().nextInt(1_000_000);

    @Option(
            names = "--heal-seconds",
            paramLabel = "N",
            description = "Time limit for each step of the recovery after a round (${DEFAULT-VALUE}).")
    private long healSeconds = TestTimeout.LIMIT.toSeconds();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Directory in which the trial creates its own. The history, the data and the logs remain "
                    + "there after an anomaly (${DEFAULT-VALUE}).")
    private Path parent = Path.of(System.getProperty("java.io.tmpdir"));

    @Spec
    private CommandSpec spec;

    private final History history = new History();
    private final RoundChecker checker = new RoundChecker();
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final List<MovingWatcher> watchers = new ArrayList<>();
    private PrintWriter out;
    private Path directory;

    @Override
    public Integer call() throws IOException {
        if (size < 3 || size > 9) {
            throw new ParameterException(spec.commandLine(), "--daemons must be 3 to 9, not " + size);
        }
        if (logKib < 64) {
            throw new ParameterException(spec.commandLine(), "--log-kib must be at least 64, not " + logKib);
        }
        if (seconds < 1 || healSeconds < 1) {
            throw new ParameterException(spec.commandLine(), "--seconds and --heal-seconds must be at least 1");
        }
        out = spec.commandLine().getOut();
        directory = Files.createTempDirectory(Files.createDirectories(parent), "history-")
                .toAbsolutePath();
        out.println("history --seconds " + seconds + " --daemons " + size + " --log-kib " + logKib + " --seed " + seed
                + " in " + directory);
        try (Cluster cluster = new Cluster(directory, size, logKib, history)) {
            run(cluster);
        } finally {
            watchers.forEach(MovingWatcher::close);
        }
        watchers.forEach(MovingWatcher::join);
        history.summary().forEach(out::println);
        if (anomalies.isEmpty()) {
            out.println("no anomaly");
            new ScratchDirectory(directory).close();
            return 0;
        }
        out.println(anomalies.size() + " anomalies; history.txt, the data and the logs are in " + directory);
        return 1;
    }

    History history() {
        return history;
    }

    private void run(Cluster cluster) throws IOException {
        SplittableRandom random = new SplittableRandom(seed);
        cluster.names().forEach(cluster::start);
        for (int k = 1; k <= MOVING_WATCHERS + 2; k++) {
            watchers.add(new MovingWatcher("w" + k, cluster, history, random.split()));
        }
        MovingWatcher staying = watchers.getFirst();
        MovingWatcher away = watchers.getLast();
        boolean isHealed = healAndCheck("start", cluster, watchers);
        Instant end = history.now().plusSeconds(seconds);
        boolean isLast = false;
        for (int round = 1; isHealed && !isLast; round++) {
            history.step("round " + round);
            watchers.forEach(each -> each.setMode(each == staying ? Mode.STAY : each == away ? Mode.AWAY : Mode.MOVE));
            try (Workload workload = new Workload(cluster, history)) {
                workload.start(random.split());
                new Faults(cluster, history, random.split()).run(round);
            }
            isLast = history.now().isAfter(end);
            boolean isBack = isLast || round % ROUNDS_AWAY == 0;
            List<MovingWatcher> present = isBack ? watchers : watchers.subList(0, watchers.size() - 1);
            isHealed = healAndCheck("round " + round, cluster, present);
        }
    }

    /// Returns whether the cluster and the watchers have recovered, so that another round can start.
    private boolean healAndCheck(String name, Cluster cluster, List<MovingWatcher> present) throws IOException {
        history.step("wait for the cluster to heal");
        Instant start = history.now();
        present.forEach(each -> each.setMode(Mode.STAY));
        Healing healing = new Healing(cluster, history, Duration.ofSeconds(healSeconds));
        List<Anomaly> found = new ArrayList<>(healing.await(present));
        boolean isHealed = found.isEmpty();
        long healingSeconds = Duration.between(start, history.now()).toSeconds();
        List<Operation> operations = history.endRound();
        Files.write(
                directory.resolve("history.txt"),
                operations.stream().map(History::line).toList(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        found.addAll(checker.checkAnswers(operations));
        healing.map().map(checker::checkMap).ifPresent(found::addAll);
        out.printf(
                "%s: %,d operations, %s after %d s, %d anomalies%n",
                name, operations.size(), isHealed ? "healed" : "not healed", healingSeconds, found.size());
        explain(found, operations);
        anomalies.addAll(found);
        return isHealed;
    }

    private void explain(List<Anomaly> found, List<Operation> operations) {
        found.stream()
                .collect(Collectors.groupingBy(Anomaly::kind, TreeMap::new, Collectors.toList()))
                .forEach((kind, ofKind) -> {
                    ofKind.forEach(each -> history.count("anomalies", Operation.label(kind)));
                    ofKind.stream()
                            .limit(EXPLAINED_PER_KIND)
                            .forEach(each -> each.explain(operations).forEach(out::println));
                });
    }
}
