package dev.rumor.state.entry;

import dev.rumor.protocol.log.Hash;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An immutable sorted map of entries. A change returns a new map, which shares most of its nodes with the old
/// one. Other threads can therefore read without locks, and always see all changes of a record or none.
///
/// This is an AVL tree (Adelson-Velsky and Landis, 1962). Each node also knows the sums over its subtree.
public final class Entries {

    public static final Entries EMPTY = new Entries();

    private final KeyEntry entry;
    private final long entryHash;
    private final Entries left;
    private final Entries right;
    private final int height;
    private final int size;
    private final int tombstones;
    private final long cost;
    private final long memory;
    private final long derivedMemory;
    private final long hash;

    private Entries() {
        entry = null;
        entryHash = 0;
        left = this;
        right = this;
        height = 0;
        size = 0;
        tombstones = 0;
        cost = 0;
        memory = 0;
        derivedMemory = 0;
        hash = 0;
    }

    private Entries(KeyEntry entry, long entryHash, long entryMemory, long entryDerived, Entries left, Entries right) {
        this.entry = entry;
        this.entryHash = entryHash;
        this.left = left;
        this.right = right;
        height = Math.max(left.height, right.height) + 1;
        size = left.size + right.size + 1;
        tombstones = left.tombstones + right.tombstones + (entry.isTombstone() ? 1 : 0);
        cost = left.cost + right.cost + entry.cost();
        memory = left.memory + right.memory + entryMemory;
        derivedMemory = left.derivedMemory + right.derivedMemory + entryDerived;
        hash = left.hash + right.hash + entryHash;
    }

    int height() {
        return height;
    }

    public int size() {
        return size;
    }

    public int tombstones() {
        return tombstones;
    }

    /// The number of entries that are not tombstones.
    public int keys() {
        return size - tombstones;
    }

    /// The size of the entries, see [Limits#maxBytes].
    public long cost() {
        return cost;
    }

    /// See [KeyEntry#memory].
    public long memory() {
        return memory;
    }

    /// See [KeyEntry#derivedMemory()].
    public long derivedMemory() {
        return derivedMemory;
    }

    /// A hash of all keys and their writes. It does not depend on lifetimes, because nodes apply them at
    /// different times.
    public long hash() {
        return hash;
    }

    /// The part of [#hash()] that this entry contributes.
    public static long hash(KeyEntry entry) {
        long version = Hash.combine(Hash.of(entry.key()), entry.timestamp());
        return Hash.combine(
                Hash.combine(version, entry.id().hash()), entry.writes().hash());
    }

    /// @param to see [KeyRange]
    public KeyRange range(String from, String to) {
        long end = to.equals(KeyRange.OPEN) ? hash : hashBefore(to);
        return new KeyRange(from, to, end - hashBefore(from));
    }

    private long hashBefore(String key) {
        long sum = 0;
        Entries node = this;
        while (node != EMPTY) {
            boolean isBefore = node.entry.key().compareTo(key) < 0;
            sum += isBefore ? node.left.hash + node.entryHash : 0;
            node = isBefore ? node.right : node.left;
        }
        return sum;
    }

    /// The number of entries with a lower key.
    public int countBefore(String key) {
        int count = 0;
        Entries node = this;
        while (node != EMPTY) {
            boolean isBefore = node.entry.key().compareTo(key) < 0;
            count += isBefore ? node.left.size + 1 : 0;
            node = isBefore ? node.right : node.left;
        }
        return count;
    }

    /// The entry that follows the given number of others.
    public KeyEntry at(int index) {
        Entries node = this;
        int rest = index;
        while (rest != node.left.size) {
            boolean isLeft = rest < node.left.size;
            rest -= isLeft ? 0 : node.left.size + 1;
            node = isLeft ? node.left : node.right;
        }
        return node.entry;
    }

    /// Returns null if there is no entry.
    public KeyEntry get(String key) {
        Entries node = this;
        while (node != EMPTY) {
            int order = key.compareTo(node.entry.key());
            if (order == 0) {
                return node.entry;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    /// Returns null if there is no [visible][KeyEntry#isVisible] entry.
    public KeyEntry getVisible(String key) {
        KeyEntry found = get(key);
        return found != null && found.isVisible() ? found : null;
    }

    /// All entries whose keys have this prefix, sorted by key.
    public List<KeyEntry> list(String prefix) {
        List<KeyEntry> entries = new ArrayList<>();
        collect(prefix, entries);
        return entries;
    }

    /// Like [#list], but finds each entry when the caller needs it.
    public Stream<KeyEntry> stream(String prefix) {
        return stream(prefix, prefix);
    }

    /// Skips the keys before `from` without visiting them.
    public Stream<KeyEntry> stream(String prefix, String from) {
        return IntStream.range(countBefore(from.compareTo(prefix) > 0 ? from : prefix), size)
                .mapToObj(this::at)
                .takeWhile(entry -> entry.key().startsWith(prefix));
    }

    private void collect(String prefix, List<KeyEntry> entries) {
        if (this == EMPTY) {
            return;
        }
        boolean matches = entry.key().startsWith(prefix);
        int order = entry.key().compareTo(prefix);
        if (order > 0) {
            left.collect(prefix, entries);
        }
        if (matches) {
            entries.add(entry);
        }
        if (matches || order < 0) {
            right.collect(prefix, entries);
        }
    }

    /// All entries between two keys, see [KeyRange].
    public List<KeyEntry> list(String from, String to) {
        int end = to.equals(KeyRange.OPEN) ? size : countBefore(to);
        return IntStream.range(countBefore(from), end).mapToObj(this::at).toList();
    }

    /// Much faster than adding the entries one by one.
    ///
    /// @param sorted entries with different keys
    public static Entries of(List<KeyEntry> sorted) {
        if (sorted.isEmpty()) {
            return EMPTY;
        }
        int middle = sorted.size() / 2;
        KeyEntry entry = sorted.get(middle);
        return new Entries(
                entry,
                hash(entry),
                entry.memory(),
                entry.derivedMemory(),
                of(sorted.subList(0, middle)),
                of(sorted.subList(middle + 1, sorted.size())));
    }

    /// Adds an entry, or replaces the one with the same key.
    public Entries with(KeyEntry added) {
        if (this == EMPTY) {
            return new Entries(added, hash(added), added.memory(), added.derivedMemory(), EMPTY, EMPTY);
        }
        int order = added.key().compareTo(entry.key());
        if (order == 0) {
            return new Entries(added, hash(added), added.memory(), added.derivedMemory(), left, right);
        }
        return order < 0 ? balance(left.with(added), right) : balance(left, right.with(added));
    }

    public Entries without(String key) {
        if (this == EMPTY) {
            return this;
        }
        int order = key.compareTo(entry.key());
        if (order < 0) {
            return balance(left.without(key), right);
        }
        if (order > 0) {
            return balance(left, right.without(key));
        }
        if (right == EMPTY) {
            return left;
        }
        Entries next = right;
        while (next.left != EMPTY) {
            next = next.left;
        }
        return next.balance(left, right.without(next.entry.key()));
    }

    /// Returns this node with other subtrees, whose heights differ by at most 2.
    private Entries balance(Entries newLeft, Entries newRight) {
        if (newLeft.height > newRight.height + 1) {
            Entries top = newLeft.left.height >= newLeft.right.height ? newLeft : newLeft.rotateLeft();
            return top.withChildren(top.left, withChildren(top.right, newRight));
        }
        if (newRight.height > newLeft.height + 1) {
            Entries top = newRight.right.height >= newRight.left.height ? newRight : newRight.rotateRight();
            return top.withChildren(withChildren(newLeft, top.left), top.right);
        }
        return withChildren(newLeft, newRight);
    }

    private Entries rotateLeft() {
        return right.withChildren(withChildren(left, right.left), right.right);
    }

    private Entries rotateRight() {
        return left.withChildren(left.left, withChildren(left.right, right));
    }

    private Entries withChildren(Entries newLeft, Entries newRight) {
        return new Entries(
                entry,
                entryHash,
                memory - left.memory - right.memory,
                derivedMemory - left.derivedMemory - right.derivedMemory,
                newLeft,
                newRight);
    }
}
