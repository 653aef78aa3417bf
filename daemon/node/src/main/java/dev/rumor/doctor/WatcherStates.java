package dev.rumor.doctor;

import dev.rumor.api.WatcherState;
import dev.rumor.client.Finding;
import dev.rumor.wire.MalformedException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// The last report of each watcher that is connected to this node. The limit for clients also limits their number. Any
/// thread can use this class.
public final class WatcherStates {
    static final String KIND = "watcher";
    static final Duration MAX_SILENCE = Duration.ofMinutes(1);
    private static final int MAX_CHARACTERS = 200;

    private final Set<Reporter> open = ConcurrentHashMap.newKeySet();
    private final String member;
    private final LongSupplier nanos;

    WatcherStates(String member, LongSupplier nanos) {
        this.member = member;
        this.nanos = nanos;
    }

    /// See [dev.rumor.api.Session#openWatcherState].
    public WatcherState open(String name, boolean repeats) {
        Reporter watcher = new Reporter(MalformedException.printable(name, MAX_CHARACTERS), repeats);
        open.add(watcher);
        return watcher;
    }

    List<Finding> findings() {
        return open.stream()
                .flatMap(each -> each.finding().stream())
                .sorted(Comparator.comparing(Finding::message))
                .toList();
    }

    private final class Reporter implements WatcherState {
        private final String name;
        private final boolean repeats;
        private volatile String problem = "";
        private volatile long reportNanos = nanos.getAsLong();

        Reporter(String name, boolean repeats) {
            this.name = name;
            this.repeats = repeats;
        }

        Optional<Finding> finding() {
            if (repeats && nanos.getAsLong() - reportNanos > MAX_SILENCE.toNanos()) {
                return Optional.of(
                        finding("it has been silent for more than a minute", "resume or restart its process"));
            }
            return Optional.of(problem)
                    .filter(text -> !text.isEmpty())
                    .map(text ->
                            finding(text, "read the log of the watcher, remove the cause, and reload or restart it"));
        }

        private Finding finding(String text, String remedy) {
            return new Finding(Finding.Severity.WARNING, KIND, member, "the watcher of " + name + ": " + text, remedy);
        }

        @Override
        public void report(String text) {
            problem = MalformedException.printable(text, MAX_CHARACTERS);
            reportNanos = nanos.getAsLong();
        }

        @Override
        public void close() {
            open.remove(this);
        }
    }
}
