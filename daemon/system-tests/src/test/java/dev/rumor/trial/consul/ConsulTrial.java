package dev.rumor.trial.consul;

import dev.rumor.bench.HttpDaemons;
import dev.rumor.bench.KeyServer;
import dev.rumor.bench.Processes;
import dev.rumor.client.security.Token;
import dev.rumor.trial.AdminFiles;
import dev.rumor.trial.MachineDescription;
import dev.rumor.trial.ScratchDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Prints the tables of keys over HTTP and of services for docs/reference/performance.md.
///
/// Both clusters encrypt the traffic between their servers. The clients use plain HTTP, like programs on the same host.
@Command(
        name = "consul",
        description = "Compare keys or services with Consul and bare Netty. Fails if a target is missed.")
public final class ConsulTrial implements Callable<Integer> {

    static final int CLIENTS = 32;
    static final int VALUE_BYTES = 100;

    static final int SERVERS = 3;

    /// In the order of the run. Memory comes first, because a load enlarges the heap.
    private enum Part {
        BASELINE,
        START,
        COLD,
        RECOVERY,
        IDLE,
        WATCHER_MEMORY,
        GET,
        PUT,
        WATCH,
        WATCHER_CHANGE,
        WATCHER_WRITE,
        LIST,
        SAVE,
        STEADY,
        RATES,
        BLOCKED,
        WEB_SERVER,
        OUTAGE;

        boolean isAboutServices() {
            return compareTo(STEADY) >= 0;
        }

        boolean needsConsul() {
            return Set.of(START, COLD, RECOVERY, IDLE, GET, PUT, WATCH).contains(this) || isAboutServices();
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Option(names = "--rows", split = ",", paramLabel = "NAME", description = "Any of ${COMPLETION-CANDIDATES}.")
    private Set<Part> parts = EnumSet.range(Part.START, Part.SAVE);

    @Option(names = "--discovery", description = "Measure the rows from steady to outage, instead of start to save.")
    private boolean isDiscovery;

    @Option(names = "--services", paramLabel = "N", description = "N services of N instances (${DEFAULT-VALUE}).")
    private int services = 100;

    @Option(names = "--rumor", paramLabel = "FILE", description = "The launcher of Rumor (that of this checkout).")
    private Path launcher = Path.of("rumor");

    @Option(names = "--baseline", paramLabel = "FILE", description = "Only compare with this launcher of Rumor.")
    private Path baseline;

    @Option(
            names = "--consul",
            paramLabel = "FILE",
            defaultValue = "${env:CONSUL}",
            description = "The program of Consul (the variable CONSUL, or consul in the PATH).")
    private Path consulProgram;

    @Option(names = "--set", paramLabel = "NAME=VALUE", description = "One more setting for the daemons.")
    private Map<String, String> settings = new HashMap<>();

    @Option(names = "--rounds", paramLabel = "N", description = "Number of measured rounds (${DEFAULT-VALUE}).")
    private int roundCount = 5;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description = "Duration of each measurement; the warm-up grows with it (${DEFAULT-VALUE}).")
    private double seconds = 1;

    @Option(names = "--watchers", paramLabel = "N", description = "Number of watchers (${DEFAULT-VALUE}).")
    private int watchers = 10_000;

    @Option(names = "--keys", paramLabel = "N", description = "Number of keys for list and save (${DEFAULT-VALUE}).")
    private int keys = 1_000_000;

    @Spec
    private CommandSpec spec;

    private Processes processes;
    private AdminFiles admin;
    private String bearer;
    private ConsulServers consulServers;
    private List<KeyServer> rumor;
    private List<KeyServer> consul;
    private Agents.Pair agents;
    private ManyKeysRows manyKeys;

    @Override
    public Integer call() throws Exception {
        checkOptions();
        long start = System.nanoTime();
        ScratchDirectory scratch = ScratchDirectory.of("consul");
        processes = new Processes(List.of(launcher.toAbsolutePath().toString()), scratch.path());
        // The hook also runs after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(scratch)));
        admin = AdminFiles.create(scratch.path());
        bearer = Token.read(admin.token()).bearer();
        PrintWriter out = spec.commandLine().getOut();
        try {
            out.println(versions() + "; " + MachineDescription.of(scratch.path()));
        } catch (IOException failed) {
            spec.commandLine().getErr().println("trial: " + failed.getMessage());
            return 1;
        }
        out.printf(
                "%nMedian (range) of %d rounds of %s s, or of the %d servers for memory.%n%n",
                roundCount, seconds, SERVERS);
        out.println(Row.HEADER);
        List<Row> rows = new ArrayList<>();
        for (Part part : EnumSet.copyOf(parts)) {
            List<Row> measured = measureOrExplain(part);
            measured.forEach(row -> out.println(row.text()));
            rows.addAll(measured);
        }
        long met = rows.stream().filter(Row::isMet).count();
        long elapsed = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        out.printf("%n%d of %d rows meet their target. The run took %d s.%n", met, rows.size(), elapsed);
        return met == rows.size() ? 0 : 1;
    }

    private void checkOptions() {
        if (isDiscovery && !spec.commandLine().getParseResult().hasMatchedOption("--rows")) {
            parts = EnumSet.range(Part.STEADY, Part.OUTAGE);
        }
        if (baseline != null || parts.contains(Part.BASELINE)) {
            if (baseline == null || !ConsulServers.isProgram(baseline)) {
                throw usage("--baseline must be the launcher of another build of Rumor");
            }
            parts = EnumSet.of(Part.BASELINE);
        }
        if (services < 1 || services > 200) {
            throw usage("--services must be 1 to 200");
        }
        if (roundCount < 1 || watchers < 1 || keys < 1 || !(seconds > 0)) {
            throw usage("--rounds, --seconds, --watchers and --keys must be greater than 0");
        }
        if (!ConsulServers.isProgram(launcher)) {
            throw usage("--rumor: " + launcher.toAbsolutePath() + " is not a program");
        }
        if (parts.stream().anyMatch(Part::needsConsul)) {
            String missing = consulProgram == null ? "consul is not in the PATH" : consulProgram + " is not a program";
            consulProgram = Optional.ofNullable(consulProgram)
                    .or(ConsulServers::inPath)
                    .filter(ConsulServers::isProgram)
                    .map(Path::toAbsolutePath)
                    .orElseThrow(() -> usage(missing + "; install Consul, for example with 'micromamba create -p DIR"
                            + " -c conda-forge consul', and use --consul DIR/bin/consul"));
        }
    }

    private ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }

    /// The first command also lets the launcher build the program.
    private String versions() throws Exception {
        Process process = processes.start(processes.rumor(), Redirect.PIPE, "--version");
        String version =
                process.inputReader().readAllAsString().lines().findFirst().orElse("");
        if (version.isEmpty()) {
            throw new IOException(launcher + " does not start: " + processes.lastError(process));
        }
        if (parts.stream().noneMatch(Part::needsConsul)) {
            return version;
        }
        consulServers = ConsulServers.of(consulProgram, processes);
        return version + ", Consul " + consulServers.version();
    }

    private void stop(ScratchDirectory scratch) {
        processes.close();
        try {
            scratch.close();
        } catch (IOException failed) {
            System.err.println("trial: cannot delete " + scratch.path() + ": " + failed);
        }
    }

    private List<Row> measureOrExplain(Part part) throws InterruptedException {
        try {
            return measure(part);
        } catch (InterruptedException interrupted) {
            throw interrupted;
        } catch (Exception failed) {
            Throwable cause = failed instanceof ExecutionException ? failed.getCause() : failed;
            String reason = cause instanceof IOException ? cause.getMessage() : null;
            if (!part.isAboutServices() && (!isRunning(rumor) || (part.needsConsul() && !isRunning(consul)))) {
                stopServers();
            }
            return List.of(Row.failed(part.toString(), Objects.requireNonNullElse(reason, cause.toString())));
        }
    }

    private static boolean isRunning(List<KeyServer> servers) {
        return servers != null
                && servers.stream().allMatch(each -> each.process().isAlive());
    }

    /// The next measurement starts new servers.
    private void stopServers() {
        processes.close();
        rumor = null;
        consul = null;
        manyKeys = null;
    }

    private List<Row> measure(Part part) throws Exception {
        Rounds rounds = new Rounds(roundCount, Duration.ofNanos((long) (seconds * 1e9)));
        return switch (part) {
            case BASELINE -> compareWithBaseline(rounds);
            case START -> new ColdRows(processes, this::daemonSettings, bearer, consulServers, rounds).start();
            case COLD -> new ColdRows(processes, this::daemonSettings, bearer, consulServers, rounds).put();
            case RECOVERY -> recovery();
            case IDLE -> new MemoryRows(rumor(), consul()).idle();
            case WATCHER_MEMORY -> new WatcherRows(rumor(), watchers, rounds).memory(processes);
            case GET -> new RequestRows(rumor(), consul(), rounds).get(processes);
            case PUT -> new RequestRows(rumor(), consul(), rounds).put();
            case WATCH -> new RequestRows(rumor(), consul(), rounds).watch();
            case WATCHER_CHANGE -> new WatcherRows(rumor(), watchers, rounds).change();
            case WATCHER_WRITE -> new WatcherRows(rumor(), watchers, rounds).otherPrefixes(parts.contains(Part.PUT));
            case LIST -> manyKeys().list(rounds);
            case SAVE -> manyKeys().save(rounds);
            case STEADY -> new CheckRows(agents(), processes, rounds).steady(services);
            case RATES -> new DiscoveryRows(agents(), rounds).rates(services);
            case BLOCKED -> new DiscoveryRows(agents(), rounds).blocked(watchers);
            case WEB_SERVER -> new CheckRows(agents(), processes, rounds).killedWebServer();
            case OUTAGE -> new OutageRows(processes, Traefik.find(consulProgram)).measure(agents());
        };
    }

    private List<Row> compareWithBaseline(Rounds rounds) throws Exception {
        Path directory = Files.createTempDirectory(processes.directory(), "baseline");
        try (Processes other = new Processes(List.of(baseline.toAbsolutePath().toString()), directory)) {
            Runtime.getRuntime().addShutdownHook(new Thread(other::close));
            return new BaselineRows(rumor(), startDaemons(other), rounds).measure();
        }
    }

    /// Both clusters with DNS and the full catalogue.
    private Agents.Pair agents() throws Exception {
        if (agents == null) {
            stopServers();
            Path directory = Files.createTempDirectory(processes.directory(), "agents");
            Agents.Pair started = new Agents.Pair(
                    Agents.startRumor(processes, SERVERS, name -> daemonSettings(directory.resolve(name))),
                    consulServers.startWithDns(processes, SERVERS));
            DiscoveryRows.fill(started, services);
            agents = started;
        }
        return agents;
    }

    private List<KeyServer> rumor() throws IOException, InterruptedException {
        if (rumor == null) {
            rumor = startDaemons(processes);
        }
        return rumor;
    }

    private List<KeyServer> startDaemons(Processes build) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory(build.directory(), "rumor");
        return HttpDaemons.start(build, SERVERS, name -> daemonSettings(directory.resolve(name))).stream()
                .map(each -> each.withBearer(bearer))
                .toList();
    }

    private Map<String, String> daemonSettings(Path data) {
        Map<String, String> all = new HashMap<>(admin.settings());
        all.putAll(settings);
        all.putAll(Map.of("data-dir", data.toString(), "listen", "127.0.0.1:0"));
        return all;
    }

    private List<KeyServer> consul() throws IOException, InterruptedException {
        if (consul == null) {
            consul = consulServers.start(processes, SERVERS);
        }
        return consul;
    }

    private List<Row> recovery() throws Exception {
        List<Row> rows = new MemoryRows(rumor(), consul()).afterLoad();
        stopServers();
        return rows;
    }

    /// Uses one new daemon, because the list must contain only its own keys.
    private ManyKeysRows manyKeys() throws Exception {
        if (manyKeys == null) {
            stopServers();
            Path directory = Files.createTempDirectory(processes.directory(), "list");
            Processes.Daemon daemon = processes.startDaemon(daemonSettings(directory));
            ManyKeysRows started = new ManyKeysRows(processes, daemon, admin.token(), keys);
            started.fill();
            manyKeys = started;
        }
        return manyKeys;
    }
}
