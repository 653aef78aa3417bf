package dev.rumor.trial.handling;

import dev.rumor.client.consumers.ClientProcess;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/// The process that gets the records or the keys for an [Application], on a thread of its own.
abstract class Agent implements AutoCloseable {

    /// A program takes some time to act, so that a wait which does not count it ends too early.
    private static final int MAX_DELAY_MILLIS = 30;

    final Timeline timeline;
    final Application application;
    final ClientProcess process;

    private final SplittableRandom random;
    private final Thread thread = Thread.ofPlatform().daemon().unstarted(this::run);
    private volatile boolean isClosed;

    Agent(Timeline timeline, Application application) {
        Application.Form form = application.group.form();
        this.timeline = timeline;
        this.application = application;
        this.process = ClientProcess.create(form.hasSidecar() ? application.place : "", form.isTemporary());
        this.random = new SplittableRandom(application.place.hashCode());
    }

    /// Returns when the connection is closed.
    abstract void follow();

    abstract void disconnect();

    final Agent start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            follow();
        } catch (RuntimeException failure) {
            if (!isClosed) {
                timeline.errors.add("the process of " + application + " has failed: " + failure);
            }
        }
    }

    /// Returns false if the process has ended before the program could act.
    final boolean awaitTurn() {
        do {
            LockSupport.parkNanos(
                    Duration.ofMillis(random.nextInt(1, MAX_DELAY_MILLIS)).toNanos());
        } while (application.isBusy && !isClosed);
        return !isClosed;
    }

    final boolean isAlive() {
        return thread.isAlive();
    }

    /// Announces nothing, so the daemon takes this for the crash of a sidecar.
    @Override
    public final void close() {
        isClosed = true;
        disconnect();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
