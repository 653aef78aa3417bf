package dev.rumor.trial.handling;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Finding;
import dev.rumor.client.RecordId;
import dev.rumor.trial.handling.Application.Group;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/// The programs, the writes and the waits of a run. Any thread can add to it. All times are values of [#now].
final class Timeline {

    /// A broadcast whose payload is its label, or the only write of a key that ends with its label.
    static final class Write {
        final String label;
        final Group group;
        final String sender;
        final long requested;

        /// Null unless the daemon has confirmed the record.
        volatile RecordId id;

        private Write(String label, Group group, String sender, long requested) {
            this.label = label;
            this.group = group;
            this.sender = sender;
            this.requested = requested;
        }

        @Override
        public String toString() {
            return label + " (" + id + ", sent at " + format(requested) + ")";
        }
    }

    /// @param scene the step during which the wait has ended
    record Answer(Write write, long requested, long time, List<ConsumerResult> results, String scene) {

        boolean isHandled() {
            return !results.isEmpty()
                    && results.stream().allMatch(each -> each.state() == ConsumerResult.State.HANDLED);
        }

        @Override
        public String toString() {
            List<String> lines = results.stream()
                    .map(each -> Model.path(each) + " " + each.description())
                    .toList();
            return "the wait for " + write + " from " + format(requested) + " to " + format(time) + ": " + lines;
        }
    }

    /// A report of the doctor, for which all members have answered.
    record Report(long requested, List<Finding> findings) {}

    final List<Application> applications = new CopyOnWriteArrayList<>();
    final Queue<Write> writes = new ConcurrentLinkedQueue<>();
    final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    final List<Report> reports = new CopyOnWriteArrayList<>();
    final List<String> steps = new CopyOnWriteArrayList<>();

    /// The failures that need no model.
    final List<String> errors = new CopyOnWriteArrayList<>();

    private final long start = System.nanoTime();
    private final AtomicInteger labels = new AtomicInteger();
    private volatile String scene = "start";

    /// In nanoseconds, because the exceptions to the rules depend on durations.
    long now() {
        return System.nanoTime() - start;
    }

    static String format(long time) {
        return time == History.NEVER ? "never" : String.format(Locale.ROOT, "%.3f s", time / 1e9);
    }

    void beginScene(String name) {
        scene = name;
        step("--- " + name);
    }

    String scene() {
        return scene;
    }

    void step(String text) {
        steps.add(format(now()) + " " + text);
    }

    Write addWrite(String prefix, Group group, String sender) {
        Write write = new Write(prefix + labels.incrementAndGet(), group, sender, now());
        writes.add(write);
        return write;
    }
}
