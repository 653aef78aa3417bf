package dev.rumor.client.consumers;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads a source on a thread of its own. A source reconnects by itself until the daemon refuses it. This thread then
/// opens another one, because an operator can replace a revoked token.
@NullMarked
abstract class ReopeningThread<S> implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.rumor.client");

    private final String subject;
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable S source;

    /// @param subject for the log, such as `the consumer purge`
    ReopeningThread(String subject) {
        this.subject = subject;
    }

    abstract S open();

    /// Returns when the source has ended for good.
    ///
    /// @param isFirst whether no other source has preceded it
    abstract void read(S opened, boolean isFirst);

    abstract void close(S opened);

    /// @throws RumorException if the first source does not open
    final void start() {
        S first = open();
        source = first;
        DaemonThreads.start("rumor-callbacks", () -> run(first));
    }

    private void run(S first) {
        try {
            String logged = "";
            for (Optional<RumorException> failure = attempt(first);
                    failure.isPresent() && !isClosed();
                    failure = attempt(null)) {
                String reason = String.valueOf(failure.get().getMessage());
                boolean isFinal = failure.get().code() == ErrorCode.CONDITION_FAILED;
                if (!reason.equals(logged)) {
                    log(reason + (isFinal ? "" : "; trying again"));
                }
                logged = reason;
                if (isFinal || !pause()) {
                    return;
                }
            }
        } finally {
            close();
        }
    }

    /// Waits for a second, and returns false if the thread should end.
    final boolean pause() {
        try {
            return !closed.await(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private Optional<RumorException> attempt(@Nullable S first) {
        try {
            S opened = first == null ? open() : first;
            source = opened;
            try {
                if (!isClosed()) {
                    read(opened, first != null);
                }
            } finally {
                source = null;
                close(opened);
            }
            return Optional.empty();
        } catch (RumorException failure) {
            return Optional.of(failure);
        }
    }

    /// Calls the application, and returns the reason if it throws.
    final Optional<String> call(Runnable callback) {
        try {
            callback.run();
            return Optional.empty();
        } catch (Exception | Error thrown) {
            LOG.log(Level.WARNING, "the function of " + subject + " has failed", thrown);
            String message = thrown.getMessage();
            return Optional.of(thrown.getClass().getSimpleName() + (message == null ? "" : ": " + message));
        } finally {
            // A function that restores an interrupt must not end all later reads.
            Thread.interrupted();
        }
    }

    final void log(String message) {
        LOG.log(Level.WARNING, subject + ": " + message);
    }

    final Optional<S> source() {
        return isClosed() ? Optional.empty() : Optional.ofNullable(source);
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    @Override
    public final void close() {
        closed.countDown();
        Optional.ofNullable(source).ifPresent(this::close);
    }
}
