package dev.rumor.workbench.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Stops a process and its children for most of each period, like a scheduler that prefers other programs.
final class CpuLimit {

    private static final Duration PERIOD = Duration.ofMillis(200);

    private CpuLimit() {}

    /// @param share of the time in which the process runs
    /// @return a thread; an interrupt ends the limit
    static Thread start(ProcessHandle process, double share) {
        String ids = Stream.concat(Stream.of(process), process.descendants())
                .map(each -> Long.toString(each.pid()))
                .collect(Collectors.joining(" "));
        Duration running = Duration.ofNanos((long) (share * PERIOD.toNanos()));
        return Thread.ofPlatform().daemon().name("CPU limit").start(() -> limit(ids, running));
    }

    /// One shell sends all signals, because the start of a process takes longer than the node may run.
    private static void limit(String ids, Duration running) {
        try (Writer shell = new ProcessBuilder("sh").start().outputWriter()) {
            try {
                while (true) {
                    signal(shell, "STOP", ids);
                    Thread.sleep(PERIOD.minus(running));
                    if (running.isPositive()) {
                        signal(shell, "CONT", ids);
                        Thread.sleep(running);
                    }
                }
            } catch (InterruptedException ended) {
                signal(shell, "CONT", ids);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static void signal(Writer shell, String signal, String ids) throws IOException {
        shell.write("kill -s " + signal + " " + ids + "\n");
        shell.flush();
    }
}
