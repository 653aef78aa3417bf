package dev.rumor.trial.consul;

import dev.rumor.bench.HttpLoad;
import dev.rumor.bench.Processes;
import dev.rumor.client.text.Quantity;
import dev.rumor.trial.consul.Row.Target;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A daemon with many keys: the time to list them, and the bytes that it writes to save a few changes.
///
/// @param daemon it has no keys before [#fill]
record ManyKeysRows(Processes processes, Processes.Daemon daemon, Path token, int keys) {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MAX_ROUNDS = 3;
    private static final int CHANGES = 100;

    /// Longer than the interval between two commits.
    private static final Duration QUIET = Duration.ofSeconds(7);

    private static final Pattern WRITTEN = Pattern.compile("(?m)^write_bytes: ([0-9]+)");

    /// A command that needs this many times as long as `--json` has missed the target, and is stopped.
    private static final int MAX_RATIO = 4;

    void fill() throws IOException, InterruptedException {
        write(IntStream.range(0, keys));
    }

    private void write(IntStream numbers) throws IOException, InterruptedException {
        Path file = processes.directory().resolve("keys.jsonl");
        Files.write(file, numbers.mapToObj(ManyKeysRows::line).toList());
        run(TIMEOUT, Redirect.DISCARD, "import", file.toString());
    }

    private static String line(int number) {
        return "{\"key\":\"list/" + number + "\",\"value\":\"" + HttpLoad.newValue(ConsulTrial.VALUE_BYTES) + "\"}";
    }

    /// The changed keys are far apart, so each one needs other pages of the store.
    List<Row> save(Rounds rounds) throws Exception {
        double[] megabytes = new double[Math.min(MAX_ROUNDS, rounds.count())];
        long before = writtenWhenQuiet();
        for (int round = 0; round < megabytes.length; round++) {
            write(new SplittableRandom(round).ints(0, keys).distinct().limit(Math.min(keys, CHANGES)));
            long after = writtenWhenQuiet();
            megabytes[round] = (after - before) / 1e6;
            before = after;
        }
        String name = "written to disk for " + CHANGES + " changes among " + Quantity.number(keys) + " keys, MB";
        return List.of(Row.of(name, megabytes, Target.atMost(10, "MB")));
    }

    /// Returns the bytes that the daemon has written to all its files, when it has stopped writing.
    private long writtenWhenQuiet() throws IOException, InterruptedException {
        long start = System.nanoTime();
        long bytes = written();
        for (long last = -1; last != bytes; bytes = written()) {
            if (System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw new IOException("the daemon still writes after " + TIMEOUT.toSeconds() + " s");
            }
            last = bytes;
            Thread.sleep(QUIET);
        }
        return bytes;
    }

    private long written() throws IOException {
        Path file = Path.of("/proc", String.valueOf(daemon.process().pid()), "io");
        Matcher bytes = WRITTEN.matcher(Files.readString(file));
        if (!bytes.find() || bytes.group(1).equals("0")) {
            throw new IOException(file + " does not count the writes of the daemon; use a disk instead of tmpfs");
        }
        return Long.parseLong(bytes.group(1));
    }

    List<Row> list(Rounds rounds) throws Exception {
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
        Stream<String> options = Stream.of("--node=" + daemon.address(), "--token-file=" + token);
        String[] all = Stream.concat(Stream.of(arguments), options).toArray(String[]::new);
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
