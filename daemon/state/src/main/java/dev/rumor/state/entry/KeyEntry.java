package dev.rumor.state.entry;

import dev.rumor.protocol.log.Origin;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;

/// The current value of a key, or a tombstone.
///
/// @param wallMillis when the value was written, in milliseconds since 1970, by the clock of its writer
/// @param value null if the key is deleted. Do not change the array
/// @param isHidden whether the value is hidden because its writer is unreachable, see [Lifetime], or by an
///     [ExpiryTime]
/// @param writes the latest writes of this key, including those that lost a conflict. A host can find their
///     values in the log while they are retained
public record KeyEntry(
        String key,
        WriteVersion version,
        long wallMillis,
        byte[] value,
        Lifetime lifetime,
        boolean isHidden,
        Writes writes,
        Attributes attributes) {

    /// The memory that an entry needs in addition to its key and value.
    private static final int OVERHEAD_BYTES = 400;

    /// A tombstone has no array for a value, and is in only one index.
    public static final int TOMBSTONE_BYTES = 330;

    /// The memory for each writer of a key after the first one.
    public static final int WRITER_BYTES = 56;

    /// The G1 garbage collector divides the heap into regions. The launcher sets this size.
    private static final int REGION_BYTES = 1 << 20;

    private static final int ARRAY_HEADER_BYTES = 16;

    /// Shares equal objects, which a decoder creates separately.
    public KeyEntry {
        lifetime = lifetime.isPermanent() ? Lifetime.PERMANENT : lifetime;
        if (!writes.newest().isEmpty() && writes.newest().getFirst().equals(version)) {
            version = writes.newest().getFirst();
        }
    }

    public StateRecordId id() {
        return version.id();
    }

    public Origin writer() {
        return version.id().origin();
    }

    public long timestamp() {
        return version.timestamp();
    }

    /// Whether readers can see the value.
    public boolean isVisible() {
        return value != null && !isHidden;
    }

    public boolean isForClients() {
        return isVisible() && !SystemKeys.contains(key);
    }

    public boolean isTombstone() {
        return value == null;
    }

    public long cost() {
        return cost(key, value, attributes);
    }

    public static long cost(String key, byte[] value, Attributes attributes) {
        return (value == null ? TOMBSTONE_BYTES : OVERHEAD_BYTES + value.length)
                + key.length()
                + attributes.bytes().length;
    }

    /// The heap that this entry occupies, with its [DerivedMemory]. All members compute the same value.
    public long memory() {
        return memory(key, value, attributes) + otherWriters() * WRITER_BYTES;
    }

    /// The part of [#memory()] for the objects that members decode from this entry.
    public long derivedMemory() {
        return derivedMemory(key, value);
    }

    public static long derivedMemory(String key, byte[] value) {
        return DerivedMemory.of(key, value);
    }

    public long otherWriters() {
        return Math.max(0, writes.newest().size() - 1);
    }

    /// The heap for an entry with one writer.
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
        return Arrays.equals(value, other.value)
                && other.equals(
                        new KeyEntry(key, version, wallMillis, other.value, lifetime, isHidden, writes, attributes));
    }

    /// Whether this write replaced `other` without knowing it. Nothing is lost if both have the same value, or
    /// if the other value had expired.
    public boolean conflictsWith(KeyEntry other) {
        boolean isExpired = other.isTombstone() && !other.lifetime.isPermanent();
        boolean isUndo =
                attributes.rank() != null && Rank.of(this).equals(Rank.of(other).undo());
        return (isUndo || !writes.covers(other.version)) && !isExpired && !Arrays.equals(value, other.value);
    }

    /// Positive if this write wins against another one of its key. The version decides, except for the writes of
    /// rollouts and repeated writes, which lose against concurrent plain writes.
    public int compareOrder(KeyEntry other) {
        boolean arePlain = attributes.rank() == null && other.attributes.rank() == null;
        int byRank = arePlain ? 0 : Rank.of(this).compare(Rank.of(other));
        return byRank != 0 ? byRank : version.compareTo(other.version);
    }

    /// Returns the entry that wins, with the writes of both.
    public KeyEntry merge(KeyEntry other) {
        int order = compareOrder(other);
        boolean isWinner = order > 0 || order == 0 && isTombstone();
        KeyEntry winner = isWinner ? this : other;
        KeyEntry loser = isWinner ? other : this;
        // The time of a copied deletion would hide the conflicts of the winner with all earlier writes.
        boolean omitsTime = order != 0 && loser.isCopiedDeletion();
        Writes merged = winner.writes.merge(omitsTime ? new Writes(0, loser.writes.newest()) : loser.writes);
        // A newer write gets the merged list in any case, whose origins the map shares.
        return order >= 0 && merged.equals(winner.writes) ? winner : winner.with(merged);
    }

    /// Like [#merge] for two entries of the same write, but a value wins over the end of its lifetime.
    public KeyEntry mergeKeepingValue(KeyEntry other) {
        if ((isDeletedByLaterWrite() || other.isDeletedByLaterWrite()) && !SystemKeys.isOwned(key)) {
            return (isTombstone() ? this : other).with(writes.merge(other.writes));
        }
        return (isTombstone() ? other : this).with(writes.merge(other.writes));
    }

    public KeyEntry with(Writes newWrites) {
        return new KeyEntry(key, version, wallMillis, value, lifetime, isHidden, newWrites, attributes);
    }

    /// Returns this entry with other record ids.
    public KeyEntry rename(UnaryOperator<StateRecordId> ids) {
        return new KeyEntry(
                key, version.rename(ids), wallMillis, value, lifetime, isHidden, writes.rename(ids), attributes);
    }

    /// The key was deleted at this timestamp or later, and that tombstone was removed. A hash ignores whether a value
    /// has ended, so the next map finds the deletion only if the writes differ.
    public KeyEntry deletedAt(long timestamp) {
        return isTombstone()
                ? this
                : with(writes.merge(new Writes(Math.max(timestamp, timestamp()), List.of())))
                        .toTombstone();
    }

    /// Whether this is a result of [#deletedAt].
    public boolean isCopiedDeletion() {
        return isTombstone() && writes.upTo() >= timestamp();
    }

    /// Whether this is a result of [#deletedAt] for a later write, and not for the end of the lifetime.
    private boolean isDeletedByLaterWrite() {
        return isTombstone() && writes.upTo() > timestamp();
    }

    /// The value has expired, or its writer was removed. The version remains, so an older value cannot return.
    public KeyEntry toTombstone() {
        return isTombstone() ? this : new KeyEntry(key, version, wallMillis, null, lifetime, false, writes, attributes);
    }

    public KeyEntry withHidden(boolean hidden) {
        return hidden == isHidden
                ? this
                : new KeyEntry(key, version, wallMillis, value, lifetime, hidden, writes, attributes);
    }
}
