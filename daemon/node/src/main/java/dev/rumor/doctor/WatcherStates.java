package dev.rumor.doctor;

import dev.rumor.api.WatcherState;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.wire.frame.MalformedException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The last report of each watcher that is connected to this node. The limit for clients also limits their number. Any
/// thread can use this class.
public final class WatcherStates {
    public static final String KIND = "watcher";
    static final Duration MAX_SILENCE = Duration.ofMinutes(1);
    private static final int MAX_CHARACTERS = 200;
    private static final int MAX_JOB_CHARACTERS = 300;
    private static final int MAX_INTERRUPTED = 256;
    static final Duration RECONNECT_TIME = Duration.ofSeconds(10);

    /// Long enough for the alert. It is limited because the operator may have retired the watcher.
    static final Duration ENDED_TIME = Duration.ofMinutes(15);

    private record Interruption(Finding finding, long endNanos) {}

    /// By the name of the watcher.
    private final Map<String, Interruption> interruptions = new ConcurrentHashMap<>();

    private final Set<Reporter> open = ConcurrentHashMap.newKeySet();
    private final String member;
    private final LongSupplier nanos;
    private volatile Supplier<List<Finding>> ofJobs = List::of;

    WatcherStates(String member, LongSupplier nanos) {
        this.member = member;
        this.nanos = nanos;
    }

    /// See [dev.rumor.api.Session#openWatcherState].
    public WatcherState open(String name, boolean repeats, boolean isJob) {
        Reporter watcher = new Reporter(MalformedException.printable(name, MAX_CHARACTERS), repeats, isJob);
        open.add(watcher);
        return watcher;
    }

    /// @param findings those of the jobs that are not connected; any thread can call it
    public void setJobFindings(Supplier<List<Finding>> findings) {
        ofJobs = findings;
    }

    List<Finding> findings() {
        removeExpired();
        return Stream.of(
                        open.stream().flatMap(each -> each.finding().stream()),
                        interruptions.values().stream().map(Interruption::finding),
                        ofJobs.get().stream())
                .flatMap(each -> each)
                .distinct()
                .sorted(Comparator.comparing(Finding::message))
                .toList();
    }

    private void removeExpired() {
        interruptions.values().removeIf(each -> nanos.getAsLong() - each.endNanos() >= 0);
    }

    private final class Reporter implements WatcherState {
        private final String name;
        private final boolean repeats;
        private final boolean isJob;
        private volatile String problem = "";
        private volatile long reportNanos = nanos.getAsLong();

        Reporter(String name, boolean repeats, boolean isJob) {
            this.name = (isJob ? "the job " : "the watcher of ") + name;
            this.isJob = isJob;
            this.repeats = repeats;
        }

        Optional<Finding> finding() {
            if (repeats && nanos.getAsLong() - reportNanos > MAX_SILENCE.toNanos()) {
                return Optional.of(finding(
                        "it has been silent for more than a minute",
                        "resume or restart " + (isJob ? "'rumor apply'" : "its process")));
            }
            String program = isJob ? "'rumor apply'" : "the watcher";
            return Optional.of(problem)
                    .filter(text -> !text.isEmpty())
                    .map(text -> finding(
                            text,
                            "read the log of " + program + ", remove the cause, and if needed reload or restart it"));
        }

        private Finding finding(String text, String remedy) {
            return DiagnosisResults.finding(Finding.Severity.WARNING, KIND, member, name + ": " + text, remedy);
        }

        @Override
        public void report(String text) {
            problem = MalformedException.printable(text, isJob ? MAX_JOB_CHARACTERS : MAX_CHARACTERS);
            reportNanos = nanos.getAsLong();
        }

        @Override
        public void accepted() {
            interruptions.remove(name);
        }

        @Override
        public void interrupted(String reason, boolean reconnects) {
            removeExpired();
            if (interruptions.size() < MAX_INTERRUPTED) {
                String remedy = reconnects
                        ? "wait until it has reconnected"
                        : "remove the cause, and " + (isJob ? "reload 'rumor apply'" : "start it again")
                                + "; otherwise, this finding ends after " + ENDED_TIME.toMinutes() + " minutes";
                long end = nanos.getAsLong() + (reconnects ? RECONNECT_TIME : ENDED_TIME).toNanos();
                String text = "the node has ended its watch: " + MalformedException.printable(reason, MAX_CHARACTERS);
                interruptions.put(name, new Interruption(finding(text, remedy), end));
            }
        }

        @Override
        public void close() {
            open.remove(this);
        }
    }
}
