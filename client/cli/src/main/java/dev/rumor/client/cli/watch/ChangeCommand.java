package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.HostText;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A command of a job, or of `rumor watch --exec`.
///
/// @param text for the shell
/// @param connection variables with which commands of Rumor in `text` connect to the same node
/// @param firstWarning the running time at the first warning; each further warning follows at twice the time
/// @param timeout null if the command may run forever
@NullMarked
public record ChangeCommand(
        String text,
        String prefix,
        Map<String, String> connection,
        Duration firstWarning,
        @Nullable Duration timeout) {

    public static final Duration FIRST_WARNING = Duration.ofSeconds(30);

    /// Linux limits each environment variable to 128 KiB.
    private static final int MAX_VARIABLE_BYTES = 100_000;

    /// The longest waits for the end of the output. After a success, the wait only keeps the log in order.
    private static final Duration OUTPUT_AFTER_FAILURE = Duration.ofSeconds(2);

    private static final Duration OUTPUT_AFTER_SUCCESS = Duration.ofMillis(100);

    /// The command has run, and has failed or exceeded the timeout.
    public static final class FailedException extends Exception {
        private static final long serialVersionUID = 1;

        public final String lastLines;

        FailedException(String reason, String lastLines) {
            super(reason);
            this.lastLines = lastLines;
        }
    }

    /// Runs the command and waits for its end.
    void run(SortedSet<String> changedKeys, Consumer<String> log) throws IOException, FailedException {
        run(changedKeys, log, "--exec-timeout", null);
    }

    /// @param setting the name of the timeout, for messages
    /// @param outputFile receives the output instead of the streams of this process
    /// @throws CancellationException if this process stops. That is no failed change, which would halt other hosts
    public void run(SortedSet<String> changedKeys, Consumer<String> log, String setting, @Nullable Path outputFile)
            throws IOException, FailedException {
        String changed = String.join("\n", changedKeys);
        boolean fits = changed.getBytes(StandardCharsets.UTF_8).length <= MAX_VARIABLE_BYTES;
        Map<String, String> environment = new HashMap<>(connection);
        environment.put("RUMOR_PREFIX", prefix);
        environment.put(
                "RUMOR_CHANGED", fits && !changed.contains("\0") && HostText.isEncodable(changed) ? changed : "");
        LastLines lines = new LastLines();
        try (CommandOutput output =
                outputFile == null ? CommandOutput.copied(lines) : CommandOutput.toFile(outputFile, lines)) {
            OptionalInt code = new ShellCommand(text, environment, firstWarning, timeout, "changes")
                    .run(new byte[0], output, log, () -> {});
            if (!code.equals(OptionalInt.of(0))) {
                output.await(OUTPUT_AFTER_FAILURE);
                throw new FailedException(
                        code.isPresent()
                                ? "the command ended with exit code " + code.getAsInt()
                                : "the command did not end within " + Quantity.format(Objects.requireNonNull(timeout))
                                        + " (" + setting + ")",
                        lines.text());
            }
            output.await(OUTPUT_AFTER_SUCCESS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the command");
        }
    }
}
