package dev.rumor.client.cli.common;

import dev.rumor.client.internal.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Collects the ended processes that Linux passes to the first process of a container. They would remain as zombies,
/// until the container reaches its limit of processes.
///
/// This class must never collect a child that a [Process] waits for, because that would then report the exit code 0.
/// Two facts prevent it:
///
/// * It reads only the children of the first thread, which adopts orphans and runs no Java code. A child of a
///   `Process` moves there only when its own thread has ended, and so after Java has begun to wait for it.
/// * If Java waits for a child, [ProcessHandle#onExit] completes only after Java has collected it.
@NullMarked
public final class OrphanReaper {

    /// With `self`, the file is missing if `/proc` has the process numbers of another namespace.
    private static final String CHILDREN = "/proc/self/task/1/children";

    private static final long INTERVAL_MILLIS = 500;
    private static final int WNOHANG = 1;

    private final Set<Long> watched = ConcurrentHashMap.newKeySet();

    private OrphanReaper() {}

    /// Does nothing unless this process has the number 1.
    public static void start() {
        if (Files.exists(Path.of(CHILDREN))) {
            DaemonThreads.start("rumor-orphans", new OrphanReaper()::run);
        }
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(INTERVAL_MILLIS);
                watchChildren();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void watchChildren() {
        try {
            for (String each : Files.readString(Path.of(CHILDREN)).split(" ")) {
                if (!each.isEmpty()) {
                    ProcessHandle.of(Long.parseLong(each)).ifPresent(this::watch);
                }
            }
        } catch (IOException noDescriptor) {
            // The next attempt finds the same children.
        }
    }

    private void watch(ProcessHandle child) {
        if (watched.add(child.pid())) {
            child.onExit().thenRun(() -> collect(child.pid()));
        }
    }

    private void collect(long pid) {
        try {
            CLibrary.function("waitpid", "JAVA_INT", "ADDRESS", "JAVA_INT")
                    .invokeWithArguments((int) pid, CLibrary.constant("MemorySegment", "NULL"), WNOHANG);
            watched.remove(pid);
        } catch (Throwable failed) {
            System.err.println("rumor: cannot collect the ended process " + pid + ": " + failed);
        }
    }
}
