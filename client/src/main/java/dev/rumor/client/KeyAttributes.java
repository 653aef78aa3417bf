package dev.rumor.client;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The data that is stored with a value. A write replaces all attributes of its key. This class is not a record, so
/// that later releases can add attributes.
@NullMarked
public final class KeyAttributes {

    public static final KeyAttributes NONE = new KeyAttributes(0);

    private final long flags;

    private KeyAttributes(long flags) {
        this.flags = flags;
    }

    /// The `Flags` of the Consul API: 64 bits that Rumor does not interpret.
    public long flags() {
        return flags;
    }

    public KeyAttributes withFlags(long newFlags) {
        return newFlags == flags ? this : new KeyAttributes(newFlags);
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof KeyAttributes that && flags == that.flags;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(flags);
    }

    @Override
    public String toString() {
        return "flags " + Long.toUnsignedString(flags);
    }
}
