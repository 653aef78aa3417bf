package dev.rumor.state;

import java.util.Arrays;
import java.util.function.UnaryOperator;

/// The current value of a key, or a tombstone.
///
/// @param wallMillis when the value was written, in milliseconds since 1970, by the clock of its writer
/// @param value null if the key is deleted. Do not change the array
/// @param isHidden whether the value is hidden because its writer is unreachable, see [Lifetime]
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

    public KeyEntry(
            String key,
            WriteVersion version,
            long wallMillis,
            byte[] value,
            Lifetime lifetime,
            boolean isHidden,
            Writes writes) {
        this(key, version, wallMillis, value, lifetime, isHidden, writes, Attributes.NONE);
    }

    /// Whether readers can see the value.
    public boolean isVisible() {
        return value != null && !isHidden;
    }

    boolean isForClients() {
        return isVisible() && !SystemKeys.contains(key);
    }

    boolean isTombstone() {
        return value == null;
    }

    long cost() {
        return cost(key, value, attributes);
    }

    static long cost(String key, byte[] value, Attributes attributes) {
        return OVERHEAD_BYTES + key.length() + (value == null ? 0 : value.length) + attributes.bytes().length;
    }

    /// Whether this write replaced `other` without knowing it. Nothing is lost if both have the same value, or
    /// if the other value had expired.
    boolean conflictsWith(KeyEntry other) {
        boolean isExpired = other.isTombstone() && !other.lifetime.isPermanent();
        return !writes.covers(other.version) && !isExpired && !Arrays.equals(value, other.value);
    }

    /// Returns the entry with the higher version, with the writes of both.
    KeyEntry merge(KeyEntry other) {
        int order = version.compareTo(other.version);
        boolean isWinner = order > 0 || order == 0 && isTombstone();
        return (isWinner ? this : other).with(writes.merge(other.writes));
    }

    private KeyEntry with(Writes newWrites) {
        return newWrites.equals(writes)
                ? this
                : new KeyEntry(key, version, wallMillis, value, lifetime, isHidden, newWrites, attributes);
    }

    /// Returns this entry with other record ids.
    KeyEntry rename(UnaryOperator<StateRecordId> ids) {
        return new KeyEntry(
                key, version.rename(ids), wallMillis, value, lifetime, isHidden, writes.rename(ids), attributes);
    }

    /// The value has expired, or its writer was removed. The version remains, so an older value cannot return.
    KeyEntry toTombstone() {
        return isTombstone() ? this : new KeyEntry(key, version, wallMillis, null, lifetime, false, writes, attributes);
    }

    KeyEntry withHidden(boolean hidden) {
        return hidden == isHidden
                ? this
                : new KeyEntry(key, version, wallMillis, value, lifetime, hidden, writes, attributes);
    }
}
