package dev.rumor.client;

import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/// A new value for a key, or its deletion.
///
/// ```java
/// client.write(List.of(KeyChange.set("flags/checkout", "on".getBytes(UTF_8)).ifMatch(current.id())));
/// ```
///
/// @param value null to delete the key
/// @param ttl the value is deleted after this time; zero for no limit
/// @param whileUp whether the value is hidden while the node that writes it is unreachable, and deleted when this
///     node leaves the cluster
/// @param expected if present, the key is written only if its current value has this id, or if it does not exist
///     and this text is empty
/// @param flags see [KeyAttributes#flags]; a deletion ignores them
public record KeyChange(
        String key, byte[] value, Duration ttl, boolean whileUp, Optional<String> expected, long flags) {

    public KeyChange {
        Arguments.required(key, "key");
        Arguments.required(ttl, "ttl");
        Arguments.required(expected, "expected");
    }

    public static KeyChange set(String key, byte[] value) {
        return new KeyChange(key, value, Duration.ZERO, false, Optional.empty(), 0);
    }

    public static KeyChange delete(String key) {
        return new KeyChange(key, null, Duration.ZERO, false, Optional.empty(), 0);
    }

    public KeyChange ttl(Duration ttl) {
        return new KeyChange(key, value, ttl, whileUp, expected, flags);
    }

    public KeyChange whileUp(boolean isWhileUp) {
        return new KeyChange(key, value, ttl, isWhileUp, expected, flags);
    }

    public KeyChange flags(long newFlags) {
        return new KeyChange(key, value, ttl, whileUp, expected, newFlags);
    }

    /// Writes the key only if its current value has this id. At a node that cannot reach a majority of the members,
    /// each condition fails with [ErrorCode#NOT_READY].
    public KeyChange ifMatch(RecordId id) {
        Arguments.required(id, "id");
        return new KeyChange(key, value, ttl, whileUp, Optional.of(id.toString()), flags);
    }

    /// Writes the key only if it does not exist.
    public KeyChange ifAbsent() {
        return new KeyChange(key, value, ttl, whileUp, Optional.of(""), flags);
    }

    /// Compares the content of the value, unlike the default method of a Java record.
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyChange that
                && key.equals(that.key)
                && ttl.equals(that.ttl)
                && whileUp == that.whileUp
                && expected.equals(that.expected)
                && flags == that.flags
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }
}
