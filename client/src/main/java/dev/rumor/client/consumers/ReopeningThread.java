package dev.rumor.client.consumers;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.DaemonThreads;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads a source on a thread of its own. A source reconnects by itself until the daemon refuses it. This thread then
/// opens another one, because an operator can replace a revoked token.
@NullMarked
abstract class ReopeningThread<S extends Source> implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("dev.rumor.client");

    private final String subject;
    private final Function<Consumer<String>, S> opener;
    private final Runnable endProcess;
    private final Lock closing = new ReentrantLock();
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable S source;

    /// @param subject for the log, such as `the consumer purge`
    /// @param opener gets the log
    /// @param endProcess gives up the lease. All sources stand for one process, so it runs only after [#close]
    ReopeningThread(String subject, Function<Consumer<String>, S> opener, Runnable endProcess) {
        this.subject = subject;
        this.opener = opener;
        this.endProcess = endProcess;
    }

    /// Returns when the source has ended for good.
    ///
    /// @param isFirst whether no other source has preceded it
    abstract void read(S opened, boolean isFirst);

    /// @throws RumorException if the first source does not open
    final void start() {
        try {
            S first = opener.apply(this::log);
            source = first;
            DaemonThreads.start("rumor-callbacks", () -> run(first, () -> {}));
        } catch (RumorException failure) {
            close(); // the daemon may count the process already
            throw failure;
        }
    }

    /// Like [#start], but also repeats the first attempt.
    ///
    /// @param onFailure runs after each failure
    final void startInBackground(Runnable onFailure) {
        DaemonThreads.start("rumor-callbacks", () -> run(null, onFailure));
    }

    private void run(@Nullable S first, Runnable onFailure) {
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
                onFailure.run();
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
            // The application has meant this for a call that has returned. Only `close` ends this thread.
            return !isClosed();
        }
    }

    private Optional<RumorException> attempt(@Nullable S first) {
        try {
            S opened = first == null ? opener.apply(this::log) : first;
            source = opened;
            if (isClosed()) {
                // The daemon can have opened this source after the end of its process.
                opened.close();
                endProcess.run();
                return Optional.empty();
            }
            try {
                read(opened, first != null);
            } finally {
                opened.close();
                source = null;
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
        } catch (Throwable thrown) {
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

    final boolean hasLease() {
        S current = source;
        return current != null && current.lease().isValid() && !isClosed();
    }

    /// Lets the application find a lease when it has started in a healthy cluster.
    final void awaitLease() {
        Optional.ofNullable(source).ifPresent(current -> current.lease().awaitAnswer());
    }

    final boolean isClosed() {
        return closed.getCount() == 0;
    }

    /// The source closes first, because it would otherwise reconnect, and so make the process count again.
    @Override
    public final void close() {
        closing.lock();
        try {
            if (!isClosed()) {
                closed.countDown();
                Optional.ofNullable(source).ifPresent(Source::close);
                endProcess.run();
            }
        } finally {
            closing.unlock();
        }
    }
}
