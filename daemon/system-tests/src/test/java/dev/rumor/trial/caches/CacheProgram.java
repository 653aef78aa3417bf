package dev.rumor.trial.caches;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.bench.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A process with a cache of Rumor and the usual cache of its language. Its arguments are its kind and the name of the
/// cache. It answers each line with a number:
///
/// | Line | Answer |
/// |---|---|
/// | `connect` | 0, when the cache has its lease |
/// | `hits rumor KEYS COUNT`, `hits usual …` | nanoseconds per read, from the first attempt without a miss |
/// | `purge KEYS` | milliseconds until the purge is confirmed |
/// | `fail FIRST END` | bytes in use after a failed purge of each of these keys; Python gives its resident memory |
record CacheProgram(Processes processes, Process process) implements AutoCloseable {

    double ask(Object... words) throws IOException {
        String line = Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
        process.outputWriter(UTF_8).append(line).flush();
        String answer = process.inputReader(UTF_8).readLine();
        if (answer == null) {
            throw new IOException("the program has failed: " + processes.lastError(process));
        }
        return Double.parseDouble(answer);
    }

    /// The largest resident memory since the start.
    double peakBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(each -> each.startsWith("VmHWM:"))
                .mapToLong(each -> Long.parseLong(each.replaceAll("\\D", "")) << 10)
                .sum();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
