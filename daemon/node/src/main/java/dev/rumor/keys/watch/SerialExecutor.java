package dev.rumor.keys.watch;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Runs tasks one at a time and in their order. It has a virtual thread only while there are tasks.
@NullMarked
public final class SerialExecutor implements Executor {

    private final String name;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger unfinished = new AtomicInteger();

    public SerialExecutor(String name) {
        this.name = name;
    }

    @Override
    public void execute(Runnable task) {
        tasks.add(task);
        if (unfinished.getAndIncrement() == 0) {
            Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).start(this::runTasks);
        }
    }

    private void runTasks() {
        do {
            try {
                tasks.remove().run();
            } catch (RuntimeException | Error bug) {
                LoggerFactory.getLogger("rumor").error("internal error in {}", name, bug);
            }
        } while (unfinished.decrementAndGet() > 0);
    }
}
