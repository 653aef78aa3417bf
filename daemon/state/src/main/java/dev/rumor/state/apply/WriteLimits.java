package dev.rumor.state.apply;

import dev.rumor.protocol.log.Origin;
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
import org.jspecify.annotations.Nullable;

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
    private long diskCapacity = Limits.UNLIMITED;
    private @Nullable Origin writer;

    private MemberHeaps others = MemberHeaps.NONE;

    /// The last result of [#others(long)], because most writes do not change the derived memory.
    private Map.Entry<Long, MemberHeaps> lastOthers = Map.entry(0L, others);

    WriteLimits(StateMap map, Limits limits) {
        this.map = map;
        this.limits = limits;
    }

    void setWriter(Origin own) {
        writer = own;
    }

    public void setCapacities(long disk, MemberHeaps heaps) {
        diskCapacity = disk;
        others = heaps;
        lastOthers = Map.entry(0L, heaps);
    }

    /// The memory of the map that counts against the capacities.
    public long memory() {
        return map.entries().memory();
    }

    /// The size of the grown map without [KeyEntry#saving()], which the disk does not have.
    private long fullSize(Growth total) {
        return map.entries().memory() + map.entries().saving() + total.memory() + total.saving();
    }

    private long derived(Growth total) {
        return map.entries().derivedMemory() + total.derived();
    }

    /// The smallest capacity that limits writes, and the name of its member; an empty name for this node.
    public Map.Entry<Long, String> smallest() {
        return smallest(Growth.NONE);
    }

    private Map.Entry<Long, String> smallest(Growth total) {
        long derived = derived(total);
        long own = ownCapacity(total) + limits.withDerived(derived).capacity() - limits.capacity();
        return lower(own, others(derived).capacity(memory()));
    }

    /// The capacity of the disk is converted to the memory at which such keys fill it.
    private long ownCapacity(Growth total) {
        long memory = memory() + total.memory();
        double share = memory <= 0 || diskCapacity == Limits.UNLIMITED ? 1 : (double) memory / fullSize(total);
        return Math.min(limits.capacity(), (long) (diskCapacity * share));
    }

    /// Like [#smallest()] for [Limits#maxMemory].
    private Map.Entry<Long, String> tightest(Growth total) {
        long derived = derived(total);
        return lower(limits.withDerived(derived).maxMemory(), others(derived).maxMemory(memory()));
    }

    private static String describe(String member) {
        return member.isEmpty() ? "this node" : "the member " + member;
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

    /// Returns an empty string if the changes are allowed. Deletions of known keys without a message are always
    /// allowed, and so are changes that enlarge nothing, [SystemKeys] and the undo of a rollout.
    String findProblem(Collection<Change> changes, Attributes ofRecord) {
        Entries entries = map.entries();
        Growth growth = Growth.NONE;
        Growth ofUnknownKeys = Growth.NONE;
        boolean hasValues = false;
        for (Change change : changes) {
            KeyEntry entry = entries.get(change.key());
            Rank rank = change.attributes().rank();
            if (SystemKeys.contains(change.key()) || rank != null && rank.isUndo()) {
                continue;
            }
            hasValues |= change.value() != null;
            if (entry == null && change.value() == null) {
                ofUnknownKeys = ofUnknownKeys.plus(Growth.of(change, ofRecord, null, writer));
            } else {
                growth = growth.plus(Growth.of(change, ofRecord, entry, writer));
            }
        }
        Growth total = growth.plus(reserved);
        if (growth.keys() > 0 && entries.keys() + total.keys() > limits.maxKeys()) {
            return "the limit of " + limits.maxKeys() + " keys is reached; " + SOLUTION;
        }
        if (growth.bytes() > 0 && entries.cost() + total.bytes() > limits.maxBytes()) {
            return "the limit of " + limits.maxBytes() + " bytes for all keys and values is reached; " + SOLUTION;
        }
        String problem = growth.bytes() > 0 && growth.memory() > 0 ? findProblemOfCapacity(total) : "";
        Growth all = growth.plus(ofUnknownKeys);
        if (problem.isEmpty() && ofUnknownKeys.bytes() > 0 && all.bytes() > 0) {
            problem = findProblemOfTombstones(ofUnknownKeys.memory(), all.plus(reserved));
        }
        if (problem.isEmpty()
                && all.memory() > 0
                && (hasValues || !ofRecord.message().isEmpty())) {
            problem = findProblemOfMaxMemory(all.plus(reserved), hasValues ? SOLUTION : "omit the message");
        }
        return problem;
    }

    /// For [SystemKeys] that clients can add in any number.
    public String findProblemOfCapacity(List<Draft> drafts) {
        long growth = 0;
        long derived = 0;
        for (Draft draft : drafts) {
            KeyEntry entry = map.find(draft.key());
            growth += KeyEntry.memory(draft.key(), draft.value(), draft.attributes());
            growth -= entry == null ? 0 : entry.memory();
            derived += KeyEntry.derivedMemory(draft.key(), draft.value()) - (entry == null ? 0 : entry.derivedMemory());
        }
        return growth > 0 ? findProblemOfCapacity(reserved.plus(new Growth(0, 0, growth, derived, 0))) : "";
    }

    private String findProblemOfCapacity(Growth total) {
        long memory = memory() + total.memory();
        Map.Entry<Long, String> smallest = smallest(total);
        long capacity = smallest.getKey();
        String member = smallest.getValue();
        if (memory > capacity) {
            String ownRemedy = ownCapacity(total) < limits.capacity()
                    ? "free space, because its disk is too full"
                    : "give this node a larger heap (-Xmx) or --key-capacity";
            return member.isEmpty()
                    ? "this node has a capacity of " + capacity + " bytes for keys and values, and they would need "
                            + memory + "; " + SOLUTION + ", or " + ownRemedy
                    : "the member " + member + " has a capacity of " + capacity + " bytes for keys and values, and "
                            + "they would need " + memory + "; " + SOLUTION + ", give " + member + " a larger heap "
                            + "(-Xmx) or --key-capacity, or start this node with --ignore-capacity-of " + member;
        }
        return "";
    }

    /// Further writers, lifetimes and the messages of deletions can exceed the capacity, but must leave room for
    /// another writer to delete all keys. The full size of a key includes that room.
    private String findProblemOfMaxMemory(Growth total, String solution) {
        long room = (map.entries().keys() + total.keys()) * KeyEntry.WRITER_BYTES;
        long needed = Math.min(memory() + total.memory() + room, fullSize(total));
        if (needed <= smallest(total).getKey()) {
            return ""; // the usual write does not visit all members
        }
        Map.Entry<Long, String> tightest = tightest(total);
        return needed <= tightest.getKey()
                ? ""
                : describe(tightest.getValue()) + " can hold " + tightest.getKey() + " bytes, and the keys would need "
                        + needed + " with their messages, lifetimes and further writers; " + solution
                        + ", or give it a larger heap (-Xmx) or --key-capacity";
    }

    /// The deletion of an unknown key adds a tombstone. These can use half of the capacity in addition, but must
    /// leave each member room for the writes that always pass. If values have taken that memory, the tombstones
    /// still have [Limits#tombstoneReserve].
    private String findProblemOfTombstones(long added, Growth total) {
        long memory = memory() + total.memory();
        Map.Entry<Long, String> tightest = tightest(total);
        Map.Entry<Long, String> smallest = smallest(total);
        long ofMaxMemory = tightest.getKey() - tightest.getKey() / 16;
        long limit = Math.min(ofMaxMemory, smallest.getKey() + smallest.getKey() / 2);
        long maxMemory = Math.min(tightest.getKey(), 2 * smallest.getKey());
        long reserve = Limits.tombstoneReserve(maxMemory);
        long tombstones = map.entries().tombstones() * KeyEntry.COMPACT_BYTES;
        if (memory <= limit || tombstones + reserved.memory() + added <= reserve && memory <= maxMemory + reserve) {
            return "";
        }
        String member = (limit == ofMaxMemory ? tightest : smallest).getValue();
        return describe(member) + " has no memory to remember the deletion "
                + "of a key that does not exist; its limit is " + limit + " bytes; try again in a few seconds, or "
                + SOLUTION;
    }

    /// The record counts against the limits until [#finish], because clients can write faster than the disk.
    void reserve(StateRecord record) {
        Growth growth = Growth.NONE;
        long memory = 0;
        long valueMemory = 0;
        for (Change change : record.changes()) {
            growth = growth.plus(Growth.of(change, record.attributes(), map.find(change.key()), writer));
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
