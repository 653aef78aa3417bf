package dev.rumor.services.checks;

import dev.rumor.client.CheckDefinition;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.services.registry.Timers;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs a script only while a service file that this process has read contains it. A stored entry is no permission,
/// because it can be older than the files, or come from another member or from a backup.
///
/// @param isInFiles receives the arguments of a script
public record ScriptGuard(CheckRunner.Attempts attempts, Predicate<List<String>> isInFiles, Timers timers)
        implements CheckRunner.Attempts {

    /// Stored checks can start before the files are read, and a short restart must not change their status.
    static final int WAIT_SECONDS = 10;

    static final String NOT_IN_FILES = "the script needs its service file and --check-scripts";

    @Override
    public Runnable start(CheckDefinition check, Consumer<Result> receiver) {
        Attempt attempt = new Attempt();
        startWithin(WAIT_SECONDS, attempt, check, receiver);
        return () -> attempt.abort.run();
    }

    private void startWithin(int seconds, Attempt attempt, CheckDefinition check, Consumer<Result> receiver) {
        if (check.kind() != CheckDefinition.Kind.SCRIPT || isInFiles.test(check.args())) {
            attempt.abort = attempts.start(check, receiver);
        } else if (seconds > 0) {
            attempt.abort =
                    timers.schedule(Duration.ofSeconds(1), () -> startWithin(seconds - 1, attempt, check, receiver));
        } else {
            receiver.accept(Result.critical(NOT_IN_FILES));
        }
    }

    private static final class Attempt {
        Runnable abort = () -> {};
    }
}
