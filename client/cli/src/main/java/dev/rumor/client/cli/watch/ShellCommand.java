package dev.rumor.client.cli.watch;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.HiddenArguments;
import dev.rumor.client.shared.GuardedProcess;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A command of a handler, a job or a watcher. Only its timeout and the end of a [GracefulStop] cut it off.
///
/// @param firstWarning the running time at the first warning; each further warning follows at twice the time
/// @param timeout null if the command may run forever
/// @param waiting the things that wait for the command, for warnings
@NullMarked
public record ShellCommand(
        String text,
        Map<String, String> environment,
        Duration firstWarning,
        @Nullable Duration timeout,
        String waiting) {

    private static final Duration LOOK_INTERVAL = Duration.ofMillis(100);

    /// The exit codes after SIGHUP, SIGINT and SIGTERM.
    private static final List<Integer> SIGNALLED = List.of(129, 130, 143);

    /// A signal to a whole service can end the command before this process notices it.
    private static final Duration SIGNAL_DELAY = Duration.ofSeconds(1);

    /// Call this before the process connects, so that it leaves no consumer that can only fail.
    public static void requireShell() {
        if (GuardedProcess.findShell(System.getenv()).isEmpty()) {
            throw RumorException.failed(
                    "cannot run commands: there is no shell 'sh' in PATH or /bin. The image of Rumor"
                            + " has none; docs/guides/docker.md shows how to add Rumor to your own image");
        }
    }

    /// Returns the exit code, or nothing after the timeout.
    ///
    /// @param tick runs several times per second
    /// @throws CancellationException if the command has not finished because this process stops
    OptionalInt run(byte[] input, CommandOutput output, Consumer<String> log, Runnable tick)
            throws IOException, InterruptedException {
        requireTime();
        try (GuardedProcess process = GuardedProcess.command(text, this::setVariables, input, output::start)) {
            OptionalInt code = await(process, log, tick);
            if (SIGNALLED.contains(code.orElse(0)) && GracefulStop.beginsWithin(SIGNAL_DELAY)) {
                throw new CancellationException();
            }
            return code;
        }
    }

    private static void requireTime() {
        if (GracefulStop.isOver()) {
            throw new CancellationException();
        }
    }

    private void setVariables(Map<String, String> inherited) {
        inherited.keySet().removeIf(name -> name.startsWith(HiddenArguments.PREFIX));
        inherited.putAll(environment);
    }

    private OptionalInt await(GuardedProcess process, Consumer<String> log, Runnable tick) throws InterruptedException {
        long start = System.nanoTime();
        Duration warning = firstWarning;
        while (true) {
            Duration until = timeout != null && timeout.compareTo(warning) < 0 ? timeout : warning;
            Duration rest = until.minusNanos(System.nanoTime() - start);
            OptionalInt code = process.await(Collections.min(List.of(rest, LOOK_INTERVAL)));
            if (code.isPresent() || rest.isNegative() && until.equals(timeout)) {
                return code;
            } else if (rest.isNegative()) {
                log.accept("the command is still running after " + Quantity.format(warning) + ", and later " + waiting
                        + " wait for it; "
                        + (timeout == null
                                ? "--exec-timeout sets a limit"
                                : "its limit is " + Quantity.format(timeout)));
                warning = warning.multipliedBy(2);
            }
            requireTime();
            tick.run();
        }
    }
}
