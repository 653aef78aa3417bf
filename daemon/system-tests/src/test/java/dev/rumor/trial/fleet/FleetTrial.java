package dev.rumor.trial.fleet;

import dev.rumor.deploy.Checkout;
import dev.rumor.trial.MachineDescription;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// Checks the options, and then runs itself with the same options in a [Sandbox].
@Command(
        name = "fleet",
        description = "Break the network, the power and the disks of real members, and check which instances they "
                + "list. Fails if a target is missed.")
public final class FleetTrial implements Callable<Integer> {

    private enum Secret {
        WITH,
        WITHOUT,
        BOTH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Option(names = "--rows", split = ",", paramLabel = "NAME", description = "Any of ${COMPLETION-CANDIDATES} (all).")
    private Set<Row> rows = EnumSet.allOf(Row.class);

    @Option(
            names = "--clusters",
            split = ",",
            paramLabel = "NAME",
            description = "Only the rows of ${COMPLETION-CANDIDATES} (all).")
    private Set<Layout> layouts = EnumSet.allOf(Layout.class);

    @Option(names = "--secret", paramLabel = "MODE", description = "${COMPLETION-CANDIDATES} (${DEFAULT-VALUE}).")
    private Secret secret = Secret.BOTH;

    @Option(names = "--members", paramLabel = "N", description = "Size of the fleet, at least 20 (${DEFAULT-VALUE}).")
    private int members = 100;

    @Option(
            names = "--seconds",
            paramLabel = "S",
            description =
                    "Duration of a lasting network fault, and of the rows idle and long-pause (${DEFAULT-VALUE}).")
    private int seconds = 25;

    @Option(names = "--kills", paramLabel = "N", description = "Power losses for a median (${DEFAULT-VALUE}).")
    private int kills = 5;

    @Option(
            names = "--all-cores",
            description = "Run mass-start, mass-join and mass-growth on all cores instead of one.")
    private boolean usesAllCores;

    @Option(names = "--checkout", paramLabel = "DIR", description = "Measure the build in this checkout of Rumor.")
    private Path checkout = Checkout.ROOT;

    @Option(
            names = "--consul",
            paramLabel = "FILE",
            defaultValue = "${env:CONSUL}",
            description = "The program of Consul (the variable CONSUL, consul in the PATH, or that of .ci/run).")
    private Path consul;

    @Option(names = "--no-consul", description = "Do not compare with Consul.")
    private boolean omitsConsul;

    @Option(names = "--ignore-speed", description = "Check only the answers, not the times and costs.")
    private boolean ignoresSpeed;

    @Option(names = "--logs", paramLabel = "DIR", description = "Keep the logs of the hosts in this directory.")
    private Path logs = Sandbox.FILES.resolve("logs");

    @Spec
    private CommandSpec spec;

    /// The program in the sandbox.
    public static void main(String[] args) {
        Sandbox.endWithParent();
        System.exit(new CommandLine(new FleetTrial()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        PrintWriter out = spec.commandLine().getOut();
        rows.removeIf(row -> !layouts.contains(row.layout));
        Map<Variant, Path> programs = programs();
        if (Sandbox.isInside()) {
            return measure(programs, out);
        }
        checkOptions();
        // The launcher may have to build the program, and the sandbox has no network for that.
        String launcher = checkout.toAbsolutePath().resolve("rumor").toString();
        out.println(Commands.run("", List.of(launcher, "--version")) + " in " + checkout);
        if (programs.containsKey(Variant.CONSUL)) {
            List<String> command = List.of("env", "CHECKPOINT_DISABLE=1", "" + programs.get(Variant.CONSUL), "version");
            out.println(Commands.run("", command).lines().findFirst().orElse(""));
        }
        out.flush();
        return Sandbox.run(FleetTrial.class, arguments(), out);
    }

    private int measure(Map<Variant, Path> programs, PrintWriter out)
            throws IOException, InterruptedException, ExecutionException {
        long start = System.nanoTime();
        out.println(MachineDescription.of(Sandbox.FILES));
        Table table = new Table(!ignoresSpeed);
        new Schedule(programs, new Row.Effort(members, seconds, kills, usesAllCores), logs, out)
                .run(rows.stream().sorted().toList(), table);
        out.println();
        table.lines().forEach(out::println);
        out.printf("%nThe fleet size is %d. The trial took %.0f s.%n", members, Timing.secondsSince(start));
        out.flush();
        return table.hasMissedTarget() ? 1 : 0;
    }

    private void checkOptions() {
        if (rows.isEmpty()) {
            throw usage("none of these --rows belongs to these --clusters");
        }
        if (secret == Secret.WITHOUT && rows.stream().noneMatch(row -> row.appliesTo(Variant.OPEN))) {
            throw usage("these --rows need a secret; use --secret with");
        }
        if (members < Layout.SMALLEST_FLEET) {
            throw usage("--members must be at least " + Layout.SMALLEST_FLEET + ", not " + members);
        }
        if (seconds < 1 || kills < 1) {
            throw usage("--seconds and --kills must be at least 1");
        }
        if (!Files.isRegularFile(checkout.resolve("rumor")) || !Files.isDirectory(checkout.resolve("daemon"))) {
            throw usage(checkout + " is not a checkout of Rumor");
        }
        List<String> tools = new ArrayList<>(List.of("unshare", "nsenter", "ip", "nft"));
        if (rows.contains(Row.STALLED_DISK) || rows.stream().anyMatch(row -> row.layout == Layout.SICK_HOST)) {
            tools.add("gcc");
        }
        if (rows.contains(Row.MASS_START) || rows.contains(Row.MASS_JOIN) || rows.contains(Row.MASS_GROWTH)) {
            tools.add("taskset");
        }
        tools.removeIf(tool -> Commands.find(tool).isPresent());
        if (!tools.isEmpty()) {
            throw usage("not found in the PATH: " + String.join(", ", tools));
        }
    }

    private Map<Variant, Path> programs() {
        Map<Variant, Path> programs = new EnumMap<>(Variant.class);
        if (secret != Secret.WITH) {
            programs.put(Variant.OPEN, checkout);
        }
        if (secret != Secret.WITHOUT) {
            programs.put(Variant.SECURED, checkout);
        }
        if (!omitsConsul && rows.stream().anyMatch(row -> row.appliesTo(Variant.CONSUL))) {
            programs.put(Variant.CONSUL, findConsul());
        }
        return programs;
    }

    private Path findConsul() {
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
        return Optional.ofNullable(consul)
                .or(() -> Commands.find("consul"))
                .or(() -> Optional.of(Path.of(cache, "rumor/bin/consul")))
                .filter(Files::isExecutable)
                .orElseThrow(() -> usage("Consul not found; use --consul FILE or --no-consul"));
    }

    /// The sandbox lacks the system property from which a test knows its checkout.
    private List<String> arguments() {
        CommandLine.ParseResult parsed = spec.commandLine().getParseResult();
        List<String> arguments = new ArrayList<>(parsed.originalArgs());
        if (spec.parent() != null) {
            arguments.remove(spec.name());
        }
        if (!parsed.hasMatchedOption("--checkout")) {
            arguments.add("--checkout=" + checkout);
        }
        return arguments;
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
