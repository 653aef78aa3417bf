package dev.rumor.bench;

import dev.rumor.bench.Benchmark.Round;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Measures the memory of an idle daemon and the response time of client commands. The daemon and the commands
/// run in separate processes, as a user starts them. An empty Java program shows the share of the JVM.
public final class IdleDaemon {

    private static final double MILLI = 1e6;

    private final List<String> rumor;
    private final List<String> empty;
    private final Path directory;
    private final Processes processes;

    public IdleDaemon(Processes processes) {
        this.processes = processes;
        this.rumor = processes.rumor();
        this.directory = processes.directory();
        this.empty = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                directory.toString(),
                EmptyProgram.class.getName());
    }

    /// Starts a daemon, measures it while it gets no requests, and then runs commands for as long.
    ///
    /// @throws IOException with a sentence for the user if a process fails
    Round measure(BenchPlan plan) throws IOException, InterruptedException {
        copyEmptyProgram();
        return plan.security()
                ? new Round(measure(plan, true).rumor(), measure(plan, false).rumor())
                : measure(plan, false);
    }

    private Round measure(BenchPlan plan, boolean isSecured) throws IOException, InterruptedException {
        Map<Metric, Double> ofRumor = new EnumMap<>(Metric.class);
        Map<Metric, Double> ofEmpty = new EnumMap<>(Metric.class);
        try {
            Process waiting = processes.start(empty, Redirect.DISCARD, "wait");
            Path data = Files.createTempDirectory(directory, "data");
            Map<String, String> settings = new HashMap<>(Map.of("listen", "127.0.0.1:0", "data-dir", data.toString()));
            List<String> clientOptions = new ArrayList<>();
            if (isSecured) {
                settings.put(
                        "secret-file",
                        Files.writeString(directory.resolve("secret"), ClusterSecrets.generate())
                                .toString());
                clientOptions.add("--token-file=" + data.resolve(Token.LOCAL_FILE));
            }
            Processes.Daemon daemon = processes.startDaemon(settings);
            Thread.sleep(plan.warmUp());
            long daemonBefore = ResourceUsage.cpuNanos(daemon.process());
            long emptyBefore = ResourceUsage.cpuNanos(waiting);
            Thread.sleep(plan.duration());
            ofRumor.putAll(usage(daemon.process(), daemonBefore, plan.duration()));
            ofEmpty.putAll(usage(waiting, emptyBefore, plan.duration()));
            clientOptions.addAll(List.of("--node", daemon.address().toString()));
            runCommands(clientOptions, plan.duration(), ofRumor, ofEmpty);
        } finally {
            processes.close();
        }
        return new Round(ofRumor, ofEmpty);
    }

    /// The empty program has a separate class path, because the JVM needs longer to open a large one.
    private void copyEmptyProgram() throws IOException {
        String file = EmptyProgram.class.getName().replace('.', '/') + ".class";
        Path copy = directory.resolve(file);
        if (!Files.exists(copy)) {
            Files.createDirectories(copy.getParent());
            try (InputStream original = EmptyProgram.class.getClassLoader().getResourceAsStream(file)) {
                Files.copy(original, copy);
            }
        }
    }

    private static Map<Metric, Double> usage(Process process, long cpuBefore, Duration duration) throws IOException {
        double percent = 100.0 * (ResourceUsage.cpuNanos(process) - cpuBefore) / duration.toNanos();
        return Map.of(Metric.MEMORY, residentBytes(process.pid()), Metric.IDLE_CPU, percent);
    }

    /// Runs the commands and the empty program in turn, so that a change in the speed of the machine affects
    /// all.
    private void runCommands(
            List<String> options, Duration duration, Map<Metric, Double> ofRumor, Map<Metric, Double> ofEmpty)
            throws IOException, InterruptedException {
        List<Double> status = new ArrayList<>();
        List<Double> broadcast = new ArrayList<>();
        List<Double> nothing = new ArrayList<>();
        long start = System.nanoTime();
        do {
            status.add(time(rumor, arguments(options, "status")));
            broadcast.add(time(rumor, arguments(options, "broadcast", "hello")));
            nothing.add(time(empty));
        } while (System.nanoTime() - start < duration.toNanos());
        ofRumor.put(Metric.STATUS, median(status));
        ofRumor.put(Metric.BROADCAST, median(broadcast));
        ofEmpty.put(Metric.STATUS, median(nothing));
        ofEmpty.put(Metric.BROADCAST, median(nothing));
    }

    private static String[] arguments(List<String> options, String... command) {
        return Stream.concat(Stream.of(command), options.stream()).toArray(String[]::new);
    }

    private static double median(List<Double> values) {
        return MedianAndRange.of(values.stream().mapToDouble(each -> each).toArray())
                .median();
    }

    /// Runs a program and returns the time until its end, in milliseconds.
    private double time(List<String> program, String... arguments) throws IOException, InterruptedException {
        long start = System.nanoTime();
        processes.run(program, arguments);
        return (System.nanoTime() - start) / MILLI;
    }

    /// The part of the process that is in memory, with the files that it maps; NaN if the system is not Linux.
    public static double residentBytes(long process) throws IOException {
        Path status = Path.of("/proc", String.valueOf(process), "status");
        if (!Files.exists(status)) {
            return Double.NaN;
        }
        try (Stream<String> lines = Files.lines(status)) {
            return lines.filter(each -> each.startsWith("VmRSS:"))
                    .mapToLong(each -> Long.parseLong(each.replaceAll("\\D", "")) << 10)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
