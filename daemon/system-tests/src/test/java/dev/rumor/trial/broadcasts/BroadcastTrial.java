package dev.rumor.trial.broadcasts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import dev.rumor.trial.JetStreamCluster;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ReleaseLayout;
import dev.rumor.trial.ScratchDirectory;
import dev.rumor.trial.SecuredDaemons;
import dev.rumor.trial.consul.Rounds;
import dev.rumor.trial.consumers.Ratios;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

@Command(name = "broadcasts", description = "Measure broadcasts through the clients, beside NATS JetStream.")
public final class BroadcastTrial implements Callable<Integer> {

    /// The time of a short command varies more than the difference between two releases.
    private static final int SHORT_ROUNDS_FACTOR = 4;

    @Option(names = "--rows", split = ",", paramLabel = "ROW", description = "Some of ${COMPLETION-CANDIDATES} (all).")
    private Set<Row> rows = EnumSet.allOf(Row.class);

    @Option(names = "--release", paramLabel = "DIR", description = "Also measure the release in this directory.")
    private Optional<Path> release = Optional.empty();

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int rounds = 3;

    @Option(names = "--warm-up", paramLabel = "N", description = "Rounds of each load before them (${DEFAULT-VALUE}).")
    private int warmUpRounds = 8;

    @Option(names = "--millis", paramLabel = "N", description = "Duration of a load in a round (${DEFAULT-VALUE}).")
    private int millis = 1_500;

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    @Option(names = "--nats-server", paramLabel = "FILE", description = "The program of NATS (${DEFAULT-VALUE}).")
    private Path natsServer = Path.of("/usr/sbin/nats-server");

    @Spec
    private CommandSpec spec;

    private final List<Processes> started = new CopyOnWriteArrayList<>();

    /// A column of the result, and its process of [Load].
    private record Column(String name, Predicate<Row> has, Processes processes, Process load) {

        Rounds.Measurement measurement(Row row) {
            return duration -> {
                // JetStream does not sync, so the next system would wait for the disk while it writes those records.
                processes.run(List.of("sync"), "-f", processes.directory().toString());
                load.outputWriter(UTF_8)
                        .append(row + " " + duration.toMillis() + "\n")
                        .flush();
                String figure = load.inputReader(UTF_8).readLine();
                if (figure == null) {
                    throw new IOException(name + " has failed in " + row + ": " + processes.lastError(load));
                }
                return Double.parseDouble(figure);
            };
        }
    }

    @Override
    public Integer call() throws Exception {
        checkOptions();
        Runnable stop = () -> started.forEach(Processes::close);
        Runtime.getRuntime().addShutdownHook(new Thread(stop));
        try (ScratchDirectory scratch = ScratchDirectory.of("broadcasts")) {
            try {
                out().println(MachineDescription.of(scratch.path()));
                List<Column> columns = new ArrayList<>();
                columns.add(startRumor("Rumor", _ -> true, launcher, scratch.path()));
                if (release.isPresent()) {
                    columns.add(startRumor(
                            "Release", Row::isForRelease, release.get().resolve("rumor"), scratch.path()));
                }
                if (rows.stream().anyMatch(Row::isForJetStream)) {
                    columns.add(startJetStream(scratch.path()));
                }
                report(columns);
                return 0;
            } finally {
                stop.run();
            }
        }
    }

    private void checkOptions() {
        if (rows.stream().anyMatch(Row::isForJetStream) && !Files.isExecutable(natsServer)) {
            throw new ParameterException(
                    spec.commandLine(),
                    natsServer + " not found; install the package nats-server, or use --nats-server");
        }
        if (release.isPresent() && !Files.isExecutable(release.get().resolve("rumor"))) {
            throw new ParameterException(spec.commandLine(), release.get() + " does not contain the launcher rumor");
        }
        if (rounds < 1 || millis < 1 || warmUpRounds < 0) {
            throw new ParameterException(
                    spec.commandLine(), "--rounds and --millis must be at least 1, and --warm-up 0");
        }
    }

    private Column startRumor(String name, Predicate<Row> has, Path program, Path scratch) throws IOException {
        Path installed = ReleaseLayout.install(program.toAbsolutePath(), scratch.resolve(name + "-program"));
        Processes processes = processes(installed, scratch.resolve(name));
        SecuredDaemons daemons = SecuredDaemons.start(processes, Map.of("http", "127.0.0.1:0"));
        List<String> arguments = new ArrayList<>(
                List.of(installed.toString(), daemons.files().token().toString()));
        daemons.all().forEach(each -> arguments.add(each.address().toString()));
        daemons.all().forEach(each -> arguments.add(each.http().orElseThrow().toString()));
        // This jar names the client of its release, which thus hides the client of the trial.
        String jar = installed.resolveSibling("rumor.jar") + File.pathSeparator;
        return new Column(name, has, processes, startLoad(processes, jar, arguments));
    }

    private Column startJetStream(Path scratch) throws IOException, InterruptedException {
        Processes processes = processes(natsServer, scratch.resolve("nats"));
        JetStreamCluster cluster = JetStreamCluster.start(processes, natsServer, true);
        Process load = startLoad(processes, "", List.copyOf(cluster.urls().values()));
        return new Column("JetStream " + cluster.version(), Row::isForJetStream, processes, load);
    }

    private Processes processes(Path program, Path directory) throws IOException {
        started.add(new Processes(List.of(program.toString()), Files.createDirectory(directory)));
        return started.getLast();
    }

    private static Process startLoad(Processes processes, String firstJars, List<String> arguments) throws IOException {
        List<String> java = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xms1g",
                "-Xmx1g",
                "-XX:+UseParallelGC",
                "-cp",
                firstJars + System.getProperty("java.class.path"),
                Load.class.getName());
        return processes.start(java, Redirect.PIPE, arguments.toArray(String[]::new));
    }

    private void report(List<Column> columns) throws Exception {
        // All loads come before the first figure, because the daemons compile for longer than the rounds of one row.
        for (Row row : rows.stream()
                .map(each -> each.isCommand() ? Row.JAVA_1K : each)
                .distinct()
                .toList()) {
            // JetStream gets the same load in each of its rows, and needs it only once.
            boolean isRepeated = row.kind != Row.Kind.JAVA && rows.contains(Row.JAVA_64);
            measure(isRepeated ? columns.subList(0, release.isPresent() ? 2 : 1) : columns, row, warmUpRounds);
        }
        out().printf("Median (range) of %d rounds. Each ratio compares the figures of one round.%n%n", rounds);
        out().print("| Measurement | Rumor |");
        columns.stream().skip(1).forEach(each -> out().printf(" %s | Ratio |", each.name()));
        out().println("\n" + "|---".repeat(2 * columns.size()) + "|");
        for (Row row : EnumSet.copyOf(rows)) {
            measure(columns, row, Math.min(1, warmUpRounds));
            double[][] figures =
                    measure(columns, row, row.kind == Row.Kind.SHORT_COMMAND ? SHORT_ROUNDS_FACTOR * rounds : rounds);
            StringBuilder line = new StringBuilder("| " + row.title + " | " + cell(figures[0]) + " |");
            int next = 1;
            for (Column each : columns.subList(1, columns.size())) {
                line.append(each.has().test(row) ? comparison(figures[0], figures[next++]) : " | |");
            }
            out().println(line);
        }
    }

    private double[][] measure(List<Column> columns, Row row, int count) throws Exception {
        return new Rounds(count, Duration.ofMillis(millis))
                .alternate(columns.stream()
                        .filter(each -> each.has().test(row))
                        .map(each -> each.measurement(row))
                        .toArray(Rounds.Measurement[]::new));
    }

    private static String comparison(double[] rumor, double[] other) {
        return " " + cell(other) + " | " + Ratios.of(rumor, other).text("%.2f") + " |";
    }

    private static String cell(double[] figures) {
        MedianAndRange spread = MedianAndRange.of(figures);
        return spread.text(spread.median() < 100 ? "%.2f" : "%,.0f");
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }
}
