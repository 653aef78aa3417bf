package dev.rumor.metrics;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.records.RecordCodec;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Counts written, received and sent records, and measures how long records of other nodes take to arrive. A record is
/// a broadcast, a change of keys, or an internal entry such as the result of a check.
final class RecordMetrics {

    private static final double[] BUCKETS_MILLIS = {
        1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000, 60_000, 600_000, 3_600_000
    };

    private final LongSupplier wallMillis;
    private final EventCounter written;
    private final EventCounter broadcasts;
    private final EventCounter received;
    private final EventCounter requested;
    private final EventCounter duplicates;
    private final EventCounter discarded;
    private final EventCounter sent;
    private final EventCounter repaired;
    private final EventCounter gaps;
    private final EventCounter trimmedEarly;
    private final EventCounter trimmedBytes = new EventCounter();
    private final Timer delivery;

    /// The number of the last record that the node has received, by origin.
    private final Map<Origin, Long> lastNumbers = new HashMap<>();

    /// The last record that the node has requested, by origin.
    private final Map<Origin, Long> requestedNumbers = new HashMap<>();

    /// The unanswered requests whose records are not broadcasts.
    private final Set<Long> keyRequests = new HashSet<>();

    /// @param wallMillis milliseconds since 1970
    RecordMetrics(MeterFactory meters, EventCounter discarded, LongSupplier wallMillis) {
        this.discarded = discarded;
        this.wallMillis = wallMillis;
        written = meters.counter(
                "records.broadcast",
                "Records of all kinds that this node has written: broadcasts, changes of keys, and internal records.");
        broadcasts = meters.counter(
                "broadcasts",
                "Broadcasts that this node has acknowledged, without changes of keys and internal records.");
        received = meters.counter("records.received", "New records of all kinds received from other nodes.");
        requested = meters.counter(
                "records.requested", "Received records that this node had to request because no peer had sent them.");
        duplicates = meters.counter("records.duplicate", "Records received more than once.");
        sent = meters.counter("records.sent", "Records sent to other nodes, counted once per receiver.");
        repaired = meters.counter("records.repaired", "Damaged records that were restored from other members.");
        gaps = meters.counter("log.gaps", "Ranges of records given up because no member has them any more.");
        meters.counter("log.trimmed", "bytes", "Size of the records removed from the log by retention.", trimmedBytes);
        trimmedEarly = meters.counter(
                "log.trimmed.early",
                "Times that the log was full and the node deleted records that some members may lack.");
        delivery = meters.histogram(
                "delivery",
                "Time from a write on another node until this node received the record, according to the clocks of"
                        + " both nodes. Records that were written together count once.",
                Arrays.stream(BUCKETS_MILLIS)
                        .mapToObj(millis -> Duration.ofNanos(Math.round(millis * 1e6)))
                        .toArray(Duration[]::new));
    }

    void started(Event.Started started) {
        for (Event.StoredLog log : started.logs()) {
            if (!log.runEnds().isEmpty()) {
                lastNumbers.put(log.origin(), log.runEnds().getLast().number());
            }
        }
    }

    void writeRequested(Event.BroadcastRequested request) {
        if (!RecordCodec.isBroadcast(request.draft())) {
            keyRequests.add(request.request());
        }
    }

    void acknowledged(Effect.Acknowledge write) {
        written.add(write.count());
        if (!keyRequests.remove(write.request())) {
            broadcasts.add(write.count());
        }
    }

    void rejected(long request) {
        keyRequests.remove(request);
    }

    /// @param effects the effects of the message; each [Effect.Append] contains new or repaired records
    void runsReceived(List<Run> runs, List<Effect> effects) {
        for (Run run : runs) {
            long last = lastNumbers.getOrDefault(run.origin(), 0L);
            boolean isStored = effects.stream()
                    .anyMatch(effect -> effect instanceof Effect.Append(Run stored)
                            && stored.end().equals(run.end()));
            if (!isStored && run.end().number() <= last) {
                duplicates.add(run.count());
            } else if (!isStored && run.previous().number() <= last) {
                discarded.add(run.count());
            }
        }
    }

    void appended(Run run) {
        long last = lastNumbers.getOrDefault(run.origin(), 0L);
        if (run.end().number() <= last) {
            repaired.add(run.count());
            return;
        }
        lastNumbers.put(run.origin(), run.end().number());
        received.add(run.count());
        requested.add(
                requestedNumbers.getOrDefault(run.origin(), 0L) >= run.end().number() ? run.count() : 0);
        long millis = wallMillis.getAsLong() - (run.clock() >>> Run.CLOCK_COUNTER_BITS);
        delivery.record(Math.max(0, millis), TimeUnit.MILLISECONDS);
    }

    void requested(List<Message.Missing> missing) {
        missing.forEach(each -> requestedNumbers.put(each.origin(), each.upTo()));
    }

    void sent(List<Run> runs, int links) {
        for (Run run : runs) {
            sent.add((long) run.count() * links);
        }
    }

    void skipped(Effect.Skip skip) {
        gaps.increment();
        lastNumbers.merge(skip.origin(), skip.gap().upTo().number(), Math::max);
    }

    void trimmed(long bytes) {
        trimmedBytes.add(bytes);
    }

    void trimmedEarly() {
        trimmedEarly.increment();
    }

    void forgotten(Origin origin) {
        lastNumbers.remove(origin);
        requestedNumbers.remove(origin);
    }
}
