package dev.rumor.state.sync;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.CopyTarget;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/// The map of another member, as that member reports it. It shares all equal entries with the map of this node.
final class ReportedMap implements CopyTarget {

    /// The memory of a key in the tree of entries and in the set of differing keys.
    private static final int KEY_BYTES = 52;

    private final String member;
    private final SortedSet<String> differingKeys = new TreeSet<>();
    private Entries entries;
    private MapProgress progress;

    /// Those of this node, unless the member has sent its own.
    private Deletions deletions;

    private boolean hasOtherDeletions;

    /// The entries of the map with which this one will be compared.
    private Entries previous = Entries.EMPTY;

    private Deletions previousDeletions = Deletions.NONE;

    private long memory;
    private long derivedMemory;

    ReportedMap(String member, StateMap own) {
        this.member = member;
        this.entries = own.entries();
        this.progress = own.progress();
        this.deletions = own.deletions();
    }

    /// A new member has no entries of its own, and must not need memory for two copies.
    void shareWith(ReportedMap other) {
        previous = other.entries;
        previousDeletions = other.deletions;
    }

    /// The heap that this map occupies in addition to the maps with which it shares entries.
    long memory() {
        return memory;
    }

    long derivedMemory() {
        return derivedMemory;
    }

    String member() {
        return member;
    }

    MapProgress progress() {
        return progress;
    }

    /// The keys in all ranges that differ from the map of this node.
    SortedSet<String> differingKeys() {
        return differingKeys;
    }

    boolean hasOtherDeletions() {
        return hasOtherDeletions;
    }

    /// Whether the member has anything that a second member would have to confirm.
    boolean differs() {
        return !differingKeys.isEmpty() || hasOtherDeletions;
    }

    @Override
    public Deletions deletions() {
        return deletions;
    }

    @Override
    public long applied(Origin origin) {
        return progress.of(origin).number();
    }

    @Override
    public Bucket share(int index, Bucket received) {
        return previousDeletions.share(index, received);
    }

    @Override
    public List<StateEvent> mergeDeletions(
            Map<Integer, Bucket> buckets, Collection<String> doubted, MapProgress other) {
        deletions = deletions.replacing(buckets);
        hasOtherDeletions = !buckets.isEmpty();
        return List.of();
    }

    @Override
    public Entries entries() {
        return entries;
    }

    @Override
    public List<StateEvent> merge(String from, String to, List<KeyEntry> content, MapProgress other) {
        Entries before = entries;
        for (KeyEntry own : entries.list(from, to)) {
            entries = entries.without(own.key());
            differingKeys.add(own.key());
        }
        for (KeyEntry received : content) {
            KeyEntry entry = share(share(received, previous), before);
            memory += KEY_BYTES + (entry == received ? entry.memory() : 0);
            derivedMemory += entry == received ? entry.derivedMemory() : 0;
            entries = entries.with(entry);
            differingKeys.add(entry.key());
        }
        return List.of();
    }

    private static KeyEntry share(KeyEntry entry, Entries others) {
        KeyEntry other = others.get(entry.key());
        return other != null && other.hasSameContent(entry) ? other : entry;
    }

    @Override
    public void advance(MapProgress other) {
        progress = other;
        previous = Entries.EMPTY;
        previousDeletions = Deletions.NONE;
    }
}
