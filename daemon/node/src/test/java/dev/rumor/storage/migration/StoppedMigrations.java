package dev.rumor.storage.migration;

import dev.rumor.state.store.RowStore;
import dev.rumor.storage.Disk;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.keys.WatchedDisk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.slf4j.helpers.NOPLogger;

/// A program that stops a migration at each of its steps, and waits to be killed. Each step has its own copy of the
/// directory and its own thread, so one kill interrupts all of them with their files open.
final class StoppedMigrations {

    static final String STOPPED = "all migrations have stopped";

    private interface Migration {
        void run(Path directory, Runnable beforeStep) throws IOException;
    }

    private StoppedMigrations() {}

    /// @param arguments data directories. Their copies lie beside them, with a suffix
    public static void main(String[] arguments) throws IOException {
        for (String each : arguments) {
            stopAtEachStep(Path.of(each), "disk", StoppedMigrations::watchDisk);
            stopAtEachStep(Path.of(each), "commit", StoppedMigrations::watchCommits);
        }
        IO.println(STOPPED);
        System.exit(System.in.read());
    }

    private static void watchDisk(Path directory, Runnable beforeStep) throws IOException {
        KeyMigrationTest.upgrade(directory, new WatchedDisk(directory, _ -> beforeStep.run()));
    }

    /// SQLite does not write through the [Disk]. Its steps are the moments before and after each commit.
    private static void watchCommits(Path directory, Runnable beforeStep) throws IOException {
        Disk disk = new WatchedDisk(directory, _ -> {});
        Format1Migration.runIfNeeded(KeyMigrationTest.options(disk), Long.MAX_VALUE);
        if (DirectoryMigration.hasStore(disk)) {
            return;
        }
        try (RowStore rows = new SqliteRowStore(directory, disk)) {
            InvocationHandler handler = (_, method, values) -> {
                Runnable step = method.getName().equals("commit") ? beforeStep : () -> {};
                step.run();
                Object result = method.invoke(rows, values);
                step.run();
                return result;
            };
            RowStore watched = (RowStore)
                    Proxy.newProxyInstance(RowStore.class.getClassLoader(), new Class<?>[] {RowStore.class}, handler);
            new KeyMigration(directory, disk, NOPLogger.NOP_LOGGER).importAll(watched, KeyMigrationTest.HISTORY, false);
        }
    }

    private static void stopAtEachStep(Path original, String kind, Migration migration) throws IOException {
        boolean hasStopped = true;
        for (int step = 0; hasStopped; step++) {
            Path copy = WatchedDisk.copy(original, Path.of(original + "-" + kind + "-" + step));
            hasStopped = stopAt(step, copy, migration);
        }
    }

    /// Returns false if the migration has ended before this step.
    private static boolean stopAt(int step, Path directory, Migration migration) {
        CompletableFuture<Boolean> hasStopped = new CompletableFuture<>();
        int[] left = {step};
        Thread.ofPlatform().daemon().start(() -> {
            try {
                migration.run(directory, () -> {
                    if (left[0]-- == 0) {
                        hasStopped.complete(true);
                        new CompletableFuture<Void>().join();
                    }
                });
                hasStopped.complete(false);
            } catch (IOException | RuntimeException | Error failed) {
                hasStopped.completeExceptionally(failed);
            }
        });
        return hasStopped.join();
    }
}
