package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.SystemKeys;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the entries that change without a new write, so that nobody has to search the whole map.
final class EntryIndex {

    /// @param time wall clock or timestamp
    private record Key(long time, String key) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : key.compareTo(other.key);
        }
    }

    /// When [#removableTombstones] has first found each tombstone, or null. A [Key] would make a tombstone larger than
    /// the value that it replaces.
    private final TreeMap<KeyEntry, Long> tombstones =
            new TreeMap<>(Comparator.comparingLong(KeyEntry::timestamp).thenComparing(KeyEntry::key));

    private final TreeSet<Key> expiring = new TreeSet<>();
    private final TreeMap<Origin, TreeSet<String>> whileUp = new TreeMap<>();

    /// The values of [#expiring] by their timestamps.
    private final TreeSet<Key> expiringByAge = new TreeSet<>();

    /// How many values of [#whileUp] clients can see, by the tag of their writer. Watchers never get the system
    /// entries, of which each member with a service has one.
    private final TreeMap<Integer, Integer> watchedWhileUp = new TreeMap<>();

    // See ViewSummary. The tags are null if they have changed.
    private long permanentHash;
    private long temporaryHash;
    private SortedSet<Integer> whileUpTags;

    /// @param before null if the key is new
    /// @param after null if the entry was removed
    void replace(KeyEntry before, KeyEntry after) {
        // In this order, the tags remain valid when a writer replaces its only value.
        countWatched(after, 1);
        countWatched(before, -1);
        Long removableSince = null;
        if (before != null && before.isTombstone()) {
            removableSince = tombstones.remove(before);
        } else if (before != null) {
            remove(before);
        }
        if (after != null && after.isTombstone()) {
            // A comparison can replace a tombstone with itself, which must not delay its removal.
            tombstones.put(after, before != null && after.version().equals(before.version()) ? removableSince : null);
        } else if (after != null) {
            add(after);
        }
    }

    private void countWatched(KeyEntry entry, int change) {
        if (entry != null
                && !entry.isTombstone()
                && entry.lifetime().isWhileUp()
                && !SystemKeys.contains(entry.key())) {
            int writers = watchedWhileUp.size();
            watchedWhileUp.merge(
                    CursorMarks.tag(entry.writer()),
                    change,
                    (count, added) -> count + added == 0 ? null : count + added);
            whileUpTags = watchedWhileUp.size() == writers ? whileUpTags : null;
        }
    }

    private void add(KeyEntry entry) {
        if (entry.lifetime().expiresMillis() != Lifetime.NEVER) {
            expiring.add(new Key(entry.lifetime().expiresMillis(), entry.key()));
            expiringByAge.add(new Key(entry.timestamp(), entry.key()));
        }
        if (entry.lifetime().isWhileUp()) {
            whileUp.computeIfAbsent(entry.writer(), any -> new TreeSet<>()).add(entry.key());
        }
        addToHash(entry, 1);
    }

    private void remove(KeyEntry entry) {
        expiring.remove(new Key(entry.lifetime().expiresMillis(), entry.key()));
        TreeSet<String> keys = whileUp.get(entry.writer());
        if (keys != null && keys.remove(entry.key()) && keys.isEmpty()) {
            whileUp.remove(entry.writer());
        }
        expiringByAge.remove(new Key(entry.timestamp(), entry.key()));
        addToHash(entry, -1);
    }

    private void addToHash(KeyEntry entry, int sign) {
        if (entry.isForClients()) {
            long write = Hash.combine(entry.id().hash(), entry.timestamp());
            long hash = sign * Hash.combine(Hash.of(entry.key()), write);
            if (entry.lifetime().isPermanent()) {
                permanentHash += hash;
            } else {
                temporaryHash += hash;
            }
        }
    }

    /// @param timestamp the highest one of the map
    ViewSummary summary(long timestamp) {
        if (whileUpTags == null) {
            whileUpTags = new TreeSet<>(watchedWhileUp.navigableKeySet());
        }
        long oldest =
                expiringByAge.isEmpty() ? Long.MAX_VALUE : expiringByAge.first().time();
        return new ViewSummary(timestamp, permanentHash, temporaryHash, nextExpiry(), oldest, whileUpTags);
    }

    /// The lowest timestamp that at most this many tombstones exceed.
    long beforeNewestTombstones(int count) {
        return tombstones.size() <= count
                ? 0
                : tombstones.descendingKeySet().stream()
                        .skip(count)
                        .findFirst()
                        .orElseThrow()
                        .timestamp();
    }

    /// The tombstones before this timestamp that a call has already found at least `keepNanos` ago.
    Stream<KeyEntry> removableTombstones(long timestamp, long nanos, long keepNanos) {
        Long shared = nanos;
        return tombstones.keySet().stream()
                .takeWhile(each -> each.timestamp() < timestamp)
                .filter(each -> keepNanos == 0 || nanos - tombstones.computeIfAbsent(each, _ -> shared) >= keepNanos);
    }

    /// When the next entry expires, or [Lifetime#NEVER].
    long nextExpiry() {
        return expiring.isEmpty() ? Lifetime.NEVER : expiring.first().time();
    }

    long nextExpiryAfter(long millis) {
        Key next = expiring.ceiling(new Key(millis + 1, ""));
        return next == null ? Lifetime.NEVER : next.time();
    }

    /// The keys that this change of the time can delete, hide, or show again.
    List<String> affectedBy(ExpiryTime before, ExpiryTime after) {
        long from = Math.max(after.certainMillis(), Math.min(before.nowMillis(), after.nowMillis()));
        long to = Math.max(before.nowMillis(), after.nowMillis());
        List<String> keys = new ArrayList<>();
        expiring.headSet(new Key(after.certainMillis() + 1, "")).forEach(each -> keys.add(each.key()));
        expiring.subSet(new Key(from + 1, ""), new Key(to + 1, "")).forEach(each -> keys.add(each.key()));
        return keys;
    }

    /// The keys that exist only while this writer is a member.
    List<String> whileUp(Origin writer) {
        TreeSet<String> keys = whileUp.get(writer);
        return keys == null ? List.of() : List.copyOf(keys);
    }
}
