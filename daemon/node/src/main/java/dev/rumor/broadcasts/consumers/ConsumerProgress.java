package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RecordId;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.records.ReaderStart;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.entries.SavedProgress.Unhandled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The position and the results of one consumer; [SavedProgress] describes the fields.
///
/// The position passes a record of the consumer only when it is acknowledged. An acknowledged record is handled unless
/// this class knows otherwise, so each result that it drops raises `forgotten`.
final class ConsumerProgress {

    static final int MAX_UNHANDLED = 256;

    /// Consecutive records, or a gap, that were delivered and are not acknowledged.
    private record Pending(long first, long last, boolean isGap) {

        long count() {
            return isGap ? 1 : last - first + 1;
        }
    }

    private final Map<Origin, Long> position;
    private final Map<Origin, Long> began;
    private final Map<Origin, Long> forgotten;
    private final Map<Origin, Long> missing;
    private final Deque<Unhandled> unhandled;

    /// No queue is empty.
    private final Map<Origin, Deque<Pending>> pending = new HashMap<>();

    /// For the origins with pending records: how far their reader has come.
    private final Map<Origin, Long> passed = new HashMap<>();

    private long pendingCount;
    private long acknowledgedCount;
    private long gapCount;
    private long version;

    /// Whether the last acknowledgement has ended the newest entry of [#unhandled], so that the next one can extend it.
    private boolean isLastUnhandled;

    ConsumerProgress(SavedProgress saved) {
        position = new HashMap<>(saved.position());
        began = new HashMap<>(saved.began());
        forgotten = new HashMap<>(saved.forgotten());
        missing = new HashMap<>(saved.missing());
        unhandled = new ArrayDeque<>(saved.unhandled());
    }

    SavedProgress save() {
        return new SavedProgress(
                Map.copyOf(position),
                Map.copyOf(began),
                Map.copyOf(forgotten),
                Map.copyOf(missing),
                List.copyOf(unhandled));
    }

    /// Changes whenever the result of [#save] does.
    long version() {
        return version;
    }

    ReaderStart start() {
        return new ReaderStart(Map.copyOf(position), Map.copyOf(missing));
    }

    long position(Origin origin) {
        return position.getOrDefault(origin, 0L);
    }

    long missing(Origin origin) {
        return missing.getOrDefault(origin, 0L);
    }

    long pendingCount() {
        return pendingCount;
    }

    boolean hasPending(Origin origin) {
        return pending.containsKey(origin);
    }

    boolean isGapNext(Origin origin) {
        var events = pending.get(origin);
        return events != null && !events.isEmpty() && events.getFirst().isGap;
    }

    /// A record that the connection has got, and has not acknowledged.
    Optional<RecordId> anyPending() {
        return pending.entrySet().stream()
                .filter(each -> !each.getValue().isEmpty())
                .findAny()
                .map(each -> ApiMapper.id(each.getKey(), each.getValue().getLast().last));
    }

    /// The number of records and gaps that were acknowledged since the start of the node.
    long acknowledgedCount() {
        return acknowledgedCount;
    }

    /// The gaps among them.
    long gapCount() {
        return gapCount;
    }

    // --- delivery

    /// A new reader starts at the position.
    void restart() {
        pending.clear();
        passed.clear();
        pendingCount = 0;
    }

    void delivered(Origin origin, long first, long last, boolean isGap) {
        Pending range = new Pending(first, last, isGap);
        if (!pending.containsKey(origin)) {
            advance(origin, first - 1);
        }
        pending.computeIfAbsent(origin, _ -> new ArrayDeque<>()).add(range);
        pendingCount += range.count();
    }

    /// Each record of the consumer up to this number is acknowledged or pending.
    void pass(Origin origin, long number) {
        if (pending.containsKey(origin)) {
            passed.merge(origin, number, Math::max);
        } else {
            advance(origin, number);
        }
    }

    private void advance(Origin origin, long number) {
        if (number > position(origin)) {
            position.put(origin, number);
            version++;
        }
    }

    // --- acknowledgements

    /// Returns false if the records are acknowledged already.
    ///
    /// @throws NodeException unless `first` is the next record of its origin
    boolean isNext(Origin origin, long first, long last) {
        if (last <= position(origin)) {
            return false;
        }
        Deque<Pending> queue = pending.get(origin);
        if (queue == null || last > queue.getLast().last) {
            throw new NodeException(
                    ErrorCode.NOT_KNOWN,
                    "the consumer has not received " + origin.recordId(last)
                            + " since it has connected; if this is one of its records, it receives it again, unless"
                            + " this is not the daemon that has sent it");
        }
        Pending next = queue.getFirst();
        if (first > (next.isGap ? next.last : next.first)) {
            throw new NodeException(
                    ErrorCode.CONDITION_FAILED,
                    "acknowledge " + origin.recordId(next.isGap ? next.last : next.first) + " before "
                            + origin.recordId(first));
        }
        return true;
    }

    /// Call this only after [#isNext].
    ///
    /// @param state handled, failed or skipped. The records of a gap are lost in any case
    void acknowledge(Origin origin, long last, State state, String reason) {
        Deque<Pending> queue = Objects.requireNonNull(pending.get(origin));
        while (!queue.isEmpty() && (queue.getFirst().isGap ? queue.getFirst().last : queue.getFirst().first) <= last) {
            Pending next = queue.removeFirst();
            Pending done = new Pending(next.first, Math.min(next.last, last), next.isGap);
            if (done.last < next.last) {
                queue.addFirst(new Pending(done.last + 1, next.last, false));
            }
            pendingCount -= done.count();
            acknowledgedCount += done.count();
            gapCount += done.isGap ? 1 : 0;
            note(new Unhandled(
                    origin, done.first, done.last, done.isGap ? State.LOST : state, done.isGap ? "" : reason));
            advance(origin, queue.isEmpty() ? done.last : queue.getFirst().first - 1);
        }
        if (queue.isEmpty()) {
            pending.remove(origin);
            advance(origin, Objects.requireNonNullElse(passed.remove(origin), 0L));
            missing.computeIfPresent(origin, (_, upTo) -> upTo > position(origin) ? upTo : null);
        }
    }

    private void note(Unhandled result) {
        boolean mayExtend = isLastUnhandled;
        isLastUnhandled = result.state() != State.HANDLED;
        if (!isLastUnhandled) {
            return;
        }
        Unhandled previous = unhandled.peekLast();
        if (mayExtend
                && previous != null
                && previous.origin().equals(result.origin())
                && previous.state() == result.state()
                && previous.reason().equals(result.reason())) {
            unhandled.removeLast();
            unhandled.add(
                    new Unhandled(result.origin(), previous.first(), result.last(), result.state(), result.reason()));
        } else {
            unhandled.add(result);
        }
        if (unhandled.size() > MAX_UNHANDLED) {
            Unhandled oldest = unhandled.removeFirst();
            forgotten.merge(oldest.origin(), oldest.last(), Math::max);
        }
    }

    /// Adds the results of another consumer.
    void adopt(List<Unhandled> results, Map<Origin, Long> forgottenUpTo) {
        forgottenUpTo.forEach((origin, number) -> forgotten.merge(origin, number, Math::max));
        for (Unhandled each : results) {
            isLastUnhandled = false;
            if (!unhandled.contains(each)) {
                note(each);
            }
        }
    }

    // --- results

    boolean beganAfter(Origin origin, long number) {
        return number <= began.getOrDefault(origin, 0L);
    }

    /// The result of a record of the consumer's topics; empty if it is not acknowledged.
    Optional<Unhandled> result(Origin origin, long number) {
        for (Unhandled each : unhandled) {
            if (each.first() <= number && number <= each.last() && each.origin().equals(origin)) {
                return Optional.of(each);
            }
        }
        if (number > position(origin)) {
            return Optional.empty();
        }
        boolean isKnown = number > forgotten.getOrDefault(origin, 0L) && !beganAfter(origin, number);
        return Optional.of(new Unhandled(origin, number, number, isKnown ? State.HANDLED : State.UNKNOWN, ""));
    }

    /// The consumer ignores the records up to this number, because they are older than it is.
    void ignored(Origin origin, long number) {
        began.merge(origin, number, Math::max);
    }

    /// The position has passed records of the new topics without delivering them.
    void topicsChanged() {
        position.forEach((origin, number) -> forgotten.merge(origin, number, Math::max));
        isLastUnhandled = false;
        version++;
    }

    // --- changes of the logs

    /// See [LogHolder#moved]. Other records will get the old ids, so no result may remain for those.
    void moved(Origin from, long after, Origin to) {
        restart();
        for (Map<Origin, Long> numbers : List.of(position, began, forgotten, missing)) {
            long number = numbers.getOrDefault(from, 0L);
            if (number > after) {
                numbers.put(to, number);
                numbers.put(from, after);
            }
        }
        position.merge(to, after, Math::max);
        forgotten.put(to, position(to));
        if (unhandled.removeIf(each -> each.origin().equals(from) && each.last() > after)) {
            forgotten.put(from, position(from));
        }
        isLastUnhandled = false;
        version++;
    }

    /// The consumer gets a gap instead of the remaining records up to this number.
    void lose(Origin origin, long last) {
        missing.merge(origin, last, Math::max);
        version++;
    }

    /// See [LogHolder#forgotten]. Returns whether the consumer needs a gap for the rest of this log.
    boolean logForgotten(Origin origin, long last) {
        version++;
        if (position(origin) < last) {
            missing.put(origin, last);
            return true;
        }
        List.of(position, began, forgotten, missing).forEach(numbers -> numbers.remove(origin));
        return false;
    }
}
