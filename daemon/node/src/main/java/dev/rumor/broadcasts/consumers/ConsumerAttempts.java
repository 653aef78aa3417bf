package dev.rumor.broadcasts.consumers;

import dev.rumor.client.RecordRange;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.SavedAttempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The newest attempt for the next record or gap of each origin. Commands of one consumer never run at the same time,
/// and no number of an attempt is used twice.
@NullMarked
final class ConsumerAttempts {

    /// After the death of its runner, a command can take [GuardedProcess#STOP_TIME] to end.
    static final int SILENCE_SECONDS = 10;

    private static final String INTERRUPTED = "interrupted: the process that ran the command has not reported its end";

    private final Map<Origin, SavedAttempt> attempts = new HashMap<>();

    /// Since the last report of each running attempt. The time does not pass while the node is down.
    private final Map<Origin, Integer> silentSeconds = new HashMap<>();

    ConsumerAttempts(List<SavedAttempt> saved) {
        saved.forEach(each -> attempts.put(each.origin(), each));
    }

    List<SavedAttempt> save() {
        return List.copyOf(attempts.values());
    }

    /// Returns a refusal, unless it has stored the attempt. A runner can repeat the call, because an answer can be
    /// lost.
    Optional<Attempt.Answer> begin(Origin origin, boolean isGap, Attempt attempt, long now) {
        if (attempts.values().stream().anyMatch(each -> each.isRunning() && each.runner() != attempt.runner())) {
            return Optional.of(Attempt.Answer.of(Attempt.State.BUSY));
        }
        RecordRange records = attempt.records();
        Optional<SavedAttempt> later = find(origin, records)
                .filter(each -> each.isGap() == isGap && each.number() >= attempt.number() && !isSame(each, attempt));
        if (later.isEmpty()) {
            put(new SavedAttempt(
                    origin,
                    records.first().number(),
                    records.last(),
                    isGap,
                    attempt.runner(),
                    attempt.number(),
                    0,
                    ""));
        }
        return later.map(each -> new Attempt.Answer(
                Attempt.State.OUTDATED,
                each.number(),
                each.reason(),
                Duration.ofMillis(Math.max(0, now - each.failedMillis()))));
    }

    /// Notes that a command still runs, or has ended. Empty if another attempt has replaced this one.
    Optional<SavedAttempt> update(Origin origin, Attempt attempt, long now) {
        Optional<SavedAttempt> known = find(origin, attempt.records()).filter(each -> isSame(each, attempt));
        known.ifPresent(each -> put(attempt.outcome()
                .map(outcome -> each.withFailure(now, outcome.text()))
                .orElseGet(() -> each.withFailure(0, ""))));
        return known;
    }

    private void put(SavedAttempt attempt) {
        attempts.put(attempt.origin(), attempt);
        silentSeconds.remove(attempt.origin());
    }

    /// A gap that has grown is another gap.
    private Optional<SavedAttempt> find(Origin origin, RecordRange records) {
        return Optional.ofNullable(attempts.get(origin))
                .filter(each -> each.first() == records.first().number() && each.last() == records.last());
    }

    private static boolean isSame(SavedAttempt stored, Attempt attempt) {
        return stored.runner() == attempt.runner() && stored.number() == attempt.number();
    }

    /// Whether a command has begun for this record.
    boolean contains(Origin origin, long first) {
        return attempts.containsKey(origin) && attempts.get(origin).first() == first;
    }

    boolean haveFailed() {
        return attempts.values().stream().anyMatch(each -> !each.isRunning() || each.number() > 1);
    }

    /// Drops the attempts for acknowledged records. A running one remains, so that the next command waits for it.
    void dropPassed(ConsumerProgress progress) {
        attempts.values().removeIf(each -> !each.isRunning() && each.last() <= progress.position(each.origin()));
    }

    void drop(Origin origin) {
        attempts.remove(origin);
    }

    /// See [LogHolder#moved].
    void moved(Origin from, long after, Origin to) {
        Optional.ofNullable(attempts.get(from))
                .filter(each -> each.first() > after)
                .ifPresent(each -> {
                    attempts.remove(from);
                    attempts.put(to, each.movedTo(to));
                });
    }

    /// Call this each second while the node is ready. Returns the attempts that have failed by their silence.
    List<SavedAttempt> tick(long now) {
        silentSeconds.keySet().retainAll(attempts.keySet());
        List<SavedAttempt> failed = new ArrayList<>();
        for (SavedAttempt each : save()) {
            if (each.isRunning() && silentSeconds.merge(each.origin(), 1, Integer::sum) > SILENCE_SECONDS) {
                failed.add(each.withFailure(now, INTERRUPTED));
                attempts.put(each.origin(), failed.getLast());
            }
        }
        return failed;
    }
}
