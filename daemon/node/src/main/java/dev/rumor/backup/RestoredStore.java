package dev.rumor.backup;

import dev.rumor.backup.BackupFormat.Header;
import dev.rumor.backup.BackupFormat.Write;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.deletions.StoredDeletions;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.HistoryBatch;
import dev.rumor.state.history.HistoryState;
import dev.rumor.state.history.Purges;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.rollout.RolloutEnd;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.StoreException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Writes a backup into the empty store of the first node of a new cluster.
///
/// The entries keep their ids and timestamps, and the map keeps its position in the old logs. New writes therefore get
/// higher timestamps, and an old host that returns cannot bring back a deleted key. The node itself has no log yet, so
/// it chooses a new origin at its first start.
final class RestoredStore implements BackupFile.Visitor {

    private static final String ABORT_REASON = "the cluster was restored from a backup";

    /// The node applies its own limits when it starts.
    private static final StoredHistory.Options UNLIMITED =
            new StoredHistory.Options(Integer.MAX_VALUE, Long.MAX_VALUE, 4 << 20);

    private final RowStore rows;
    private final StoredMap entries;
    private final StoredHistory history;
    private final long nowMillis;

    /// Has everything but the entries.
    private final StateMap positions = new StateMap();

    /// The newest write of each origin that a comparison had brought before its record.
    private final Map<Origin, WriteVersion> ahead = new TreeMap<>();

    private final EndedEntries ended = new EndedEntries();

    /// The entries that can end a rollout. An abort can replace a tombstone among them.
    private final Map<String, KeyEntry> ends = new TreeMap<>();

    private final Map<Integer, Bucket> buckets = new TreeMap<>();

    private MapProgress applied = StoredMap.Head.EMPTY.progress();
    private HistoryBatch batch = new HistoryBatch(UNLIMITED.values());

    RestoredStore(RowStore rows, long nowMillis) {
        this.rows = rows;
        this.entries = new StoredMap(rows);
        this.history = new StoredHistory(rows, UNLIMITED);
        this.nowMillis = nowMillis;
    }

    EndedEntries ended() {
        return ended;
    }

    @Override
    public void header(Header header) {
        StoredKeys.create(
                rows, ClusterNotes.NONE.with(ClusterNotes.Synchronised.RESTORED).encode(), 0);
        applied = header.progress();
        positions.advance(applied);
    }

    @Override
    public void statement(AccessStatement statement) {
        ended.statement(statement);
    }

    @Override
    public void deletions(int index, Bucket bucket) {
        buckets.put(index, bucket);
    }

    @Override
    public void entry(KeyEntry entry) {
        Stream.concat(Stream.of(entry.version()), entry.writes().newest().stream())
                .filter(write -> !applied.includes(write))
                .forEach(write -> ahead.merge(write.id().origin(), write, RestoredStore::later));
        ended.entry(entry);
        if (EndedEntries.isEndOfRollout(entry.key())) {
            ends.put(entry.key(), entry);
        } else {
            entries.add(entry.lifetime().isWhileUp() ? entry.toTombstone() : entry);
        }
    }

    private static WriteVersion later(WriteVersion one, WriteVersion other) {
        return new WriteVersion(
                Math.max(one.timestamp(), other.timestamp()),
                one.id().compareTo(other.id()) > 0 ? one.id() : other.id());
    }

    @Override
    public void write(Write write) {
        batch.add(write.key(), null, write.revision());
        if (batch.memory() > UNLIMITED.batchMemory()) {
            commitHistory(0);
        }
    }

    private void commitHistory(long horizonMillis) {
        HistoryState state = new HistoryState(new StateMap().snapshot(), batch, Purges.NONE, horizonMillis, nowMillis);
        history.add(state);
        history.write(state);
        rows.commit();
        history.committed();
        batch = new HistoryBatch(UNLIMITED.values());
    }

    @Override
    public void end(long horizonMillis) {
        // The new cluster will never receive these records, so nothing may wait for them.
        ahead.forEach((origin, write) -> {
            positions.advance(origin, new OriginProgress(0, write.timestamp(), 0));
            positions.giveUp(origin, write.id().number());
        });
        abortOpenRollouts();
        ends.values().forEach(entries::add);
        new StoredDeletions(rows)
                .write(Deletions.NONE.replacing(buckets), buckets.keySet(), applied.removedTimestamp());
        entries.finish(head());
        commitHistory(horizonMillis);
        if (entries.read(any -> {}).isEmpty()) {
            throw new StoreException("the store returns other keys than it has received", true);
        }
    }

    /// No member of the new cluster has tried their values. The aborts are one write of an origin of their own.
    private void abortOpenRollouts() {
        List<String> openRollouts = ended.openRollouts();
        if (openRollouts.isEmpty()) {
            return;
        }
        Origin origin = new Origin("restore", new SecureRandom().nextInt() & Origin.MAX_TAG);
        long timestamp = Math.max(positions.latestTimestamp() + 1, nowMillis << Run.CLOCK_COUNTER_BITS);
        WriteVersion version = new WriteVersion(
                Math.min(timestamp, StateRecord.MAX_TIMESTAMP),
                new StateRecordId(origin, Math.clamp(nowMillis << Position.CLOCK_SHIFT, 1, Position.MAX_NUMBER)));
        positions.advance(origin, new OriginProgress(version.id().number(), version.timestamp(), 0));
        byte[] value = RolloutEnd.of(ABORT_REASON, List.of()).encode();
        Writes seen = new Writes(applied.removedTimestamp(), List.of(version));
        for (String id : openRollouts) {
            String key = RolloutKeys.end(id, RolloutEnd.Cause.ABORTED);
            ends.put(key, KeyEntry.permanent(key, version, nowMillis, value, seen, Attributes.NONE));
        }
    }

    /// Only a stored map can encode its head.
    private StoredMap.Head head() {
        StoredMap withoutEntries = new StoredMap(new MemoryRowStore());
        withoutEntries.write(positions.snapshot(), UnsavedKeys.all(), applied);
        return withoutEntries.read(any -> {}).orElseThrow();
    }
}
