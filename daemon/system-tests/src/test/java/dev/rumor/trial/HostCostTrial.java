package dev.rumor.trial;

import dev.rumor.bench.IdleDaemon;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs a secured daemon with HTTP of this checkout, and one of a release at the same time.
@Command(name = "host-cost", description = "Compare the start, the idle memory and 'rumor get' with a release.")
@NullMarked
final class HostCostTrial implements Callable<Integer> {

    private static final int ROUNDS = 21;
    private static final int CPU_ROUNDS = 11;

    /// A higher ratio to the last release fails the trial. The margin is for the noise of the machine.
    private static final double LIMIT = 1.1;

    /// A daemon shrinks its heap at most twice a minute.
    private static final Duration REST = Duration.ofSeconds(45);

    private enum Part {
        CPU,
        IDLE
    }

    @Option(names = "--baseline", paramLabel = "FILE", description = "The launcher of the release (${DEFAULT-VALUE}).")
    private Path baseline = Path.of("compatibility/target/releases/0.7/rumor");

    @Option(names = "--rows", split = ",", paramLabel = "NAME", description = "CPU, IDLE, or both (both).")
    private Set<Part> parts = EnumSet.allOf(Part.class);

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("host-cost");
                Processes ofCheckout =
                        processes(Path.of("rumor"), scratch.path().resolve("new"));
                Processes ofRelease = processes(baseline, scratch.path().resolve("old"))) {
            AdminFiles files = AdminFiles.create(scratch.path());
            System.out.println("| | this checkout | baseline | ratio |\n|---|---|---|---|");
            boolean meetsCpu = !parts.contains(Part.CPU) || compareCpu(ofCheckout, ofRelease, files);
            boolean meetsIdle = !parts.contains(Part.IDLE) || compareIdle(ofCheckout, ofRelease, files);
            System.out.printf("%nlimit of the CPU rows and of the first two idle rows: %.2f%n", LIMIT);
            return meetsCpu && meetsIdle ? 0 : 1;
        }
    }

    private static boolean compareCpu(Processes ofCheckout, Processes ofRelease, AdminFiles files)
            throws IOException, InterruptedException {
        double start = compare(
                "two daemons start: CPU time", CPU_ROUNDS, ofCheckout, ofRelease, each -> CpuCost.ofStart(each, files));
        try (ofCheckout;
                ofRelease) {
            Host current = Host.start(ofCheckout, files, "cpu", "");
            Host earlier = Host.start(ofRelease, files, "cpu", "");
            current.time(current.overTls(files, "set", "key", "value"));
            earlier.time(earlier.overTls(files, "set", "key", "value"));
            Cost<Host> get = each -> CpuCost.ofCommand(each.processes(), each.overTls(files, "get", "key"));
            double token = compare("`rumor get` with a token file: CPU time", CPU_ROUNDS, current, earlier, get);
            return start <= LIMIT && token <= LIMIT;
        }
    }

    private static boolean compareIdle(Processes ofCheckout, Processes ofRelease, AdminFiles files)
            throws IOException, InterruptedException {
        Host current = Host.start(ofCheckout, files, "n1", "");
        Host earlier = Host.start(ofRelease, files, "n1", "");
        double memory = compareMemory("after the start", current, earlier);
        current.time("set", "key", "value");
        earlier.time("set", "key", "value");
        double time = compare("`rumor get`", ROUNDS, current, earlier, each -> each.time("get", "key"));
        compareMemory("after these commands", current, earlier);
        String token = "--token-file=" + files.token();
        compare("the same with a token file", ROUNDS, current, earlier, each -> each.time("get", "key", token));
        Host.start(ofCheckout, files, "n2", current.daemon().address().toString());
        Host.start(ofRelease, files, "n2", earlier.daemon().address().toString());
        compareMemory("with a second member", current, earlier);
        return memory <= LIMIT && time <= LIMIT;
    }

    private static Processes processes(Path launcher, Path directory) throws IOException {
        Files.createDirectory(directory);
        Path installed = ReleaseLayout.install(launcher.toAbsolutePath(), directory.resolve("program"));
        List<String> rumor = List.of("env", "RUMOR_DATA_DIR=" + directory.resolve("n1"), installed.toString());
        Processes processes = new Processes(rumor, directory);
        Runtime.getRuntime().addShutdownHook(new Thread(processes::close));
        return processes;
    }

    private static double compareMemory(String when, Host current, Host earlier)
            throws IOException, InterruptedException {
        Thread.sleep(REST);
        double now = current.residentMebibytes();
        double before = earlier.residentMebibytes();
        System.out.printf("| idle memory %s, MiB | %.1f | %.1f | %.2f |%n", when, now, before, now / before);
        return now / before;
    }

    /// The programs take turns, so that a change in the speed of the machine affects both.
    private static <T> double compare(String row, int rounds, T current, T earlier, Cost<T> cost)
            throws IOException, InterruptedException {
        double[] ofCurrent = new double[rounds];
        double[] ofEarlier = new double[rounds];
        for (int k = 0; k < rounds; k++) {
            ofCurrent[k] = cost.millis(current);
            ofEarlier[k] = cost.millis(earlier);
        }
        MedianAndRange now = MedianAndRange.of(ofCurrent);
        MedianAndRange before = MedianAndRange.of(ofEarlier);
        double ratio = now.median() / before.median();
        System.out.printf("| %s, ms | %s | %s | %.2f |%n", row, now.text("%.0f"), before.text("%.0f"), ratio);
        return ratio;
    }

    private interface Cost<T> {
        double millis(T build) throws IOException, InterruptedException;
    }

    private record Host(Processes processes, Processes.Daemon daemon) {

        static Host start(Processes processes, AdminFiles files, String name, String seeds) throws IOException {
            Map<String, String> settings = new HashMap<>(files.settings());
            settings.putAll(Map.of("name", name, "seeds", seeds, "listen", "127.0.0.1:0", "http", "127.0.0.1:0"));
            settings.put("data-dir", processes.directory().resolve(name).toString());
            return new Host(processes, processes.startDaemon(settings));
        }

        /// Runs a command that must succeed, and returns its milliseconds.
        double time(String... command) throws IOException, InterruptedException {
            long start = System.nanoTime();
            processes.run(processes.rumor(), command);
            return (System.nanoTime() - start) / 1e6;
        }

        String[] overTls(AdminFiles files, String... command) {
            return Stream.concat(
                            Stream.of(command),
                            Stream.of("--node=" + daemon.address(), "--token-file=" + files.token()))
                    .toArray(String[]::new);
        }

        double residentMebibytes() throws IOException {
            return IdleDaemon.residentBytes(daemon.process().pid()) / (1 << 20);
        }
    }
}
