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
        long start = System.nanoTime();
        for (Optional<String> problem = run(check); problem.isPresent(); problem = run(check)) {
            if (System.nanoTime() - start > timeout.toNanos()) {
                throw new IllegalStateException("timed out after " + timeout.toMillis() + " ms: " + problem.get()
                        + "; withStartupTimeout sets this limit");
            }
            try {
                Thread.sleep(INTERVAL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted: " + problem.get(), e);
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
