package dev.rumor.backup;

import dev.rumor.api.BackupPart;
import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.history.Purges;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.rollout.RolloutProgress;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Produces the parts of a backup from one snapshot of the map. Between two parts, it has only a position and the
/// snapshot, which the node takes away if its old values need too much memory.
public final class BackupSource implements AutoCloseable {

    /// A part ends with the first block that reaches this size.
    private static final int PART_BYTES = 512 << 10;

    private static final Executor WORKER = Thread::startVirtualThread;

    private final KeyValues keys;
    private final Executor loop;
    private final MapProgress progress;
    private final BackupEncoder file;

    /// The rollouts with a purged key. Their definitions have its values, and their failures can quote them.
    private final Set<String> purgedRollouts;

    /// Returns the same entries until [#close]. No other field may refer to them.
    private final Iterator<Entries> snapshot;

    /// The deletions that the file still lacks.
    private final NavigableMap<Integer, Bucket> buckets;

    private final Iterator<AccessStatement> statements;

    private volatile boolean isClosed;

    /// Null after the last entry.
    private @Nullable String nextKey = "";

    private HistoryCopy.Place nextWrite = HistoryCopy.Place.START;
    private long horizonMillis;

    /// Takes the snapshot. Call this on the event loop.
    ///
    /// @param loop throws a [NodeException] if the node has stopped
    /// @throws NodeException if the node knows that it lacks changes
    public BackupSource(KeyValues keys, Collection<AccessStatement> statements, String node, Executor loop) {
        requireAllChanges(keys);
        this.keys = keys;
        this.statements = statements.iterator();
        this.loop = loop;
        this.progress = keys.map().progress();
        this.buckets = new TreeMap<>(keys.map().deletions().buckets());
        this.file = new BackupEncoder(
                new BackupFormat.Header(node, System.currentTimeMillis(), keys.outOfContact(), progress));
        this.purgedRollouts = keys.rollouts().list().stream()
                .filter(each -> each.values().stream().anyMatch(keys.history().purges()::covers))
                .map(RolloutProgress::id)
                .collect(Collectors.toSet());
        this.snapshot =
                keys.watchers().oldSnapshots().limit(untilClosed(keys.map().entries()));
    }

    private static void requireAllChanges(KeyValues keys) {
        if (!keys.isReadable(Map.of())) {
            throw keys.whyNotReady().orElse(new NodeException(ErrorCode.NOT_READY, "the node is not ready"));
        }
        List<Origin> stalled = keys.stalledOrigins();
        if (!stalled.isEmpty()) {
            throw new NodeException(
                    ErrorCode.NOT_READY,
                    "the backup would be incomplete: the node lacks changes of keys by " + stalled.getFirst()
                            + ", or cannot decode them; try again, or use another node");
        }
    }

    private Iterator<Entries> untilClosed(Entries entries) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !isClosed;
            }

            @Override
            public Entries next() {
                return entries;
            }
        };
    }

    private Entries entries() {
        synchronized (snapshot) {
            if (isClosed) {
                throw new NodeException(ErrorCode.STOPPED, "the backup was cancelled");
            }
            return snapshot.next();
        }
    }

    /// Any thread can call this method, after the previous part has arrived.
    public CompletableFuture<BackupPart> next() {
        String from = nextKey;
        if (from != null) {
            return CompletableFuture.supplyAsync(() -> copyEntries(from), WORKER);
        }
        CompletableFuture<HistoryCopy.Page> page = new CompletableFuture<>();
        HistoryCopy.Place place = nextWrite;
        loop.execute(() -> keys.history()
                .query("", true, view -> new HistoryCopy(entries(), progress).read(view, place, PART_BYTES), page));
        return page.thenApplyAsync(this::copyWrites, WORKER);
    }

    private BackupPart copyEntries(String from) {
        while (statements.hasNext()) {
            if (file.partBytes() >= PART_BYTES) {
                return file.takePart();
            }
            file.block(BackupFormat.STATEMENT, BackupFormat.encode(statements.next()));
        }
        while (!buckets.isEmpty()) {
            if (file.partBytes() >= PART_BYTES) {
                return file.takePart();
            }
            Map.Entry<Integer, Bucket> next = buckets.pollFirstEntry();
            file.block(BackupFormat.DELETIONS, BackupFormat.encode(next.getKey(), next.getValue()));
        }
        for (Iterator<KeyEntry> rest = entries().stream("", from).iterator(); rest.hasNext(); ) {
            KeyEntry entry = rest.next();
            if (file.partBytes() >= PART_BYTES) {
                nextKey = entry.key();
                return file.takePart();
            } else if (belongsInBackup(entry.key())) {
                file.add(entry);
            }
        }
        nextKey = null;
        return file.takePart();
    }

    /// All other system entries describe the members of this cluster, such as their services.
    private boolean belongsInBackup(String key) {
        return !SystemKeys.contains(key)
                || SystemKeys.isRule(key)
                || SystemKeys.isExternal(key)
                || key.startsWith(SystemKeys.of(Purges.NAMES))
                || RolloutKeys.contains(key) && !purgedRollouts.contains(RolloutKeys.idOf(key));
    }

    private BackupPart copyWrites(HistoryCopy.Page page) {
        page.writes().forEach(file::addWrite);
        horizonMillis = Math.max(horizonMillis, page.horizonMillis());
        HistoryCopy.Place next = page.next();
        if (next == null) {
            return file.finish(horizonMillis);
        }
        nextWrite = next;
        return file.takePart();
    }

    /// Any thread can call this method.
    @Override
    public void close() {
        synchronized (snapshot) {
            isClosed = true;
            try {
                snapshot.hasNext(); // the node stops counting a reader that has reached its end
            } catch (NodeException alreadyReleased) {
                // The node has taken the snapshot away.
            }
        }
    }
}
