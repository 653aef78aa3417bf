package dev.rumor.storage.log;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/// Stores records in memory, so they are lost when the process ends. Each method posts its events before it
/// returns.
public final class MemoryStore implements Store {

    /// A trim takes time for each origin. A large log therefore frees this much more space than necessary, so
    /// that the next record does not cause another trim.
    private static final long EXTRA_TRIM_BYTES = 256 << 10;

    private static final long LARGE_LOG_BYTES = 8 * EXTRA_TRIM_BYTES;

    private final Consumer<Event> post;
    private final LongSupplier wallMillis;

    /// The location of a run is its number in the order of all appended runs.
    private final LogIndex index = new LogIndex();

    private long appendCount;
    private long bytes;

    public MemoryStore(Consumer<Event> post) {
        this(post, System::currentTimeMillis);
    }

    /// @param wallMillis milliseconds since 1970
    public MemoryStore(Consumer<Event> post, LongSupplier wallMillis) {
        this.post = post;
        this.wallMillis = wallMillis;
    }

    @Override
    public Event.Started open(long wallMillis) {
        return Event.Started.empty(wallMillis);
    }

    @Override
    public void openOrigin(Origin origin) {
        post.accept(new Event.OriginOpened());
    }

    @Override
    public void append(Run run) {
        OriginIndex log = index.getOrCreate(run.origin());
        if (run.previous().equals(log.end())) {
            index.add(run, ++appendCount);
            bytes += run.cost();
        }
        post.accept(new Event.Stored(run.origin(), run.previous(), run.end()));
    }

    @Override
    public void skip(Origin origin, Gap gap) {
        index.skip(origin, gap);
    }

    /// The first run of a log that can be removed.
    private record Candidate(OriginIndex log, Effect.Removable removable, StoredRun first) {}

    /// Compares the first runs of all logs, removes the run that was appended first, and repeats this.
    @Override
    public void trim(List<Effect.Removable> removable, long maxBytes, long maxAgeMillis) {
        long minClock = maxAgeMillis == 0 ? 0 : wallMillis.getAsLong() - maxAgeMillis << Run.CLOCK_COUNTER_BITS;
        PriorityQueue<Candidate> candidates =
                new PriorityQueue<>(Comparator.comparingLong(each -> each.first.location()));
        removable.forEach(each -> addCandidate(each, 0, candidates));
        Map<Origin, Candidate> lastRemoved = new TreeMap<>();
        long bytesBefore = bytes;
        long targetBytes = bytes > maxBytes && maxBytes >= LARGE_LOG_BYTES ? maxBytes - EXTRA_TRIM_BYTES : maxBytes;
        while (!candidates.isEmpty()) {
            Candidate oldest = candidates.poll();
            Run run = index.fromMemory(oldest.removable.origin(), oldest.first.end());
            if (bytes > targetBytes || run.clock() < minClock || oldest.removable.isExpired()) {
                bytes -= run.cost();
                index.removeFromMemory(run);
                lastRemoved.put(oldest.removable.origin(), oldest);
                addCandidate(oldest.removable, run.end().number(), candidates);
            }
        }
        List<Event.LogBegin> logs = new ArrayList<>();
        lastRemoved.forEach((origin, last) -> {
            last.log.removeUpTo(last.first.end());
            last.log.removeFirstGaps(last.removable.upTo());
            logs.add(new Event.LogBegin(origin, last.log.begin()));
        });
        post.accept(new Event.Trimmed(logs, bytesBefore - bytes));
    }

    private void addCandidate(Effect.Removable removable, long after, PriorityQueue<Candidate> candidates) {
        OriginIndex log = index.get(removable.origin());
        if (log != null) {
            long next = log.nextReadable(Math.max(after, log.begin().number()), removable.upTo());
            log.find(next - 1, removable.upTo(), 1)
                    .forEach(first -> candidates.add(new Candidate(log, removable, first)));
        }
    }

    @Override
    public void moveRecords(Origin from, Position after, Origin to) {
        index.move(from, after, to);
    }

    @Override
    public void forget(Origin origin) {
        index.forget(origin);
    }

    @Override
    public void saveEntry(Entry entry) {}

    @Override
    public void deleteEntry(Entry entry) {}

    @Override
    public long backlogBytes() {
        return 0;
    }

    @Override
    public long recordCount() {
        return index.recordCount();
    }

    @Override
    public void read(Origin origin, long after, long upTo, int maxBytes, Consumer<List<Run>> callback) {
        callback.accept(index.readFromMemory(origin, index.find(origin, after, upTo, maxBytes), maxBytes));
    }

    @Override
    public long nextReadable(Origin origin, long after, long upTo) {
        return index.nextReadable(origin, after, upTo);
    }

    LogIndex index() {
        return index;
    }

    @Override
    public void close() {}
}
