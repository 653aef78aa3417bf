package dev.rumor.client.jobs;

import dev.rumor.client.cli.common.Sidecar;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Keeps the running handlers of broadcasts equal to their files. A wrong file never stops a handler.
@NullMarked
final class RunningHandlers {

    private final Sidecar sidecar;
    private final Consumer<Thread> stoppers;
    private final Consumer<String> log;
    private final Map<String, HandlerThread> threads = new TreeMap<>();

    /// @param stoppers gets the result of each [HandlerThread#stop]
    RunningHandlers(Sidecar sidecar, Consumer<Thread> stoppers, Consumer<String> log) {
        this.stoppers = stoppers;
        this.sidecar = sidecar;
        this.log = log;
    }

    synchronized void update(JobList list) {
        Map<String, HandlerThread> before = Map.copyOf(threads);
        before.forEach((name, thread) -> {
            if (!list.errors().containsKey(name)
                    && !thread.job.equals(list.handlers().get(name))) {
                stoppers.accept(thread.stop());
                threads.remove(name);
            }
        });
        list.handlers()
                .forEach((name, job) -> threads.computeIfAbsent(
                        name,
                        any -> new HandlerThread(
                                name, job, before.get(name), sidecar, text -> log.accept(name + ": " + text))));
    }

    synchronized boolean contains(String name) {
        return threads.containsKey(name);
    }

    synchronized void reload() {
        threads.values().forEach(HandlerThread::reload);
    }

    synchronized void stop() {
        threads.values().stream().map(HandlerThread::stop).forEach(stoppers);
    }
}
