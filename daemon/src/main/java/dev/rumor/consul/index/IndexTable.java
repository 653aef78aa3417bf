package dev.rumor.consul.index;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The counter of this daemon, and the version in which it last served each key, row and result. A key has its
/// name as id, and everything else a number.
///
/// The table forgets the least recently read versions. This is safe: an unknown version counts as changed.
final class IndexTable {

    record Content(long counter, List<Map.Entry<Object, ContentVersion>> versions) {}

    private record Numbered(long snapshot, long number) {}

    private static final int ROW_BYTES = 128;
    private static final int KEY_BYTES = 192;

    private final long maxBytes;
    private final LinkedHashMap<Object, ContentVersion> versions = new LinkedHashMap<>(16, 0.75f, true);
    private final TreeSet<String> keysWithValue = new TreeSet<>();
    private final Map<Indexes.Source, Numbered> latest = new EnumMap<>(Indexes.Source.class);
    private long bytes;
    private long counter;
    private long creations;

    IndexTable(Content content, long maxBytes) {
        this.maxBytes = maxBytes;
        this.counter = content.counter();
        content.versions().forEach(each -> put(each.getKey(), each.getValue()));
    }

    /// All changes that are found in one snapshot share a number, so reads alone do not advance the counter.
    synchronized long numberOf(Indexes.Source source, long snapshot) {
        Numbered last = latest.get(source);
        if (last == null || last.snapshot() != snapshot) {
            last = new Numbered(snapshot, ++counter);
            latest.put(source, last);
        }
        return last.number();
    }

    /// A number below those of all later snapshots of the keys.
    synchronized long numberOfWrite() {
        latest.remove(Indexes.Source.KEYS);
        return ++counter;
    }

    synchronized @Nullable ContentVersion get(Object id) {
        return versions.get(id);
    }

    synchronized void put(Object id, ContentVersion version) {
        ContentVersion old = versions.put(id, version);
        bytes += old == null ? size(id) : 0;
        creations += old == null || old.created() != version.created() ? 1 : 0;
        if (id instanceof String key) {
            if (version.hash() == Numbering.ABSENT) {
                keysWithValue.remove(key);
            } else {
                keysWithValue.add(key);
            }
        }
        while (bytes > maxBytes) {
            Object oldest = versions.pollFirstEntry().getKey();
            bytes -= size(oldest);
            if (oldest instanceof String key) {
                keysWithValue.remove(key);
            }
        }
    }

    synchronized boolean hasRoom(Object id) {
        return bytes + size(id) <= maxBytes;
    }

    static long size(Object id) {
        return id instanceof String key ? KEY_BYTES + 2L * key.length() : ROW_BYTES;
    }

    synchronized List<String> keysWithValue(String prefix) {
        List<String> keys = new ArrayList<>();
        for (String key : keysWithValue.tailSet(prefix)) {
            if (!key.startsWith(prefix)) {
                break;
            }
            keys.add(key);
        }
        return keys;
    }

    synchronized long counter() {
        return counter;
    }

    /// Grows with each new `CreateIndex`.
    synchronized long creations() {
        return creations;
    }

    synchronized Content content() {
        return new Content(
                counter, versions.entrySet().stream().map(Map.Entry::copyOf).toList());
    }
}
