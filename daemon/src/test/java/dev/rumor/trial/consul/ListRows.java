package dev.rumor.trial.consul;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.Processes;
import dev.rumor.client.Address;
import dev.rumor.client.text.Quantity;
import dev.rumor.trial.consul.Row.Target;
import java.io.BufferedWriter;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Compares the time of `rumor list` with that of `rumor list --json`.
///
/// @param node a daemon without keys
record ListRows(Processes processes, Address node, int keys) {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int MAX_ROUNDS = 3;

    /// A command that needs this many times as long as `--json` has missed the target, and is stopped.
    private static final int MAX_RATIO = 4;

    List<Row> measure(Rounds rounds) throws Exception {
        Path file = processes.directory().resolve("keys.jsonl");
        try (BufferedWriter out = Files.newBufferedWriter(file)) {
            for (int k = 0; k < keys; k++) {
                out.write("{\"key\":\"list/" + k + "\",\"value\":\"" + HttpLoad.newValue(ConsulTrial.VALUE_BYTES)
                        + "\"}\n");
            }
        }
        run(TIMEOUT, Redirect.DISCARD, "import", file.toString());
        Duration limit = Duration.ofMillis((long) (1000 * MAX_RATIO * list(TIMEOUT, "list", "--json")));
        double[][] figures = new Rounds(Math.min(MAX_ROUNDS, rounds.count()), rounds.duration())
                .alternate(_ -> list(limit, "list"), _ -> list(TIMEOUT, "list", "--json"));
        String name = "`rumor list`, " + Quantity.number(keys) + " keys, s";
        return List.of(Row.of(name, figures[0], "`--json`", figures[1], Target.ratioAtMost(2)));
    }

    private double list(Duration limit, String... arguments) throws IOException, InterruptedException {
        Path output = processes.directory().resolve("list.out");
        Files.deleteIfExists(output);
        double seconds = run(limit, Redirect.to(output.toFile()), arguments);
        try (Stream<String> lines = Files.lines(output)) {
            long listed = lines.filter(line -> line.contains("list/")).count();
            if (listed != keys) {
                throw new IOException(
                        "'rumor " + String.join(" ", arguments) + "' printed " + listed + " of " + keys + " keys");
            }
        }
        return seconds;
    }

    /// Returns the time of the command in seconds.
    private double run(Duration limit, Redirect output, String... arguments) throws IOException, InterruptedException {
        String command = "'rumor " + String.join(" ", arguments) + "'";
        String[] all =
                Stream.concat(Stream.of(arguments), Stream.of("--node=" + node)).toArray(String[]::new);
        long start = System.nanoTime();
        Process process = processes.start(processes.rumor(), output, all);
        if (!process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
            process.destroyForcibly().waitFor();
            throw new IOException(command + " was stopped after " + limit.toMillis() / 1000.0 + " s");
        } else if (process.exitValue() != 0) {
            throw new IOException(
                    command + " exited with code " + process.exitValue() + ": " + processes.lastError(process));
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
