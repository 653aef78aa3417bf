package dev.rumor.state.entry;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/// The current value of a key, or a tombstone.
///
/// A map can have millions of entries, so the usual one is a single object beside its key and value. [#version] and
/// [#writes] create their results.
public final class KeyEntry {

    /// The [#cost()] of an entry in addition to its key and value. It covers the heap for any entry with one writer.
    private static final int OVERHEAD_BYTES = 400;

    /// A tombstone has no array for a value, and is in only one index.
    public static final int TOMBSTONE_BYTES = 330;

    /// The heap for an entry without [Extras]: 56 bytes for this object, 40 for the string, 12 in the tree, and up to
    /// 32 for the array of a value or the index of tombstones.
    public static final int COMPACT_BYTES = 140;

    /// The heap for [Extras] and [Attributes], without the encoded fields.
    private static final int ATTRIBUTES_BYTES = 64;

    /// The memory for each writer of a key after the first one.
    public static final int WRITER_BYTES = 56;

    /// The G1 garbage collector divides the heap into regions. The launcher sets this size.
    private static final int REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER_BYTES = 16;

    /// The fields that most entries do not need.
    ///
    /// @param isNewest whether [Writes#newest] begins with the version of the entry
    /// @param others the rest of that list, or null
    private record Extras(Lifetime lifetime, boolean isHidden, Attributes attributes, boolean isNewest, Write others) {
        static final Extras NONE = new Extras(Lifetime.PERMANENT, false, Attributes.NONE, true, null);
    }

    /// An element of a linked list of versions.
    private record Write(long timestamp, Origin writer, long number, Write next) {}

    private final String key;
    private final byte[] value;
    private final long timestamp;
    private final Origin writer;
    private final long number;
    private final long wallMillis;
    private final long writesUpTo;
    private final Extras extras;

    public KeyEntry(
            String key,
            WriteVersion version,
            long wallMillis,
            byte[] value,
            Lifetime lifetime,
            boolean isHidden,
            Writes writes,
            Attributes attributes) {
        this.key = key;
        this.value = value;
        this.timestamp = version.timestamp();
        this.writer = version.id().origin();
        this.number = version.id().number();
        this.wallMillis = wallMillis;
        this.writesUpTo = writes.upTo();
        List<WriteVersion> newest = writes.newest();
        boolean isNewest = !newest.isEmpty() && newest.getFirst().compareTo(version) == 0;
        Write others = null;
        for (int k = newest.size() - 1; k >= (isNewest ? 1 : 0); k--) {
            WriteVersion each = newest.get(k);
            others = new Write(each.timestamp(), each.id().origin(), each.id().number(), others);
        }
        Lifetime shared = lifetime.isPermanent() ? Lifetime.PERMANENT : lifetime;
        boolean isUsual = lifetime.isPermanent() && !isHidden && attributes.isEmpty() && isNewest && others == null;
        this.extras = isUsual ? Extras.NONE : new Extras(shared, isHidden, attributes, isNewest, others);
    }

    public static KeyEntry permanent(
            String key, WriteVersion version, long wallMillis, byte[] value, Writes writes, Attributes attributes) {
        return new KeyEntry(key, version, wallMillis, value, Lifetime.PERMANENT, false, writes, attributes);
    }

    public String key() {
        return key;
    }

    /// Null if the key is deleted. Do not change the array.
    public byte[] value() {
        return value;
    }

    public WriteVersion version() {
        return new WriteVersion(timestamp, id());
    }

    public StateRecordId id() {
        return new StateRecordId(writer, number);
    }

    public Origin writer() {
        return writer;
    }

    public long timestamp() {
        return timestamp;
    }

    /// When the value was written, in milliseconds since 1970, by the clock of its writer.
    public long wallMillis() {
        return wallMillis;
    }

    public Lifetime lifetime() {
        return extras.lifetime;
    }

    /// Whether the value is hidden because its writer is unreachable, see [Lifetime], or by an [ExpiryTime].
    public boolean isHidden() {
        return extras.isHidden;
    }

    public Attributes attributes() {
        return extras.attributes;
    }

    /// The latest writes of this key, including those that lost a conflict. A host can find their values in the log
    /// while they are retained.
    public Writes writes() {
        List<WriteVersion> newest = extras.isNewest ? List.of(version()) : List.of();
        newest = extras.others == null ? newest : new ArrayList<>(newest);
        for (Write each = extras.others; each != null; each = each.next) {
            newest.add(new WriteVersion(each.timestamp, new StateRecordId(each.writer, each.number)));
        }
        return new Writes(writesUpTo, newest);
    }

    /// Whether readers can see the value.
    public boolean isVisible() {
        return value != null && !isHidden();
    }

    public boolean isForClients() {
        return isVisible() && !SystemKeys.contains(key);
    }

    public boolean isTombstone() {
        return value == null;
    }

    public long cost() {
        return cost(key, value, attributes());
    }

    public static long cost(String key, byte[] value, Attributes attributes) {
        return (value == null ? TOMBSTONE_BYTES : OVERHEAD_BYTES + value.length)
                + key.length()
                + attributes.bytes().length;
    }

    /// The heap that this entry occupies, with its [DerivedMemory]. All members of a release compute the same value.
    public long memory() {
        return memory(key, value, attributes()) - saving() + otherWriters() * WRITER_BYTES;
    }

    /// The part of the full size that a compact entry does not need on the heap.
    public long saving() {
        return saving(key, value, lifetime(), attributes());
    }

    /// Lifetimes, ranks and system keys need further objects and indexes.
    public static long saving(String key, byte[] value, Lifetime lifetime, Attributes attributes) {
        if (!lifetime.isPermanent() || attributes.rank() != null || SystemKeys.contains(key)) {
            return 0;
        }
        int needed = COMPACT_BYTES + (attributes.isEmpty() ? 0 : ATTRIBUTES_BYTES) + (isLatin1(key) ? 0 : key.length());
        return Math.max(0, (value == null ? TOMBSTONE_BYTES : OVERHEAD_BYTES) - needed);
    }

    /// Any other string needs two bytes for each character.
    private static boolean isLatin1(String text) {
        for (int k = 0; k < text.length(); k++) {
            if (text.charAt(k) > 0xff) {
                return false;
            }
        }
        return true;
    }

    /// The part of [#memory()] for the objects that members decode from this entry.
    public long derivedMemory() {
        return derivedMemory(key, value);
    }

    public static long derivedMemory(String key, byte[] value) {
        return DerivedMemory.of(key, value);
    }

    public long otherWriters() {
        return extras.others == null ? 0 : writes().newest().size() - 1;
    }

    /// The heap for an entry with one writer, if it has no [#saving()].
    public static long memory(String key, byte[] value, Attributes attributes) {
        return cost(key, value, attributes)
                + (value == null ? 0 : unusedBytes(value.length))
                + DerivedMemory.of(key, value);
    }

    /// @param value null for a deleted key
    public static long memory(byte[] value) {
        return value == null ? 0 : value.length + unusedBytes(value.length);
    }

    /// An array never crosses the end of a region, and one of more than half a region gets whole regions. A value
    /// of 1 MiB therefore occupies 2 MiB.
    private static long unusedBytes(int length) {
        long bytes = (long) length + ARRAY_HEADER_BYTES;
        if (bytes < REGION_BYTES / 64) {
            return 0;
        }
        return bytes > REGION_BYTES / 2
                ? Math.floorMod(-bytes, REGION_BYTES)
                : REGION_BYTES / (REGION_BYTES / bytes) - bytes;
    }

    public boolean hasSameContent(KeyEntry other) {
        return key.equals(other.key)
                && version().equals(other.version())
                && wallMillis == other.wallMillis
                && writesUpTo == other.writesUpTo
                && extras.equals(other.extras)
                && Arrays.equals(value, other.value);
    }

    /// Equal entries share the array of their value, so this method never reads a large one.
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyEntry that && value == that.value && hasSameContent(that);
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + Long.hashCode(timestamp);
    }

    @Override
    public String toString() {
        return "KeyEntry" + List.of(key, version(), isTombstone() ? "deleted" : value.length, writesUpTo, extras);
    }

    /// Whether this write replaced `other` without knowing it. Nothing is lost if both have the same value, or
    /// if the other value had expired.
    public boolean conflictsWith(KeyEntry other) {
        boolean isExpired = other.isTombstone() && !other.lifetime().isPermanent();
        boolean isUndo = attributes().rank() != null
                && Rank.of(this).equals(Rank.of(other).undo());
        return (isUndo || !writes().covers(other.version())) && !isExpired && !Arrays.equals(value, other.value);
    }

    /// Positive if this write wins against another one of its key. The version decides, except for the writes of
    /// rollouts and repeated writes, which lose against concurrent plain writes.
    public int compareOrder(KeyEntry other) {
        boolean arePlain = attributes().rank() == null && other.attributes().rank() == null;
        int byRank = arePlain ? 0 : Rank.of(this).compare(Rank.of(other));
        return byRank != 0 ? byRank : version().compareTo(other.version());
    }

    /// Returns the entry that wins, with the writes of both.
    public KeyEntry merge(KeyEntry other) {
        int order = compareOrder(other);
        boolean isWinner = order > 0 || order == 0 && isTombstone();
        KeyEntry winner = isWinner ? this : other;
        KeyEntry loser = isWinner ? other : this;
        // The time of a copied deletion would hide the conflicts of the winner with all earlier writes.
        boolean omitsTime = order != 0 && loser.isCopiedDeletion();
        Writes lost = omitsTime ? new Writes(0, loser.writes().newest()) : loser.writes();
        Writes merged = isWinner ? writes().merge(lost) : lost.merge(other.writes());
        // A newer write gets the merged list in any case, whose origins the map shares.
        return order >= 0 && merged.equals(winner.writes()) ? winner : winner.with(merged);
    }

    /// Like [#merge] for two entries of the same write, but a value wins over the end of its lifetime.
    public KeyEntry mergeKeepingValue(KeyEntry other) {
        if ((isDeletedByLaterWrite() || other.isDeletedByLaterWrite()) && !SystemKeys.isOwned(key)) {
            return (isTombstone() ? this : other).with(writes().merge(other.writes()));
        }
        return (isTombstone() ? other : this).with(writes().merge(other.writes()));
    }

    public KeyEntry with(Writes newWrites) {
        return new KeyEntry(key, version(), wallMillis, value, lifetime(), isHidden(), newWrites, attributes());
    }

    /// Returns this entry with other record ids.
    public KeyEntry rename(UnaryOperator<StateRecordId> ids) {
        return new KeyEntry(
                key,
                version().rename(ids),
                wallMillis,
                value,
                lifetime(),
                isHidden(),
                writes().rename(ids),
                attributes());
    }

    /// The key was deleted at this timestamp or later, and that tombstone was removed. A hash ignores whether a value
    /// has ended, so the next map finds the deletion only if the writes differ.
    public KeyEntry deletedAt(long timestamp) {
        return isTombstone()
                ? this
                : with(writes().merge(new Writes(Math.max(timestamp, timestamp()), List.of())))
                        .toTombstone();
    }

    /// Whether this is a result of [#deletedAt].
    public boolean isCopiedDeletion() {
        return isTombstone() && writes().upTo() >= timestamp();
    }

    /// Whether this is a result of [#deletedAt] for a later write, and not for the end of the lifetime.
    private boolean isDeletedByLaterWrite() {
        return isTombstone() && writes().upTo() > timestamp();
    }

    /// The value has expired, or its writer was removed. The version remains, so an older value cannot return.
    public KeyEntry toTombstone() {
        return isTombstone()
                ? this
                : new KeyEntry(key, version(), wallMillis, null, lifetime(), false, writes(), attributes());
    }

    public KeyEntry withHidden(boolean hidden) {
        return hidden == isHidden()
                ? this
                : new KeyEntry(key, version(), wallMillis, value, lifetime(), hidden, writes(), attributes());
    }
}
