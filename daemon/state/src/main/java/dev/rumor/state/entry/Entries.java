package dev.rumor.state.entry;

import dev.rumor.protocol.log.Hash;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// An immutable sorted map of entries. A change returns a new map, which shares most of its nodes with the old
/// one. Other threads can therefore read without locks, and always see all changes of a record or none.
///
/// This is a B+ tree (Comer, "The Ubiquitous B-Tree", 1979), because a node for each entry would be larger than the
/// entry. Each node also knows the sums over its subtree.
public final class Entries {

    public static final Entries EMPTY = node(new KeyEntry[0], null);

    private static final int MAX_WIDTH = 32;

    /// Less than half, so that a key that comes and goes does not divide and join a node each time.
    private static final int MIN_WIDTH = 12;

    /// The entries of a leaf, or the first entry of each child.
    private final KeyEntry[] entries;

    /// Null in a leaf.
    private final Entries[] children;

    private final Sums sums;

    private record Sums(int size, int tombstones, long cost, long memory, long saving, long derived, long hash) {
        static final Sums NONE = new Sums(0, 0, 0, 0, 0, 0, 0);

        static Sums of(KeyEntry entry) {
            return new Sums(
                    1,
                    entry.isTombstone() ? 1 : 0,
                    entry.cost(),
                    entry.memory(),
                    entry.saving(),
                    entry.derivedMemory(),
                    Entries.hash(entry));
        }

        Sums replace(Sums removed, Sums added) {
            return new Sums(
                    size - removed.size + added.size,
                    tombstones - removed.tombstones + added.tombstones,
                    cost - removed.cost + added.cost,
                    memory - removed.memory + added.memory,
                    saving - removed.saving + added.saving,
                    derived - removed.derived + added.derived,
                    hash - removed.hash + added.hash);
        }
    }

    private Entries(KeyEntry[] entries, Entries[] children, Sums sums) {
        this.entries = entries;
        this.children = children;
        this.sums = sums;
    }

    private static Entries node(KeyEntry[] entries, Entries[] children) {
        Sums sums = Sums.NONE;
        for (int k = 0; k < entries.length; k++) {
            sums = sums.replace(Sums.NONE, children == null ? Sums.of(entries[k]) : children[k].sums);
        }
        return new Entries(entries, children, sums);
    }

    private static Entries parentOf(Entries[] children, Sums sums) {
        KeyEntry[] first = new KeyEntry[children.length];
        Arrays.setAll(first, k -> children[k].entries[0]);
        return new Entries(first, children, sums);
    }

    int height() {
        return children == null ? 1 : children[0].height() + 1;
    }

    public int size() {
        return sums.size;
    }

    public int tombstones() {
        return sums.tombstones;
    }

    /// The number of entries that are not tombstones.
    public int keys() {
        return size() - tombstones();
    }

    /// The size of the entries, see [Limits#maxBytes].
    public long cost() {
        return sums.cost;
    }

    /// See [KeyEntry#memory].
    public long memory() {
        return sums.memory;
    }

    /// See [KeyEntry#saving()].
    public long saving() {
        return sums.saving;
    }

    /// See [KeyEntry#derivedMemory()].
    public long derivedMemory() {
        return sums.derived;
    }

    /// A hash of all keys and their writes. It does not depend on lifetimes, because nodes apply them at
    /// different times.
    public long hash() {
        return sums.hash;
    }

    /// The part of [#hash()] that this entry contributes.
    public static long hash(KeyEntry entry) {
        long version = Hash.combine(Hash.of(entry.key()), entry.timestamp());
        return Hash.combine(
                Hash.combine(version, entry.id().hash()), entry.writes().hash());
    }

    /// @param to see [KeyRange]
    public KeyRange range(String from, String to) {
        long end = to.equals(KeyRange.OPEN) ? hash() : hashBefore(to);
        return new KeyRange(from, to, end - hashBefore(from));
    }

    /// The index of the last of [#entries] that does not follow the key, or -1.
    private int floor(String key) {
        int low = 0;
        int high = entries.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (entries[middle].key().compareTo(key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low - 1;
    }

    private boolean isAt(int index, String key) {
        return index >= 0 && entries[index].key().equals(key);
    }

    private long sumBefore(String key, ToLongFunction<KeyEntry> ofEntry, ToLongFunction<Entries> ofChild) {
        int index = floor(key);
        long sum = 0;
        for (int k = 0; k < index; k++) {
            sum += children == null ? ofEntry.applyAsLong(entries[k]) : ofChild.applyAsLong(children[k]);
        }
        if (index < 0 || isAt(index, key)) {
            return sum;
        }
        return children == null
                ? sum + ofEntry.applyAsLong(entries[index])
                : sum + children[index].sumBefore(key, ofEntry, ofChild);
    }

    private long hashBefore(String key) {
        return sumBefore(key, entry -> hash(entry), child -> child.sums.hash);
    }

    /// The number of entries with a lower key.
    public int countBefore(String key) {
        return (int) sumBefore(key, _ -> 1, Entries::size);
    }

    /// The entry that follows the given number of others.
    public KeyEntry at(int index) {
        Entries node = this;
        int rest = index;
        while (node.children != null) {
            int child = 0;
            while (rest >= node.children[child].size()) {
                rest -= node.children[child++].size();
            }
            node = node.children[child];
        }
        return node.entries[rest];
    }

    /// Returns null if there is no entry.
    public KeyEntry get(String key) {
        for (Entries node = this; ; ) {
            int index = node.floor(key);
            if (index < 0 || node.children == null) {
                return node.isAt(index, key) ? node.entries[index] : null;
            }
            node = node.children[index];
        }
    }

    /// Returns null if there is no [visible][KeyEntry#isVisible] entry.
    public KeyEntry getVisible(String key) {
        KeyEntry found = get(key);
        return found != null && found.isVisible() ? found : null;
    }

    /// All entries whose keys have this prefix, sorted by key.
    public List<KeyEntry> list(String prefix) {
        List<KeyEntry> found = new ArrayList<>();
        collect(prefix, found);
        return found;
    }

    /// Like [#list], but finds each entry when the caller needs it.
    public Stream<KeyEntry> stream(String prefix) {
        return stream(prefix, prefix);
    }

    /// Skips the keys before `from` without visiting them.
    public Stream<KeyEntry> stream(String prefix, String from) {
        return IntStream.range(countBefore(from.compareTo(prefix) > 0 ? from : prefix), size())
                .mapToObj(this::at)
                .takeWhile(entry -> entry.key().startsWith(prefix));
    }

    private void collect(String prefix, List<KeyEntry> found) {
        int floor = floor(prefix);
        for (int k = Math.max(0, floor); k < entries.length; k++) {
            boolean matches = entries[k].key().startsWith(prefix);
            if (!matches && k > floor) {
                return;
            } else if (children != null) {
                children[k].collect(prefix, found);
            } else if (matches) {
                found.add(entries[k]);
            }
        }
    }

    /// All entries between two keys, see [KeyRange].
    public List<KeyEntry> list(String from, String to) {
        int end = to.equals(KeyRange.OPEN) ? size() : countBefore(to);
        return IntStream.range(countBefore(from), end).mapToObj(this::at).toList();
    }

    /// Much faster than adding the entries one by one.
    ///
    /// @param sorted entries with different keys
    public static Entries of(List<KeyEntry> sorted) {
        return node(sorted.toArray(new KeyEntry[0]), null).asRoot();
    }

    /// Adds an entry, or replaces the one with the same key.
    public Entries with(KeyEntry added) {
        return change(added.key(), added).asRoot();
    }

    public Entries without(String key) {
        return change(key, null).asRoot();
    }

    private Entries asRoot() {
        Entries root = this;
        while (root.entries.length > MAX_WIDTH) {
            root = parentOf(root.divide(), sums);
        }
        return root.children != null && root.children.length == 1 ? root.children[0] : root;
    }

    /// The result can be too wide or too narrow.
    ///
    /// @param added null to remove the key
    private Entries change(String key, KeyEntry added) {
        int index = floor(key);
        if (children != null) {
            int child = Math.max(0, index);
            return withChild(child, children[child].change(key, added));
        }
        boolean exists = isAt(index, key);
        KeyEntry[] inserted = added == null ? EMPTY.entries : new KeyEntry[] {added};
        return new Entries(
                splice(entries, exists ? index : index + 1, index + 1, inserted),
                null,
                sums.replace(exists ? Sums.of(entries[index]) : Sums.NONE, added == null ? Sums.NONE : Sums.of(added)));
    }

    private Entries withChild(int index, Entries child) {
        Entries[] changed = children.clone();
        changed[index] = child;
        int width = child.entries.length;
        boolean keepsShape = width >= MIN_WIDTH && width <= MAX_WIDTH && child.entries[0] == entries[index];
        Sums next = sums.replace(children[index].sums, child.sums);
        return keepsShape ? new Entries(entries, changed, next) : parentOf(balance(changed, index), next);
    }

    /// Divides this node if it is too wide, or joins it with a neighbour if it is too narrow.
    private static Entries[] balance(Entries[] nodes, int index) {
        if (nodes[index].entries.length >= MIN_WIDTH) {
            return splice(nodes, index, index + 1, nodes[index].divide());
        }
        int first = Math.max(0, index - 1);
        Entries left = nodes[first];
        Entries right = nodes[first + 1];
        Entries joined = new Entries(
                splice(right.entries, 0, 0, left.entries),
                left.children == null ? null : splice(right.children, 0, 0, left.children),
                left.sums.replace(Sums.NONE, right.sums));
        return splice(nodes, first, first + 2, joined.divide());
    }

    /// Returns as few nodes as possible, of equal width.
    private Entries[] divide() {
        if (entries.length <= MAX_WIDTH) {
            return new Entries[] {this};
        }
        Entries[] parts = new Entries[Math.ceilDiv(entries.length, MAX_WIDTH)];
        Sums rest = sums;
        for (int k = 0; k < parts.length; k++) {
            int from = (int) ((long) entries.length * k / parts.length);
            int to = (int) ((long) entries.length * (k + 1) / parts.length);
            KeyEntry[] part = Arrays.copyOfRange(entries, from, to);
            Entries[] below = children == null ? null : Arrays.copyOfRange(children, from, to);
            parts[k] = to < entries.length ? node(part, below) : new Entries(part, below, rest);
            rest = rest.replace(parts[k].sums, Sums.NONE);
        }
        return parts;
    }

    /// Returns a copy in which `inserted` replaces the elements between two indexes.
    private static <T> T[] splice(T[] array, int from, int to, T[] inserted) {
        T[] result = Arrays.copyOf(array, array.length - (to - from) + inserted.length);
        System.arraycopy(inserted, 0, result, from, inserted.length);
        System.arraycopy(array, to, result, from + inserted.length, array.length - to);
        return result;
    }
}
