package dev.rumor.testcontainers;

import dev.rumor.client.RumorException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/// Waits for a state of the daemons.
final class Polling {

    private static final long INTERVAL_MILLIS = 50;

    private Polling() {}

    /// Repeats a check until it finds no problem. A failed request counts as a problem.
    ///
    /// @throws IllegalStateException with the last problem if the time is over
    static void await(Duration timeout, Supplier<Optional<String>> check) {
        await(timeout, Duration.ZERO, check);
    }

    /// Like [#await(Duration, Supplier)], but the check must keep finding no problem for the `stable` time.
    static void await(Duration timeout, Duration stable, Supplier<Optional<String>> check) {
        long start = System.nanoTime();
        long stableSince = start;
        boolean wasGood = false;
        while (true) {
            Optional<String> problem = run(check);
            long now = System.nanoTime();
            stableSince = wasGood ? stableSince : now;
            wasGood = problem.isEmpty();
            if (wasGood && now - stableSince >= stable.toNanos()) {
                return;
            }
            if (problem.isPresent() && now - start > timeout.toNanos()) {
                throw new IllegalStateException("timed out after " + timeout.toMillis() + " ms: " + problem.get()
                        + "; withStartupTimeout sets this limit");
            }
            try {
                Thread.sleep(INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted: " + problem.orElse("waiting for a stable state"), e);
            }
        }
    }

    private static Optional<String> run(Supplier<Optional<String>> check) {
        try {
            return check.get();
        } catch (RumorException failed) {
            return Optional.of(String.valueOf(failed.getMessage()));
        }
    }
}
