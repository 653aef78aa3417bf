package dev.rumor.storage;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/// Starts a repeated task that reads files, unless it is still running. A disk that hangs therefore blocks only one
/// thread. A virtual thread would also block its carrier, which health checks and watchers need.
@NullMarked
public final class DiskTask implements Runnable {

    private final AtomicBoolean isRunning = new AtomicBoolean();
    private final String name;
    private final Runnable task;

    public DiskTask(String name, Runnable task) {
        this.name = name;
        this.task = task;
    }

    @Override
    public void run() {
        if (isRunning.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name(name).start(() -> {
                try {
                    task.run();
                } finally {
                    isRunning.set(false);
                }
            });
        }
    }
}
