package dev.rumor.state.apply;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.StateMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Refuses local writes that exceed a limit of this node, or the [heaps of the other members][MemberHeaps].
@NullMarked
public final class WriteLimits {

    private static final String SOLUTION = "delete keys that are not needed";

    /// A record that the map has not applied yet.
    ///
    /// @param memory that of the record itself
    /// @param valueMemory the part of it that its values occupy
    private record Unfinished(Growth growth, long memory, long valueMemory) {}

    private final StateMap map;
    private final Limits limits;

    /// By timestamp.
    private final TreeMap<Long, Unfinished> unfinished = new TreeMap<>();

    private Growth reserved = Growth.NONE;
    private long unfinishedMemory;
    private long unfinishedValueMemory;
    private long ownCapacity;
    private boolean allowsOldRelease;

    private MemberHeaps others = MemberHeaps.NONE;

    /// The last result of [#others(long)], because most writes do not change the derived memory.
    private Map.Entry<Long, MemberHeaps> lastOthers = Map.entry(0L, others);

    WriteLimits(StateMap map, Limits limits) {
        this.map = map;
        this.limits = limits;
        this.ownCapacity = limits.capacity();
    }

    public void setCapacities(long own, MemberHeaps heaps) {
        ownCapacity = own;
        others = heaps;
        lastOthers = Map.entry(0L, heaps);
    }

    /// @param allows whether a member runs a release before 0.5, or may return to one
    public void setAllowsOldRelease(boolean allows) {
        allowsOldRelease = allows;
    }

    /// The memory of the map that counts against the capacities. All members must agree on it, so the oldest release
    /// decides.
    public long memory() {
        return map.entries().memory() + (allowsOldRelease ? map.entries().saving() : 0);
    }

    private long memory(Growth growth) {
        return growth.memory() + (allowsOldRelease ? growth.saving() : 0);
    }

    /// The smallest capacity that limits writes, and the name of its member; an empty name for this node.
    public Map.Entry<Long, String> smallest() {
        return smallest(map.entries().derivedMemory());
    }

    private Map.Entry<Long, String> smallest(long derived) {
        long own = ownCapacity + limits.withDerived(derived).capacity() - limits.capacity();
        return lower(own, others(derived).capacity(memory()));
    }

    private MemberHeaps others(long derived) {
        if (lastOthers.getKey() != derived) {
            lastOthers = Map.entry(derived, others.withDerived(derived));
        }
        return lastOthers.getValue();
    }

    private static Map.Entry<Long, String> lower(long own, Optional<Map.Entry<Long, String>> other) {
        return other.filter(each -> each.getKey() < own).orElse(Map.entry(own, ""));
    }

    /// Returns an empty string if the changes are allowed. Changes that do not enlarge the map are always allowed,
    /// and so are [SystemKeys] and the undo of a rollout.
    String findProblem(Collection<Change> changes, Attributes ofRecord) {
        Entries entries = map.entries();
        Growth growth = Growth.NONE;
        long ofUnknownKeys = 0;
        for (Change change : changes) {
            KeyEntry entry = entries.get(change.key());
            Rank rank = change.attributes().rank();
            if (SystemKeys.contains(change.key()) || rank != null && rank.isUndo()) {
                continue;
            }
            if (entry == null && change.value() == null) {
                ofUnknownKeys += memory(Growth.of(change, ofRecord, null));
            } else {
                growth = growth.plus(Growth.of(change, ofRecord, entry));
            }
        }
        Growth total = growth.plus(reserved);
        if (growth.keys() > 0 && entries.keys() + total.keys() > limits.maxKeys()) {
            return "the limit of " + limits.maxKeys() + " keys is reached; " + SOLUTION;
        }
        if (growth.bytes() > 0 && entries.cost() + total.bytes() > limits.maxBytes()) {
            return "the limit of " + limits.maxBytes() + " bytes for all keys and values is reached; " + SOLUTION;
        }
        return findProblemOfMemory(
                memory(growth), ofUnknownKeys, memory() + memory(total), entries.derivedMemory() + total.derived());
    }

    /// For [SystemKeys] that clients can add in any number.
    public String findProblemOfCapacity(List<Draft> drafts) {
        long growth = 0;
        long derived = map.entries().derivedMemory() + reserved.derived();
        for (Draft draft : drafts) {
            KeyEntry entry = map.find(draft.key());
            growth += KeyEntry.memory(draft.key(), draft.value(), draft.attributes());
            growth -= entry == null ? 0 : entry.memory();
            derived += KeyEntry.derivedMemory(draft.key(), draft.value()) - (entry == null ? 0 : entry.derivedMemory());
        }
        return findProblemOfMemory(growth, 0, memory() + memory(reserved) + growth, derived);
    }

    private String findProblemOfMemory(long growth, long ofUnknownKeys, long memory, long derived) {
        Map.Entry<Long, String> smallest = smallest(derived);
        long capacity = smallest.getKey();
        String member = smallest.getValue();
        if (growth > 0 && memory > capacity) {
            String ownRemedy = ownCapacity < limits.capacity()
                    ? "free space, because its disk is too full"
                    : "give this node a larger heap (-Xmx) or --key-capacity";
            return member.isEmpty()
                    ? "this node has a capacity of " + capacity + " bytes for keys and values, and they would need "
                            + memory + "; " + SOLUTION + ", or " + ownRemedy
                    : "the member " + member + " has a capacity of " + capacity + " bytes for keys and values, and "
                            + "they would need " + memory + "; " + SOLUTION + ", give " + member + " a larger heap "
                            + "(-Xmx) or --key-capacity, or start this node with --ignore-capacity-of " + member;
        }
        return ofUnknownKeys > 0 && growth + ofUnknownKeys > 0
                ? findProblemOfTombstones(ofUnknownKeys, memory + ofUnknownKeys, derived)
                : "";
    }

    /// The deletion of an unknown key adds a tombstone. These can use half of the capacity in addition, but must
    /// leave each member room for the writes that always pass. If values have taken that memory, the tombstones
    /// still have [Limits#tombstoneReserve].
    private String findProblemOfTombstones(long added, long memory, long derived) {
        Map.Entry<Long, String> tightest =
                lower(limits.withDerived(derived).maxMemory(), others(derived).maxMemory(memory()));
        Map.Entry<Long, String> smallest = smallest(derived);
        long ofMaxMemory = tightest.getKey() - tightest.getKey() / 16;
        long limit = Math.min(ofMaxMemory, smallest.getKey() + smallest.getKey() / 2);
        long maxMemory = Math.min(tightest.getKey(), 2 * smallest.getKey());
        long reserve = Limits.tombstoneReserve(maxMemory);
        long each = allowsOldRelease ? KeyEntry.TOMBSTONE_BYTES : KeyEntry.COMPACT_BYTES;
        long tombstones = map.entries().tombstones() * each;
        if (memory <= limit || tombstones + memory(reserved) + added <= reserve && memory <= maxMemory + reserve) {
            return "";
        }
        String member = (limit == ofMaxMemory ? tightest : smallest).getValue();
        return (member.isEmpty() ? "this node" : "the member " + member) + " has no memory to remember the deletion "
                + "of a key that does not exist; its limit is " + limit + " bytes; try again in a few seconds, or "
                + SOLUTION + "; below the cluster version 0.5, also start or remove the absent members";
    }

    /// The record counts against the limits until [#finish], because clients can write faster than the disk.
    void reserve(StateRecord record) {
        Growth growth = Growth.NONE;
        long memory = 0;
        long valueMemory = 0;
        for (Change change : record.changes()) {
            growth = growth.plus(Growth.of(change, record.attributes(), map.find(change.key())));
            memory += KeyEntry.memory(change.key(), change.value(), Attributes.NONE);
            valueMemory += KeyEntry.memory(change.value());
        }
        finish(record); // timestamps repeat at their upper limit
        unfinished.put(record.timestamp(), new Unfinished(growth.withoutShrinking(), memory, valueMemory));
        reserved = reserved.plus(growth.withoutShrinking());
        unfinishedMemory += memory;
        unfinishedValueMemory += valueMemory;
    }

    void finish(StateRecord record) {
        Unfinished finished = unfinished.remove(record.timestamp());
        if (finished != null) {
            reserved = reserved.minus(finished.growth());
            unfinishedMemory -= finished.memory();
            unfinishedValueMemory -= finished.valueMemory();
        }
    }

    /// The memory of the records that the map has not applied yet.
    public long unfinishedMemory() {
        return unfinishedMemory;
    }

    public long unfinishedValueMemory() {
        return unfinishedValueMemory;
    }
}
