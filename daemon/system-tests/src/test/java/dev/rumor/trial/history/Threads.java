package dev.rumor.trial.history;

import java.util.concurrent.CompletableFuture;

final class Threads {

    private Threads() {}

    /// Joining the result throws the exception of the task, so that an error of the trial is not overlooked.
    static CompletableFuture<Void> start(Runnable task) {
        return CompletableFuture.runAsync(task, Thread::startVirtualThread);
    }

    /// Limits the load, or lets a fault last. No check relies on the length of a pause.
    static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
