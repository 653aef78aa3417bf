package dev.rumor.client.cli.common;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Lets a thread finish the work that it has begun, and keeps it from beginning more.
@NullMarked
public final class WorkGate {

    private boolean isWorking;
    private boolean isClosed;

    /// Returns false if the gate is closed. Otherwise, call [#leave] after the work.
    public synchronized boolean enter() {
        isWorking = !isClosed;
        return isWorking;
    }

    public synchronized void leave() {
        isWorking = false;
        notifyAll();
    }

    /// Waits for the end of the work, also after an interrupt.
    public synchronized void close() {
        isClosed = true;
        notifyAll();
        boolean isInterrupted = false;
        while (isWorking) {
            try {
                wait();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns whether the gate was closed before the end of this time.
    public synchronized boolean awaitClose(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        while (!isClosed && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return isClosed;
    }
}
