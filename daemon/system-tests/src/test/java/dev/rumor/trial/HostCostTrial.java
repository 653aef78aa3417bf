package dev.rumor.trial;

import dev.rumor.bench.IdleDaemon;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.bench.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// Runs a secured daemon with HTTP of this checkout, and one of a release at the same time.
@Command(name = "host-cost", description = "Compare the idle memory and the time of 'rumor get' with a release.")
@NullMarked
final class HostCostTrial implements Callable<Integer> {

    private static final int ROUNDS = 21;
    private static final double MEMORY_TARGET = 0.8;
    private static final double TIME_TARGET = 0.4;

    /// A daemon shrinks its heap at most twice a minute.
    private static final Duration REST = Duration.ofSeconds(45);

    @Option(names = "--baseline", paramLabel = "FILE", description = "The launcher of the release (${DEFAULT-VALUE}).")
    private Path baseline = Path.of("compatibility/target/releases/0.4/rumor");

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ScratchDirectory scratch = ScratchDirectory.of("host-cost");
                Processes ofCheckout =
                        processes(Path.of("rumor"), scratch.path().resolve("new"));
                Processes ofRelease = processes(baseline, scratch.path().resolve("old"))) {
            AdminFiles files = AdminFiles.create(scratch.path());
            Host current = Host.start(ofCheckout, files, "n1", "");
            Host earlier = Host.start(ofRelease, files, "n1", "");
            System.out.println("| | this checkout | baseline | ratio |\n|---|---|---|---|");
            double memory = compareMemory("after the start", current, earlier);
            current.time("set", "key", "value");
            earlier.time("set", "key", "value");
            double time = compareTime("`rumor get`", current, earlier, "get", "key");
            compareMemory("after these commands", current, earlier);
            compareTime("the same with a token file", current, earlier, "get", "key", "--token-file=" + files.token());
            Host.start(ofCheckout, files, "n2", current.daemon().address().toString());
            Host.start(ofRelease, files, "n2", earlier.daemon().address().toString());
            compareMemory("with a second member", current, earlier);
            System.out.printf("%ntargets of the first two rows: %.2f and %.2f%n", MEMORY_TARGET, TIME_TARGET);
            return memory <= MEMORY_TARGET && time <= TIME_TARGET ? 0 : 1;
        }
    }

    private static Processes processes(Path launcher, Path directory) throws IOException {
        List<String> rumor = List.of(
                "env",
                "RUMOR_DATA_DIR=" + directory.resolve("n1"),
                launcher.toAbsolutePath().toString());
        Processes processes = new Processes(rumor, Files.createDirectory(directory));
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
    private static double compareTime(String row, Host current, Host earlier, String... command)
            throws IOException, InterruptedException {
        double[] ofCurrent = new double[ROUNDS];
        double[] ofEarlier = new double[ROUNDS];
        for (int k = 0; k < ROUNDS; k++) {
            ofCurrent[k] = current.time(command);
            ofEarlier[k] = earlier.time(command);
        }
        MedianAndRange now = MedianAndRange.of(ofCurrent);
        MedianAndRange before = MedianAndRange.of(ofEarlier);
        double ratio = now.median() / before.median();
        System.out.printf("| %s, ms | %s | %s | %.2f |%n", row, now.text("%.0f"), before.text("%.0f"), ratio);
        return ratio;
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

        double residentMebibytes() throws IOException {
            return IdleDaemon.residentBytes(daemon.process().pid()) / (1 << 20);
        }
    }
}
