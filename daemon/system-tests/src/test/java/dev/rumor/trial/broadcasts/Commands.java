package dev.rumor.trial.broadcasts;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.rumor.client.Address;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Measures the command `rumor` from its start, with TLS and a token. Its files are beside the token.
final class Commands {

    private static final int TOTAL_BYTES = 51_200_000;

    private final Path launcher;
    private final List<Address> nodes;
    private final Path token;
    private final Path input;
    private final Path output;
    private boolean hasKeys;

    Commands(Path launcher, List<Address> nodes, Path token) {
        this.launcher = launcher;
        this.nodes = nodes;
        this.token = token;
        this.input = token.resolveSibling("input");
        this.output = token.resolveSibling("output");
    }

    /// Returns milliseconds.
    double measure(Row row) throws Exception {
        int count = row.kind == Row.Kind.SHORT_COMMAND ? 1 : TOTAL_BYTES / row.bytes;
        Deliveries deliveries = new Deliveries(row.bytes, Load.PATIENCE);
        if (row == Row.EXPORT || row == Row.BACKUP) {
            return saveKeys(row, deliveries, count);
        }
        write(deliveries, count, "", "\n");
        JavaClients subscribers = new JavaClients(deliveries, nodes, token, 1);
        try {
            long start = System.nanoTime();
            switch (row) {
                case SHORT_SEND ->
                    run(null, "broadcast", Files.readString(input).strip());
                case SEND_INPUT -> run(input, "broadcast");
                default -> run(null, "broadcast", "--file", input.toString());
            }
            deliveries.awaitLag(0);
            double millis = (System.nanoTime() - start) / 1e6;
            if (row == Row.READ || row == Row.SHORT_READ) {
                millis = run(null, "read", "--after", subscribers.startCursor);
                check(Files.mismatch(input, output) < 0, "read has not printed the records");
            }
            return millis;
        } finally {
            subscribers.close();
        }
    }

    private double saveKeys(Row row, Deliveries values, int count) throws Exception {
        if (!hasKeys) {
            write(values, count, "{\"key\":\"k/%d\",\"value\":\"", "\"}\n");
            run(null, "import", input.toString());
            hasKeys = true;
        }
        double millis = row == Row.EXPORT ? run(null, "export") : run(null, "backup", "-");
        check(Files.size(output) > TOTAL_BYTES, "the output lacks keys");
        return millis;
    }

    /// @param before a format for the index of the line
    private void write(Deliveries payloads, int count, String before, String after) throws IOException {
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(input))) {
            for (int k = 0; k < count; k++) {
                out.write(before.formatted(k).getBytes(US_ASCII));
                out.write(payloads.nextPayload());
                out.write(after.getBytes(US_ASCII));
            }
        }
    }

    /// Returns milliseconds.
    private double run(@Nullable Path piped, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--node", nodes.getFirst().toString(), "--token-file", token.toString()));
        Path errors = token.resolveSibling("errors");
        Files.deleteIfExists(output);
        long start = System.nanoTime();
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try (OutputStream pipe = process.getOutputStream()) {
            if (piped != null) {
                Files.copy(piped, pipe);
            }
        }
        check(process.waitFor() == 0, arguments[0] + " has failed: " + Files.readAllLines(errors));
        return (System.nanoTime() - start) / 1e6;
    }

    private static void check(boolean condition, String problem) throws IOException {
        if (!condition) {
            throw new IOException(problem);
        }
    }
}
