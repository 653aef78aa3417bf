package dev.rumor.host.records;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session.RecordPage;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RecordId;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.StoredRecord;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Reads one page of broadcasts backwards, run by run. The numbers of records follow the clocks, so they order the
/// logs without a read. Runs on the event loop.
@NullMarked
public final class LatestRecords {

    private static final int MAX_RECORDS = 100;

    /// A page ends early after this effort, because the log can consist of other topics and writes of keys.
    private static final long MAX_READ_BYTES = 4 << 20;

    private static final long MIN_RUN_BYTES = 1 << 10;

    private record Place(long number, Origin origin) {
        static final Comparator<Place> ORDER =
                Comparator.comparingLong(Place::number).thenComparing(Place::origin);
    }

    private final Subscriptions subscriptions;
    private final Predicate<String> topics;
    private final Callback<RecordPage> done;

    /// The newest record of each log that has not been read.
    private final TreeSet<Place> unread = new TreeSet<>(Place.ORDER);

    private final TreeMap<Place, StoredRecord> found = new TreeMap<>(Place.ORDER);
    private Optional<Place> start = Optional.empty();
    private long readBytes;
    private boolean hasGaps;

    public LatestRecords(Subscriptions subscriptions, Predicate<String> topics, Callback<RecordPage> done) {
        this.subscriptions = subscriptions;
        this.topics = topics;
        this.done = done;
    }

    /// @param before need not exist
    public void read(Optional<RecordId> before) {
        start = before.map(id -> new Place(id.number(), ApiMapper.requireOrigin(id)));
        subscriptions.logs().newest().forEach((origin, last) -> {
            long limit = start.map(each -> each.number - (origin.compareTo(each.origin) < 0 ? 0 : 1))
                    .orElse(last);
            continueAt(origin, Math.min(last, limit));
        });
        proceed();
    }

    private void continueAt(Origin origin, long number) {
        long available = subscriptions.logs().availableUpTo(origin, number);
        if (available > 0) {
            hasGaps |= available < number;
            unread.add(new Place(available, origin));
        }
    }

    private void proceed() {
        Place next = unread.isEmpty() ? null : unread.last();
        boolean isFull = found.size() == MAX_RECORDS && (next == null || found.lowerKey(next) == null);
        if (isFull || next == null) {
            end(isFull ? Optional.of(found.firstKey()) : Optional.empty());
        } else if (readBytes >= MAX_READ_BYTES
                && start.map(each -> next.number + 1 < each.number).orElse(true)) {
            Place end = new Place(next.number + 1, next.origin);
            found.headMap(end).clear();
            end(Optional.of(end));
        } else {
            unread.remove(next);
            Origin origin = next.origin;
            subscriptions
                    .store()
                    .read(origin, next.number - 1, subscriptions.logs().last(origin), 1, runs -> {
                        if (!runs.isEmpty()) {
                            add(runs.getFirst(), next.number);
                        } else if (subscriptions.logs().availableUpTo(origin, next.number) < next.number) {
                            continueAt(origin, next.number);
                        } else {
                            done.failed(new NodeException(
                                    ErrorCode.NOT_READY,
                                    "a record of " + origin
                                            + " is damaged, and this node has not fetched it again;"
                                            + " try again, or use another node"));
                            return;
                        }
                        // A store in memory answers during the call.
                        subscriptions.loop().execute(this::proceed);
                    });
        }
    }

    private void add(Run run, long upTo) {
        readBytes += Math.max(run.cost(), MIN_RUN_BYTES);
        for (StoredRecord each : RecordCodec.readableRecords(run)) {
            if (each.number() <= upTo && topics.test(each.topic())) {
                found.put(new Place(each.number(), run.origin()), each);
            }
            if (found.size() > MAX_RECORDS) {
                found.pollFirstEntry();
            }
        }
        continueAt(run.origin(), run.previous().number());
    }

    private void end(Optional<Place> next) {
        done.succeeded(new RecordPage(
                found.reversed().values().stream().map(ApiMapper::record).toList(),
                next.map(each -> ApiMapper.id(each.origin, each.number)),
                hasGaps));
    }
}
