package dev.rumor.client.internal;

import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.NullMarked;

/// Threads that do not keep a program running. Java 17 has no builder for them.
@NullMarked
public final class DaemonThreads {

    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        return task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        };
    }

    public static Thread start(String name, Runnable task) {
        Thread thread = named(name).newThread(task);
        thread.start();
        return thread;
    }
}
