package dev.rumor.jobs;

import dev.rumor.api.NodeException;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.wire.entries.JobEntry;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Makes the entries of this member equal to its jobs. One record has all changes since the last one, and the pause
/// between two limits the records that a client without the right `set` can cause.
final class JobPublisher {

    private static final long PAUSE_MILLIS = 300;

    /// After a failure, and while a job of release 0.5 can expire.
    private static final long REPEAT_MILLIS = 5_000;

    private final FeatureHost node;
    private final String self;
    private final OwnedEntries owned;
    private final JobRegistry registry;
    private final LocalJobs local;

    /// The result of the next write; null if none is requested.
    private final AtomicReference<@Nullable CompletableFuture<Void>> next = new AtomicReference<>();

    private boolean isBusy;
    private boolean isRepeatScheduled;
    private volatile boolean isClosed;

    JobPublisher(FeatureHost node, String self, OwnedEntries owned, JobRegistry registry, LocalJobs local) {
        this.node = node;
        this.self = self;
        this.owned = owned;
        this.registry = registry;
        this.local = local;
    }

    /// Any thread can call this method. The future completes on the event loop.
    CompletableFuture<Void> publish() {
        CompletableFuture<Void> result =
                Objects.requireNonNull(next.updateAndGet(old -> old == null ? new CompletableFuture<>() : old));
        if (!node.tryPost(this::writeNext)) {
            result.completeExceptionally(NodeException.stopped());
        }
        return result;
    }

    private void writeNext() {
        CompletableFuture<Void> result = isBusy ? null : next.getAndSet(null);
        if (result == null) {
            return;
        } else if (isClosed || node.isStopping()) {
            result.completeExceptionally(NodeException.stopped());
            return;
        }
        Map<Long, JobEntry> wanted = local.entries();
        if (wanted.values().stream().anyMatch(JobEntry::isOld)) {
            repeatLater();
        }
        Map<String, Optional<byte[]>> changes = changes(wanted);
        if (changes.isEmpty()) {
            result.complete(null);
            return;
        }
        isBusy = true;
        owned.write(self, changes, changes.values().stream().anyMatch(Optional::isPresent))
                .whenCompleteAsync((_, failure) -> written(result, failure), node::tryPost);
    }

    private Map<String, Optional<byte[]>> changes(Map<Long, JobEntry> wanted) {
        Map<Long, Optional<JobEntry>> differing = new TreeMap<>();
        wanted.forEach((id, entry) -> differing.put(id, Optional.of(entry)));
        for (KnownJob each : registry.of(self)) {
            if (!differing.remove(each.id(), Optional.of(each.entry()))) {
                differing.putIfAbsent(each.id(), Optional.empty());
            }
        }
        Map<String, Optional<byte[]>> changes = new TreeMap<>();
        differing.forEach((id, entry) -> changes.put(JobRegistry.path(id), entry.map(JobEntry::encode)));
        return changes;
    }

    private void written(CompletableFuture<Void> result, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(null);
        } else {
            result.completeExceptionally(failure);
            repeatLater();
        }
        schedule(failure == null ? PAUSE_MILLIS : REPEAT_MILLIS, () -> {
            isBusy = false;
            writeNext();
        });
    }

    private void repeatLater() {
        if (!isRepeatScheduled) {
            isRepeatScheduled = true;
            schedule(REPEAT_MILLIS, () -> {
                isRepeatScheduled = false;
                publish();
            });
        }
    }

    private void schedule(long millis, Runnable task) {
        if (!isClosed) {
            node.loop().schedule(task, millis, TimeUnit.MILLISECONDS);
        }
    }

    /// A member that leaves deletes its entries, and they must not return.
    void close() {
        isClosed = true;
    }
}
