package dev.rumor.client.cli.watch;

import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Whether a watcher has applied the current values, for `rumor doctor`. Any thread can ask for the [#problem].
@NullMarked
public final class ApplyStatus {
    private final LongSupplier nanos;
    private Runnable listener = () -> {};
    private Supplier<String> current = () -> "";
    private String lastProblem = "";

    public ApplyStatus(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /// @param changed follows each attempt, and must not block
    public synchronized void setListener(Runnable changed) {
        listener = changed;
    }

    /// The last problem lasts until the end of the attempt.
    ///
    /// @param timeout of the command, or zero. The operator expects this time, unless it makes the files outdated
    public synchronized void started(Duration timeout, BooleanSupplier delaysChange) {
        long start = nanos.getAsLong();
        Duration usual = ChangeCommand.FIRST_WARNING;
        current = () -> {
            Duration limit = timeout.compareTo(usual) > 0 && !delaysChange.getAsBoolean() ? timeout : usual;
            return Duration.ofNanos(nanos.getAsLong() - start).compareTo(limit) > 0
                    ? "a change has been running for more than " + Quantity.format(limit)
                    : lastProblem;
        };
    }

    /// The attempt waits for other hosts, which has no time limit. Call [#started] afterwards.
    public synchronized void waiting() {
        current = () -> lastProblem;
    }

    /// @param problem is not called during a later attempt, so it can look at the files
    public synchronized void finished(Supplier<String> problem) {
        current = problem;
        lastProblem = problem.get();
        listener.run();
    }

    /// Empty if there is none.
    public synchronized String problem() {
        lastProblem = current.get();
        return lastProblem;
    }
}
