package dev.rumor.services.checks;

import dev.rumor.client.CheckStatus;

/// Delays the return of a flapping check to passing. A failure always counts at once.
final class Damping {

    /// A check flaps after this number of failures, and then needs the same number of successes in a row.
    private static final int REPETITIONS = 3;

    /// Failures are forgotten after this number of runs without a new one.
    private static final int MEMORY_RUNS = 10;

    private int failures;
    private int successes;
    private int runsSinceFailure;

    /// Notes the result of a run, and returns whether it becomes the status of the check.
    boolean accepts(CheckStatus result) {
        boolean isPassing = result == CheckStatus.PASSING;
        if (!isPassing && successes > 0) {
            failures = Math.min(REPETITIONS, failures + 1);
            runsSinceFailure = 0;
        } else if (++runsSinceFailure >= MEMORY_RUNS) {
            failures = 0;
        }
        successes = isPassing ? Math.min(REPETITIONS, successes + 1) : 0;
        return !isPassing || failures < REPETITIONS || successes == REPETITIONS;
    }
}
