package dev.rumor.state.map;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The keys and the buckets of deletions that have changed since the last commit began.
@NullMarked
public final class UnsavedKeys {

    /// The heap for an element of the set, and for the nodes that a change replaces in the tree.
    private static final int KEY_BYTES = 256;

    private final Set<String> keys = new LinkedHashSet<>();
    private final Set<Integer> buckets = new TreeSet<>();
    private boolean areAll;
    private long memory;

    public static UnsavedKeys all() {
        UnsavedKeys all = new UnsavedKeys();
        all.areAll = true;
        return all;
    }

    void add(String key, long entryMemory) {
        memory += KEY_BYTES + entryMemory;
        if (!areAll) {
            keys.add(key);
        }
    }

    void addBuckets(List<Integer> indexes) {
        buckets.addAll(indexes);
    }

    Set<Integer> buckets() {
        return buckets;
    }

    void cleared(long mapMemory) {
        memory += mapMemory;
        areAll = true;
        keys.clear();
    }

    /// Adds later changes. Keys that come and go must not make the set larger than the map.
    public void addAll(UnsavedKeys later, int mapSize) {
        keys.addAll(later.keys);
        buckets.addAll(later.buckets);
        if (areAll || later.areAll || keys.size() > 2L * mapSize + 1_000) {
            cleared(0);
        }
    }

    public boolean isEmpty() {
        return keys.isEmpty() && buckets.isEmpty() && !areAll;
    }

    /// An upper limit for the size of the next commit, and for the replaced entries that the current one retains.
    public long memory() {
        return memory;
    }

    boolean areAll() {
        return areAll;
    }

    /// The store is fastest with sorted keys, and its thread sorts them.
    List<String> keys() {
        return keys.stream().sorted().toList();
    }
}
