package dev.rumor.client;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The data that is stored with a value. A write replaces all attributes of its key. This class is not a record, so
/// that later releases can add attributes.
@NullMarked
public final class KeyAttributes {

    public static final KeyAttributes NONE = new KeyAttributes(0, "", false, false);

    private final long flags;
    private final String rollout;
    private final boolean isRevert;
    private final boolean isLate;

    private KeyAttributes(long flags, String rollout, boolean isRevert, boolean isLate) {
        this.flags = flags;
        this.rollout = rollout;
        this.isRevert = isRevert;
        this.isLate = isLate;
    }

    /// The `Flags` of the Consul API: 64 bits that Rumor does not interpret.
    public long flags() {
        return flags;
    }

    public KeyAttributes withFlags(long newFlags) {
        return newFlags == flags ? this : new KeyAttributes(newFlags, rollout, isRevert, isLate);
    }

    /// The id of the rollout that has staged this value; empty for a stable value. A write ignores it.
    public String rollout() {
        return rollout;
    }

    /// Whether only the members that a rollout has reached show this value.
    public boolean isStaged() {
        return !rollout.isEmpty();
    }

    public KeyAttributes withRollout(String id) {
        return Arguments.required(id, "id").equals(rollout) ? this : new KeyAttributes(flags, id, isRevert, isLate);
    }

    /// Whether a revert or an undo has written this value or deletion. A write ignores it.
    public boolean isRevert() {
        return isRevert;
    }

    public KeyAttributes withRevert(boolean isMarked) {
        return isMarked == isRevert ? this : new KeyAttributes(flags, rollout, isMarked, isLate);
    }

    /// Whether this write may have restored a deleted key, because it has arrived after the node had forgotten newer
    /// deletions. Only a history shows it, and a write ignores it.
    public boolean isLate() {
        return isLate;
    }

    public KeyAttributes withLate(boolean isMarked) {
        return isMarked == isLate ? this : new KeyAttributes(flags, rollout, isRevert, isMarked);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyAttributes that
                && flags == that.flags
                && rollout.equals(that.rollout)
                && isRevert == that.isRevert
                && isLate == that.isLate;
    }

    @Override
    public int hashCode() {
        return Objects.hash(flags, rollout, isRevert, isLate);
    }

    @Override
    public String toString() {
        return "flags " + Long.toUnsignedString(flags) + (isStaged() ? ", staged by " + rollout : "")
                + (isRevert ? ", reverted" : "") + (isLate ? ", late" : "");
    }
}
