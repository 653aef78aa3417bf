package dev.rumor.broadcasts.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.TopicPatterns;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProcess;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.entries.SavedProgress.Unhandled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Compares [ConsumerProgress] with a model that has one entry for each record.
class ConsumerProgressModelTest {

    private static final int TOPICS = 3;
    private static final int KEPT_RESULTS = 256;
    private static final ConsumerEntry ENTRY =
            new ConsumerEntry(1, "", TopicPatterns.ALL, Optional.empty(), 0, false, "", Lifespan.DURABLE);

    @Test
    void thePositionAndTheResultsAreThoseOfTheModel() {
        Set<State> seen = EnumSet.noneOf(State.class);
        for (int seed = 0; seed < 2_000; seed++) {
            seen.addAll(new Run(seed, true).perform(60));
        }
        assertThat(seen).containsOnly(State.HANDLED, State.FAILED, State.SKIPPED, State.LOST, State.UNKNOWN);
    }

    @Test
    void aResultThatIsNotKeptIsUnknownAndNeverHandled() {
        for (int seed = 0; seed < 3; seed++) {
            Run run = new Run(seed, false);
            run.perform(5_000);
            assertThat(run.droppedFailures).as("seed %d", seed).isPositive();
        }
    }

    /// @param state null until the record is acknowledged
    /// @param unhandledBefore the number of results other than handled, up to and including this one
    /// @param mayBeUnknown whether a change of the topics or of the logs has followed the acknowledgement
    private record Result(State state, String reason, int unhandledBefore, boolean mayBeUnknown) {
        static final Result NONE = new Result(null, "", 0, false);

        /// The position has passed the record before the consumer had its topic, or before it existed.
        static final Result NOT_DELIVERED = new Result(State.UNKNOWN, "", 0, true);

        Result uncertain() {
            return state == null ? this : new Result(state, reason, unhandledBefore, true);
        }
    }

    /// A record or a gap.
    private record Event(int first, int last, boolean isGap) {}

    /// The index of a record in the lists is its number minus one.
    private static final class Log {
        final Origin origin;
        final List<Integer> topics = new ArrayList<>();
        final List<Event> pending = new ArrayList<>();
        List<Result> results = new ArrayList<>();
        int read;
        boolean isForgotten;

        Log(Origin origin) {
            this.origin = origin;
        }

        int position() {
            return pending.isEmpty() ? read : pending.getFirst().first - 1;
        }

        void append(int topic, Result result) {
            topics.add(topic);
            results.add(result);
        }
    }

    private record SavedLog(List<Result> results, int position) {}

    private static final class Run {
        private final int seed;
        private final boolean hasChanges;
        private final SplittableRandom random;
        private final List<Log> logs = new ArrayList<>();
        private final List<List<Object>> steps = new ArrayList<>();
        private final Set<State> seen = EnumSet.noneOf(State.class);
        private final Map<Log, SavedLog> savedLogs = new HashMap<>();
        private ConsumerProgress progress;
        private byte[] file;
        private int otherTopic;
        private int unhandled;
        private int savedUnhandled;
        private int droppedFailures;

        /// @param hasChanges whether the topics and the logs change. Without that, few results are unknown
        Run(int seed, boolean hasChanges) {
            this.seed = seed;
            this.hasChanges = hasChanges;
            this.random = new SplittableRandom(seed);
            Map<Origin, Long> start = new HashMap<>();
            for (String name : List.of("a", "b")) {
                Log log = new Log(new Origin(name, 0));
                log.read = random.nextInt(4);
                for (int k = 0; k < log.read; k++) {
                    log.append(random.nextInt(TOPICS), Result.NOT_DELIVERED);
                }
                start.put(log.origin, (long) log.read);
                logs.add(log);
            }
            progress = new ConsumerProgress(new SavedProgress(start, start, Map.of(), Map.of(), List.of()));
            save();
        }

        /// Returns the states that have occurred.
        Set<State> perform(int count) {
            try {
                for (int k = 1; k <= count && !logs.isEmpty(); k++) {
                    step(logs.get(random.nextInt(logs.size())));
                    checkPositions();
                    if (k % (count / 5) == 0) {
                        logs.forEach(this::checkResults);
                    }
                }
                return seen;
            } catch (AssertionError | RuntimeException | IOException failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage() + " after " + steps, failure);
            }
        }

        private void step(Log log) throws IOException {
            int choice = random.nextInt(hasChanges ? 100 : 94);
            switch (choice) {
                case 85, 86, 87 -> restart();
                case 88, 89, 90, 91 -> save();
                case 92, 93 -> crash();
                case 94, 95 -> changeTopics();
                case 96, 97 -> move(log);
                case 98, 99 -> forget(log);
                default -> {
                    if (choice < 30) {
                        read(log);
                    } else if (choice < 78) {
                        acknowledge(log);
                    } else {
                        acknowledgeWrongly(log);
                    }
                }
            }
        }

        private void note(Object... step) {
            steps.add(List.of(step));
        }

        private static void expect(String what, Object actual, Object expected) {
            if (!Objects.equals(actual, expected)) {
                throw new AssertionError(what + " is " + actual + " instead of " + expected);
            }
        }

        // --- delivery

        private void read(Log log) {
            int end = log.isForgotten ? log.topics.size() : log.read + 1 + random.nextInt(5);
            while (log.topics.size() < end) {
                log.append(random.nextInt(TOPICS), Result.NONE);
            }
            boolean isGap = log.read < end && (log.isForgotten || random.nextInt(8) == 0);
            note(isGap ? "gap" : "read", log.origin, end);
            if (isGap) {
                log.pending.add(new Event(log.read + 1, end, true));
                progress.delivered(log.origin, log.read + 1, end, true);
            } else {
                deliverRecords(log, end);
            }
            log.read = end;
            progress.pass(log.origin, end);
        }

        /// Consecutive records of the consumer are one delivery.
        private void deliverRecords(Log log, int end) {
            int first = log.read + 1;
            for (int number = first; number <= end + 1; number++) {
                if (number <= end && matches(log, number)) {
                    log.pending.add(new Event(number, number, false));
                } else {
                    if (first < number) {
                        progress.delivered(log.origin, first, number - 1, false);
                    }
                    first = number + 1;
                }
            }
        }

        private boolean matches(Log log, int number) {
            return log.topics.get(number - 1) != otherTopic;
        }

        private void restart() {
            note("restart");
            progress.restart();
            rewind();
        }

        private void rewind() {
            for (Log log : logs) {
                log.read = log.position();
                log.pending.clear();
            }
        }

        // --- acknowledgements

        private void acknowledge(Log log) {
            if (log.pending.isEmpty()) {
                return;
            }
            List<Event> events = log.pending.subList(0, Math.min(log.pending.size(), 1 + random.nextInt(3)));
            State state = List.of(State.HANDLED, State.FAILED, State.SKIPPED).get(random.nextInt(3));
            String reason = "reason " + random.nextInt(2);
            int last = events.getLast().last;
            note(state, log.origin, last, reason);
            long version = progress.version();
            expect("isNext", progress.isNext(log.origin, events.getFirst().first, last), true);
            progress.acknowledge(log.origin, last, state, reason);
            expect("a new version", progress.version() != version, true);
            for (Event event : events) {
                State result = event.isGap ? State.LOST : state;
                unhandled += result == State.HANDLED ? 0 : 1;
                String kept = event.isGap || state == State.HANDLED ? "" : reason;
                Collections.fill(
                        log.results.subList(event.first - 1, event.last), new Result(result, kept, unhandled, false));
            }
            events.clear();
        }

        private void acknowledgeWrongly(Log log) {
            note("wrong acknowledgements", log.origin);
            SavedProgress before = progress.save();
            int repeated = random.nextInt(log.position() + 1);
            expect("isNext of a repeat", progress.isNext(log.origin, repeated, repeated), false);
            expect("the error for an unread record", refusal(log, log.read + 1), ErrorCode.NOT_KNOWN);
            if (log.pending.size() > 1) {
                Event later = log.pending.get(random.nextInt(1, log.pending.size()));
                expect("the error for a later record", refusal(log, later.last), ErrorCode.CONDITION_FAILED);
            }
            expect("the state", progress.save(), before);
        }

        private ErrorCode refusal(Log log, int number) {
            try {
                progress.isNext(log.origin, number, number);
                return null;
            } catch (NodeException refused) {
                return refused.code();
            }
        }

        // --- the file

        private void save() {
            note("save");
            savedUnhandled = unhandled;
            file = new SavedConsumer(
                            "purge", ENTRY, progress.save(), Optional.empty(), 0, 0, SavedProcess.UNKNOWN, List.of())
                    .encode();
            logs.forEach(log -> savedLogs.put(log, new SavedLog(List.copyOf(log.results), log.position())));
        }

        private void crash() throws IOException {
            note("crash");
            unhandled = savedUnhandled;
            progress = new ConsumerProgress(SavedConsumer.decode(file).progress());
            for (Log log : logs) {
                log.results = new ArrayList<>(savedLogs.get(log).results);
                log.results.addAll(Collections.nCopies(log.topics.size() - log.results.size(), Result.NONE));
                log.read = savedLogs.get(log).position;
                log.pending.clear();
            }
        }

        // --- changes, each of which is saved

        private void changeTopics() {
            otherTopic = (otherTopic + 1) % TOPICS;
            note("all topics but", otherTopic);
            progress.topicsChanged();
            restart();
            for (Log log : logs) {
                log.results
                        .subList(0, log.read)
                        .replaceAll(each -> each.state == null ? Result.NOT_DELIVERED : each.uncertain());
            }
            save();
        }

        /// Later steps append other records to `from`, which get the numbers of the moved ones.
        private void move(Log from) {
            if (from.isForgotten) {
                return;
            }
            Log to = new Log(new Origin(from.origin.name(), steps.size()));
            int after = random.nextInt(from.topics.size() + 1);
            note("move", from.origin, after, to.origin);
            progress.moved(from.origin, after, to.origin);
            rewind();
            from.results.replaceAll(Result::uncertain);
            for (int k = 0; k < from.topics.size(); k++) {
                to.append(from.topics.get(k), k < after ? Result.NOT_DELIVERED : from.results.get(k));
            }
            from.topics.subList(after, from.topics.size()).clear();
            from.results.subList(after, from.results.size()).clear();
            to.read = Math.max(from.read, after);
            from.read = Math.min(from.read, after);
            logs.add(to);
            save();
        }

        private void forget(Log log) {
            note("forget", log.origin);
            boolean needsGap = log.position() < log.topics.size();
            expect("the need for a gap", progress.logForgotten(log.origin, log.topics.size()), needsGap);
            log.isForgotten = true;
            if (needsGap) {
                restart();
            } else {
                logs.remove(log);
                expect("the position", progress.start().position().get(log.origin), null);
                for (int number = 1; number <= log.topics.size(); number++) {
                    State state = progress.result(log.origin, number)
                            .map(Unhandled::state)
                            .orElse(null);
                    expect("handled in a forgotten log", state == State.HANDLED, false);
                }
            }
            save();
        }

        // --- checks

        private void checkPositions() {
            long pending = 0;
            Map<Origin, Long> missing = new HashMap<>();
            for (Log log : logs) {
                expect("the position", progress.position(log.origin), (long) log.position());
                pending += log.pending.size();
                if (log.isForgotten && log.position() < log.topics.size()) {
                    missing.put(log.origin, (long) log.topics.size());
                }
            }
            expect("the number of pending events", progress.pendingCount(), pending);
            expect("the missing records", progress.start().missing(), missing);
        }

        private void checkResults(Log log) {
            for (int number = 1; number <= log.topics.size(); number++) {
                if (matches(log, number)) {
                    Result expected = log.results.get(number - 1);
                    Unhandled actual = progress.result(log.origin, number).orElse(null);
                    if (!isCorrect(actual, expected)) {
                        throw new AssertionError(
                                "the result of " + log.origin + "/" + number + " is " + actual + ", not " + expected);
                    }
                }
            }
        }

        private boolean isCorrect(Unhandled actual, Result expected) {
            if (actual == null || expected.state == null) {
                return actual == null && expected.state == null;
            }
            seen.add(actual.state());
            if (expected.state == State.UNKNOWN) {
                // A range of failed records also covers the records of other topics between them.
                return actual.state() != State.HANDLED;
            }
            if (actual.state() == State.UNKNOWN) {
                droppedFailures += expected.state == State.FAILED ? 1 : 0;
                return expected.mayBeUnknown || unhandled - expected.unhandledBefore >= KEPT_RESULTS;
            }
            return actual.state() == expected.state && actual.reason().equals(expected.reason);
        }
    }
}
