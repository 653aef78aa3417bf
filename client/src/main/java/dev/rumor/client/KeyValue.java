package dev.rumor.client;

import dev.rumor.client.text.Utf8;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A value that was written to a key.
@NullMarked
public final class KeyValue {

    private final String key;
    private final byte[] value;
    private final RecordId id;
    private final Instant time;
    private final Optional<Instant> expires;
    private final boolean whileUp;
    private final KeyAttributes attributes;

    KeyValue(
            String key,
            byte[] value,
            RecordId id,
            Instant time,
            Optional<Instant> expires,
            boolean whileUp,
            KeyAttributes attributes) {
        this.key = key;
        this.value = value;
        this.id = id;
        this.time = time;
        this.expires = expires;
        this.whileUp = whileUp;
        this.attributes = attributes;
    }

    public String key() {
        return key;
    }

    /// Null if the key was deleted; the array is not copied, so do not change it.
    public byte[] value() {
        return value;
    }

    /// Identifies the write, see [KeyChange#ifMatch].
    public RecordId id() {
        return id;
    }

    /// When the value was written, according to the clock of its origin.
    public Instant time() {
        return time;
    }

    /// When the value is deleted; empty if it does not expire.
    public Optional<Instant> expires() {
        return expires;
    }

    /// Whether the value is hidden while the node that wrote it is unreachable.
    public boolean whileUp() {
        return whileUp;
    }

    /// The flags, and whether a rollout has staged the value.
    public KeyAttributes attributes() {
        return attributes;
    }

    public boolean isDeleted() {
        return value == null;
    }

    /// The value as text; empty if the key was deleted, or if the value is not valid UTF-8.
    public Optional<String> text() {
        return value == null ? Optional.empty() : Utf8.decode(value);
    }

    /// Compares the content of the value, unlike the default method of a Java record.
    @Override
    public boolean equals(Object other) {
        return other instanceof KeyValue that
                && key.equals(that.key)
                && id.equals(that.id)
                && time.equals(that.time)
                && expires.equals(that.expires)
                && whileUp == that.whileUp
                && attributes.equals(that.attributes)
                && Arrays.equals(value, that.value);
    }

    @Override
    public int hashCode() {
        return 31 * key.hashCode() + id.hashCode();
    }

    @Override
    public String toString() {
        return key + (value == null ? " deleted by " : " (" + value.length + " B) from ") + id;
    }
}
