package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The command of `rumor watch --exec`.
///
/// @param text for the shell
/// @param connection variables with which commands of Rumor in `text` connect to the same node
/// @param firstWarning the running time at the first warning; each further warning follows at twice the time
/// @param timeout null if the command may run forever
@NullMarked
record ChangeCommand(
        String text,
        String prefix,
        Map<String, String> connection,
        Duration firstWarning,
        @Nullable Duration timeout) {

    static final Duration FIRST_WARNING = Duration.ofSeconds(30);

    /// Linux limits each environment variable to 128 KiB.
    private static final int MAX_VARIABLE_BYTES = 100_000;

    /// Runs the command and waits for its end.
    ///
    /// @throws RumorException if the command fails or exceeds the timeout
    void run(SortedSet<String> changedKeys, Consumer<String> log) throws IOException {
        String changed = String.join("\n", changedKeys);
        boolean fits = changed.getBytes(StandardCharsets.UTF_8).length <= MAX_VARIABLE_BYTES;
        Map<String, String> environment = new HashMap<>(connection);
        environment.put("RUMOR_PREFIX", prefix);
        environment.put("RUMOR_CHANGED", fits && !changed.contains("\0") ? changed : "");
        try (GuardedProcess process = GuardedProcess.start(text, environment)) {
            await(process, log);
            if (process.exitCode() != 0) {
                throw RumorException.failed("the command ended with exit code " + process.exitCode());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted while waiting for the command");
        }
    }

    private void await(GuardedProcess process, Consumer<String> log) throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (true) {
            Duration warning = waited.isZero() ? firstWarning : waited.multipliedBy(2);
            Duration until = timeout != null && timeout.compareTo(warning) < 0 ? timeout : warning;
            if (process.waitFor(until.minus(waited))) {
                return;
            }
            waited = until;
            String time = Quantity.format(waited);
            if (waited.equals(timeout)) {
                throw RumorException.failed("the command did not end within " + time + " (--exec-timeout)");
            }
            log.accept("the command is still running after " + time + ", and later changes wait for it; "
                    + (timeout == null ? "--exec-timeout sets a limit" : "its limit is " + Quantity.format(timeout)));
        }
    }
}
