package dev.rumor.simulation.swarm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Runs the same seeds in this JVM and in a second one, and compares their traces line by line. The second JVM has
/// other identity hashes, and iterates over `Set.of` and `Map.of` in the opposite direction.
///
/// @param endSeed the first seed that is not used
record TraceComparison(long firstSeed, long endSeed, Set<Feature> without) {

    private static final String CLASS_PATH = System.getProperty("java.class.path");
    private static final String BEGIN = "begin of the traces";

    /// Each JVM chooses its direction at random, and no option sets it.
    private static final int MAX_STARTS = 40;

    private static final int EXIT_SAME_DIRECTION = 3;

    /// Returns the first difference.
    Optional<String> withThisBuild() throws IOException, InterruptedException {
        return compare(CLASS_PATH);
    }

    /// Returns the first difference.
    Optional<String> withBuildIn(Path checkout) throws IOException, InterruptedException {
        List<String> entries = new ArrayList<>();
        for (String each : List.of(
                "core/target/classes",
                "state/target/classes",
                "simulator/target/classes",
                "simulator/target/test-classes")) {
            Path classes = checkout.resolve("daemon").resolve(each);
            if (!Files.isDirectory(classes)) {
                throw new IllegalArgumentException(
                        classes + " not found; run daemon/simulator/src/test/swarm --help in that checkout");
            }
            entries.add(classes.toString());
        }
        entries.add(CLASS_PATH); // for the libraries, and for this class if the other build lacks it
        return compare(String.join(File.pathSeparator, entries));
    }

    private Optional<String> compare(String classPath) throws IOException, InterruptedException {
        for (int start = 0; start < MAX_STARTS; start++) {
            Process second = start(classPath);
            try (BufferedReader output = second.inputReader(UTF_8)) {
                Iterator<String> lines = output.lines().iterator();
                while (lines.hasNext()) {
                    if (lines.next().equals(BEGIN)) { // warnings of the JVM can precede it
                        return firstDifference(lines);
                    }
                }
                if (second.waitFor() != EXIT_SAME_DIRECTION) {
                    throw new IOException("the second JVM has exited with code " + second.exitValue());
                }
            } finally {
                second.destroyForcibly().waitFor();
            }
        }
        throw new IOException(MAX_STARTS + " JVMs had the same order of Set.of");
    }

    private Process start(String classPath) throws IOException {
        return new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-ea",
                        "-Xmx1g",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:+UnlockExperimentalVMOptions",
                        "-XX:hashCode=0", // the default generator gives the same numbers in each JVM
                        "-cp",
                        classPath,
                        TraceComparison.class.getName(),
                        direction(),
                        Long.toString(firstSeed),
                        Long.toString(endSeed),
                        Feature.join(without))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static String direction() {
        return Set.of("forward", "backward").iterator().next();
    }

    Optional<String> firstDifference(Iterator<String> theirs) {
        List<String> differences = new ArrayList<>();
        for (long seed = firstSeed; seed < endSeed && differences.isEmpty(); seed++) {
            String heading = "the traces of seed " + seed + " differ:";
            trace(seed, without, own -> {
                if (differences.isEmpty()) {
                    String other = theirs.hasNext() ? theirs.next() : "(no more lines)";
                    if (!own.equals(other)) {
                        differences.add(heading + "\n  this JVM:  " + own + "\n  other JVM: " + other);
                    }
                }
            });
        }
        return differences.stream().findFirst();
    }

    /// The descriptions of faults are left out, because their wording can differ between builds.
    static void trace(long seed, Set<Feature> without, Consumer<String> lines) {
        Consumer<String> events = line -> {
            if (!line.contains(" " + EventTrace.FAULT + " ")) {
                lines.accept(printable(line));
            }
        };
        ScenarioRun run =
                new ScenarioRun(Scenario.of(seed, without), simulation -> List.of(new EventTrace(simulation, events)));
        lines.accept("end after " + run.run().events() + " events");
    }

    /// Values can contain line breaks.
    private static String printable(String line) {
        return line.replace("\n", "\\n").replace("\r", "\\r");
    }

    /// The second JVM.
    public static void main(String[] args) {
        if (args[0].equals(direction())) {
            System.exit(EXIT_SAME_DIRECTION);
        }
        Set<Feature> without = args[3].isEmpty() ? Set.of() : Feature.parse(args[3]);
        try (PrintWriter out = new PrintWriter(System.out, false, UTF_8)) {
            out.println(BEGIN);
            for (long seed = Long.parseLong(args[1]); seed < Long.parseLong(args[2]) && !out.checkError(); seed++) {
                trace(seed, without, out::println);
            }
        }
    }
}
