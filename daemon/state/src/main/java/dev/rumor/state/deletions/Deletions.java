package dev.rumor.state.deletions;

import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Rank;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The deletions whose tombstones have left a map. An instance never changes, so any thread can use it.
///
/// Each bucket keeps its newest deletions, so members that exchange them agree without a common clock. Values whose
/// lifetime has ended have buckets of their own, and never displace the deletions of clients.
public final class Deletions {

    /// A map knows at least this many deleted keys, and a quarter as many ended values.
    public static final int KEPT = 200_000;

    // The numbers of buckets are part of the format.
    private static final int OF_DELETED = 1_024;
    private static final int OF_ENDED = 256;
    public static final int BUCKETS = OF_DELETED + OF_ENDED;

    public static final Deletions NONE = new Deletions(new TreeMap<>(), Horizon.NONE);

    private final SortedMap<Integer, Bucket> buckets;

    /// The same buckets, because each local write searches its key.
    private final Bucket[] byIndex = new Bucket[BUCKETS];

    private final Horizon horizon;
    private final long newest;

    private Deletions(SortedMap<Integer, Bucket> buckets, Horizon horizon) {
        this.buckets = buckets;
        Arrays.fill(byIndex, Bucket.EMPTY);
        buckets.forEach((index, bucket) -> byIndex[index] = bucket);
        this.horizon = horizon;
        this.newest = buckets.values().stream().mapToLong(Bucket::newest).reduce(horizon.any(), Math::max);
    }

    private static int index(long key, boolean hasEnded) {
        int bits = (int) (key >>> 48);
        return hasEnded ? OF_DELETED + bits % OF_ENDED : bits % OF_DELETED;
    }

    static boolean belongsTo(int index, Deletion deletion) {
        return index == index(deletion.key(), index >= OF_DELETED);
    }

    // --- questions

    /// The last known deletion of this key.
    public @Nullable Deletion find(String key) {
        if (buckets.isEmpty()) {
            return null;
        }
        long hash = Deletion.hash(key);
        Deletion deleted = bucket(index(hash, false)).find(hash);
        Deletion ended = bucket(index(hash, true)).find(hash);
        return deleted == null ? ended : ended == null ? deleted : deleted.later(ended);
    }

    /// The deletion that wins against this entry. An ordinary write is newer than all deletions, and needs no search.
    public @Nullable Deletion covering(KeyEntry entry) {
        Deletion found = Rank.of(entry).timestamp() > newest ? null : find(entry.key());
        return found != null && found.covers(entry) ? found : null;
    }

    public boolean covers(KeyEntry entry) {
        return covering(entry) != null;
    }

    /// The timestamp of the last known deletion of this key, or 0.
    public long timestampOf(String key) {
        Deletion found = find(key);
        return found == null ? 0 : found.timestamp();
    }

    public Horizon horizon() {
        return horizon;
    }

    /// The part of [Horizon#deleted] that the limit explains, or 0. An older release raises the horizon without
    /// filling a bucket.
    public long droppedAtLimit() {
        return buckets.headMap(OF_DELETED).values().stream()
                .filter(bucket -> bucket.size() == Bucket.MAX_SIZE)
                .mapToLong(bucket -> Math.min(bucket.oldest(), horizon.deleted()))
                .max()
                .orElse(0);
    }

    /// The highest timestamp of a known or forgotten deletion, or 0.
    public long newest() {
        return newest;
    }

    /// The buckets that are not empty, by their index below [#BUCKETS].
    public SortedMap<Integer, Bucket> buckets() {
        return Collections.unmodifiableSortedMap(buckets);
    }

    public Bucket bucket(int index) {
        return byIndex[index];
    }

    long hash() {
        return buckets.values().stream().mapToLong(Bucket::hash).sum();
    }

    /// The indexes of the buckets whose content differs.
    public List<Integer> differencesFrom(Deletions other) {
        return buckets == other.buckets
                ? List.of()
                : Stream.concat(buckets.keySet().stream(), other.buckets.keySet().stream())
                        .distinct()
                        .filter(index -> !bucket(index).hasSameContent(other.bucket(index)))
                        .toList();
    }

    // --- changes

    public Deletions withTombstones(List<KeyEntry> tombstones) {
        Map<Integer, List<Deletion>> added = new TreeMap<>();
        for (KeyEntry tombstone : tombstones) {
            Deletion deletion = Deletion.of(tombstone);
            added.computeIfAbsent(index(deletion.key(), !tombstone.lifetime().isPermanent()), _ -> new ArrayList<>())
                    .add(deletion);
        }
        return adding(added.keySet(), index -> added.getOrDefault(index, List.of()), NONE);
    }

    /// Adds the deletions of another map, without its horizon.
    public Deletions union(Deletions other) {
        return adding(
                other.differencesFrom(this).stream()
                        .filter(other.buckets::containsKey)
                        .toList(),
                index -> other.bucket(index).list(),
                other);
    }

    private Deletions adding(Collection<Integer> indexes, IntFunction<List<Deletion>> added, Deletions shared) {
        if (indexes.isEmpty()) {
            return this;
        }
        SortedMap<Integer, Bucket> next = new TreeMap<>(buckets);
        Horizon raised = horizon;
        for (int index : indexes) {
            Map<Long, Deletion> byKey = new LinkedHashMap<>();
            bucket(index).list().forEach(each -> byKey.put(each.key(), each));
            added.apply(index).forEach(each -> byKey.merge(each.key(), each, Deletion::later));
            List<Deletion> all = new ArrayList<>(byKey.values());
            all.sort(Bucket.NEWEST_FIRST);
            if (all.size() > Bucket.MAX_SIZE) {
                long dropped = all.get(Bucket.MAX_SIZE).timestamp();
                raised = raised.max(new Horizon(index < OF_DELETED ? dropped : 0, dropped));
            }
            next.put(index, shared.share(index, new Bucket(all.subList(0, Math.min(all.size(), Bucket.MAX_SIZE)))));
        }
        return new Deletions(next, raised);
    }

    /// Returns the own bucket if it has the same content, so that two copies need the memory of one.
    public Bucket share(int index, Bucket other) {
        return bucket(index).hasSameContent(other) ? bucket(index) : other;
    }

    /// The deletions on which two maps agree.
    public Deletions intersection(Deletions other) {
        Map<Integer, Bucket> common = new TreeMap<>();
        differencesFrom(other).forEach(index -> common.put(index, bucket(index).intersection(other.bucket(index))));
        return replacing(common);
    }

    public Deletions replacing(Map<Integer, Bucket> replacements) {
        SortedMap<Integer, Bucket> next = new TreeMap<>(buckets);
        next.putAll(replacements);
        next.values().removeIf(bucket -> bucket.size() == 0);
        return new Deletions(next, horizon);
    }

    /// The known deletions before the new horizon remain.
    public Deletions with(Horizon other) {
        return horizon.max(other).equals(horizon) ? this : new Deletions(buckets, horizon.max(other));
    }
}
