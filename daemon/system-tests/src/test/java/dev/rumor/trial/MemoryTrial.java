package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.bench.MedianAndRange;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Fills a daemon that has a small heap with many records, kills it, and measures how long it takes to start
/// again.
@Command(name = "memory", description = "Measure the memory for many records, and the time to start with them.")
final class MemoryTrial implements Callable<Integer> {

    @Option(names = "--records", paramLabel = "N", description = "Number of records of 100 bytes (${DEFAULT-VALUE}).")
    private int records = 1_000_000;

    @Option(
            names = "--one-by-one",
            description =
                    "Wait for each acknowledgement, so that the daemon cannot store several records together. This"
                            + " needs the most memory, and takes minutes.")
    private boolean oneByOne;

    @Option(names = "--heap", paramLabel = "MIB", description = "The daemon's -Xmx, in MiB (${DEFAULT-VALUE}).")
    private int heapMib = 256;

    @Option(names = "--starts", paramLabel = "N", description = "Number of restarts (${DEFAULT-VALUE}).")
    private int starts = 5;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException {
        PrintWriter out = spec.commandLine().getOut();
        int port = DaemonProcess.freePorts(1).getFirst();
        try (ScratchDirectory scratch = ScratchDirectory.of("memory");
                DaemonProcess daemon = new DaemonProcess(scratch.path(), "n1", port, List.of())) {
            out.println(MachineDescription.of(scratch.path()));
            daemon.withHeap(heapMib).start().awaitReady();
            if (oneByOne) {
                LoadGenerator.broadcastOneByOne(daemon.address(), records, 100);
            } else {
                LoadGenerator.broadcast(daemon.address(), records, 100);
            }
            out.printf(
                    "%,d records of 100 bytes in a heap of %d MiB; resident %d MiB%n", records, heapMib, mib(daemon));
            double[] seconds = new double[starts];
            for (int k = 0; k < starts; k++) {
                seconds[k] = restart(daemon);
            }
            out.printf(
                    "all records available %s s after a kill; resident %d MiB%n",
                    MedianAndRange.of(seconds).text("%.2f"), mib(daemon));
        }
        return 0;
    }

    private static long mib(DaemonProcess daemon) {
        return daemon.residentBytes() >> 20;
    }

    /// Seconds from the start of the process until it reports all records.
    private double restart(DaemonProcess daemon) {
        daemon.kill();
        long start = System.nanoTime();
        daemon.start();
        await("all records")
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(RumorException.class)
                .until(() -> daemon.records() == records);
        return (System.nanoTime() - start) / 1e9;
    }
}
