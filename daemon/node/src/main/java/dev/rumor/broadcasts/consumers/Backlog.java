package dev.rumor.broadcasts.consumers;

import dev.rumor.api.RecordBatch;
import dev.rumor.client.RecordId;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.LogReader;
import dev.rumor.protocol.log.Origin;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Counts the records that wait for a consumer which is stopped or behind. It also moves the position past other
/// records, so that the log keeps nothing for a stopped consumer without work.
final class Backlog {

    private final LogReader reader;
    private final ConsumerProgress progress;
    private final long acknowledgedBefore;
    private final long gapsBefore;
    private final Map<Origin, Long> lastFound = new HashMap<>();
    private final BooleanSupplier isStopped;

    /// How far the reader has come in the logs in which it is ahead of the position.
    private final Map<Origin, Long> reached = new HashMap<>();

    private final CompletableFuture<Backlog> counted = new CompletableFuture<>();
    private @Nullable RecordId last;
    private long found;

    /// @param reader starts at the position of the consumer
    Backlog(LogReader reader, ConsumerProgress progress, BooleanSupplier isStopped) {
        this.isStopped = isStopped;
        this.reader = reader;
        this.progress = progress;
        this.acknowledgedBefore = progress.acknowledgedCount();
        this.gapsBefore = progress.gapCount();
        reader.disableCursors();
    }

    /// Each batch is a task of its own, so that a long log does not block the event loop.
    void read(NodeLoop node) {
        node.tryPost(() -> reader.next(batch -> {
            add(batch);
            if (reader.isAtEnd()) {
                counted.complete(this);
            }
            read(node);
        }));
    }

    private void add(RecordBatch batch) {
        ConsumerFeed.forEachRange(batch, (origin, first, last, isGap) -> {
            lastFound.put(origin, last);
            this.last = ApiMapper.id(origin, last);
            found += isGap ? 1 : last - first + 1;
        });
        reached.putAll(reader.takeProgress());
        // The position must not overtake the reader of a connection, which could then deliver a gap behind it.
        if (isStopped.getAsBoolean()) {
            reached.entrySet().removeIf(each -> pass(each.getKey(), each.getValue()));
        }
    }

    private boolean pass(Origin origin, long number) {
        boolean hasNoWork = lastFound.getOrDefault(origin, 0L) <= progress.position(origin);
        if (hasNoWork) {
            progress.pass(origin, number);
        }
        return hasNoWork;
    }

    /// Completes when the reader has passed the records that the node has now.
    CompletableFuture<Backlog> counted() {
        return counted;
    }

    /// The newest record that it has found.
    Optional<RecordId> last() {
        return Optional.ofNullable(last);
    }

    long count() {
        return found - (progress.acknowledgedCount() - acknowledgedBefore);
    }

    /// A gap can stand for records that this object has counted.
    boolean isOutdated() {
        return progress.gapCount() != gapsBefore;
    }

    void close() {
        reader.close();
    }
}
