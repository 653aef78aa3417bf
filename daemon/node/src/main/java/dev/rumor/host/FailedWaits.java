package dev.rumor.host;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Finding;
import dev.rumor.client.Handling;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.wire.frame.MalformedException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/// Counts the waits of clients that have ended without success. Any thread can call its methods.
@NullMarked
public final class FailedWaits {

    /// The subject of a wait.
    public enum Kind {
        MEMBERS,
        CONSUMERS,
        JOBS
    }

    /// A command repeats its wait while jobs take turns. It may need this time for a new connection.
    static final Duration CONTINUATION_TIME = Duration.ofSeconds(10);

    /// Beyond this number, the oldest wait counts at once.
    static final int MAX_UNDECIDED = 1_024;

    /// @param request a hash, because a request can have thousands of keys
    private record Undecided(int request, long endNanos) {}

    /// A program that has failed this many waits in a row is a finding, until it has failed none for a minute.
    private static final int REPEATED = 3;

    private static final Duration FINDING_TIME = Duration.ofMinutes(1);
    private static final int MAX_PROGRAMS = 1_024;

    private record Streak(int failures, long lastNanos) {}

    /// By the name and the host of a program, the oldest failure first. The empty text stands for the members.
    private final SequencedMap<String, Streak> streaks = new LinkedHashMap<>();

    private final LongSupplier clock;
    private final long[] counts = new long[Kind.values().length];

    /// The waits that count unless their client continues them, the oldest first.
    private final Deque<Undecided> undecided = new ArrayDeque<>();

    /// @param clock monotonic nanoseconds
    public FailedWaits(LongSupplier clock) {
        this.clock = clock;
    }

    public synchronized long count(Kind kind) {
        countAbandoned();
        return counts[kind.ordinal()];
    }

    public synchronized void add(Kind kind) {
        counts[kind.ordinal()]++;
    }

    /// Gets the results of a wait for consumers.
    public synchronized void consumersAnswered(List<ConsumerResult> results) {
        count(Kind.CONSUMERS, results);
    }

    private void count(Kind kind, List<ConsumerResult> results) {
        if (isFailure(results)) {
            add(kind);
        } else if (streaks.isEmpty() || !Handling.areHandled(results)) {
            return;
        }
        long now = clock.getAsLong();
        streaks.values().removeIf(each -> now - each.lastNanos() > FINDING_TIME.toNanos());
        if (results.stream().noneMatch(each -> each.host().isEmpty())) {
            streaks.remove("");
        }
        for (ConsumerResult each : results) {
            String program = each.host().isEmpty() ? "" : MalformedException.quote(each.name()) + " on " + each.host();
            Streak before = streaks.remove(program);
            if (each.state() != ConsumerResult.State.HANDLED && streaks.size() < MAX_PROGRAMS) {
                streaks.put(program, new Streak(before == null ? 1 : before.failures() + 1, now));
            }
        }
    }

    /// @param self the name of this member
    public synchronized List<Finding> findings(String self) {
        long now = clock.getAsLong();
        List<String> causes = streaks.entrySet().stream()
                .filter(each -> each.getValue().failures() >= REPEATED
                        && now - each.getValue().lastNanos() <= FINDING_TIME.toNanos())
                .map(each -> each.getKey().isEmpty() ? "too few answers of the members" : each.getKey())
                .sorted()
                .toList();
        return causes.isEmpty()
                ? List.of()
                : List.of(DiagnosisResults.finding(
                        Finding.Severity.WARNING,
                        "waits",
                        self,
                        "its waits for programs keep failing, because of " + ReaderText.abridge(causes),
                        "repair or end the process that the error of the wait or 'rumor consumers' names"));
    }

    /// Call this method when a wait for jobs begins. Returns `done`, preceded by the counting.
    public synchronized Consumer<List<ConsumerResult>> awaitingJobs(
            String client, List<String> keys, Optional<String> prefix, Consumer<List<ConsumerResult>> done) {
        int request = Objects.hash(client, keys, prefix);
        countAbandoned();
        undecided.stream().filter(each -> each.request() == request).findFirst().ifPresent(undecided::remove);
        return results -> {
            jobsAnswered(request, results);
            done.accept(results);
        };
    }

    private synchronized void jobsAnswered(int request, List<ConsumerResult> results) {
        if (ConsumerMessages.takeTurns(results)) {
            undecided.add(new Undecided(request, clock.getAsLong()));
            countAbandoned();
        } else {
            count(Kind.JOBS, results);
        }
    }

    private void countAbandoned() {
        long oldest = clock.getAsLong() - CONTINUATION_TIME.toNanos();
        while (undecided.size() > MAX_UNDECIDED
                || !undecided.isEmpty() && undecided.getFirst().endNanos() - oldest <= 0) {
            undecided.removeFirst();
            add(Kind.JOBS);
        }
    }

    /// A command continues its wait after the restart of the daemon.
    private static boolean isFailure(List<ConsumerResult> results) {
        return !Handling.areHandled(results) && results.stream().noneMatch(ConsumerResult::isCutShort);
    }
}
